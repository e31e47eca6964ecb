package dev.ironwright.protocols.loader;

import com.sun.source.util.JavacTask;
import com.sun.source.util.TaskEvent;
import com.sun.source.util.TaskListener;

import dev.ironwright.protocols.internal.FileNames;
import dev.ironwright.protocols.loader.internal.source.CompilerChecks;
import dev.ironwright.protocols.loader.internal.source.TypeMismatch;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/// Compiles in-memory sources to in-memory class files with javac.
///
/// Each compilation has its own file manager; reusing one leaks memory and is not measurably
/// faster.
///
/// @param options the `javac` options
/// @param classPath the libraries; if empty, the options determine the class path
/// @param names whether a public class must be named after its file
public record MemoryCompiler(List<String> options, List<Path> classPath, Names names) {

    /// Whether the name of a public class has to be that of its file.
    public enum Names {
        AS_THE_FILE,
        ANY
    }

    /// The result of a compilation.
    ///
    /// @param classes the class files by binary name; empty on failure
    /// @param origins the source file of each class
    /// @param output compiler output other than diagnostics; usually empty
    public record Result(
            boolean succeeded,
            Map<String, byte[]> classes,
            Map<String, SourceFile> origins,
            List<Diagnostic<? extends JavaFileObject>> messages,
            String output) {}

    private static final ScopedValue<Boolean> IS_INTERRUPTIBLE = ScopedValue.newInstance();

    public MemoryCompiler {
        options = List.copyOf(options);
        classPath = List.copyOf(classPath);
    }

    /// Runs a task whose compilations throw at the next file or class once their thread is
    /// interrupted. For internal use; this member is not public API.
    public static <T> T interruptibly(Callable<T> task) throws Exception {
        return ScopedValue.where(IS_INTERRUPTIBLE, true).call(task::call);
    }

    /// Compiles these files together.
    public Result compile(List<SourceFile> sources) {
        return compile(sources, Map.of());
    }

    /// Compiles these files together.
    ///
    /// @param compiledClasses classes that they may use, by binary name; they come before those
    ///     of libraries
    public Result compile(List<SourceFile> sources, Map<String, byte[]> compiledClasses) {
        return run(sources, sources, compiledClasses, CompilerChecks::addTo);
    }

    /// Compiles only `sourcesToCompile` of a model's files. The other files are provided as
    /// classes, which take precedence over libraries.
    ///
    /// @param compiledClasses the provided classes, by binary name
    /// @param mismatchSink receives the comparisons of unrelated types
    Result compile(
            List<SourceFile> sources,
            List<SourceFile> sourcesToCompile,
            Map<String, byte[]> compiledClasses,
            Consumer<TypeMismatch> mismatchSink) {
        return run(
                sources,
                sourcesToCompile,
                compiledClasses,
                task -> CompilerChecks.addToModel(task, mismatchSink));
    }

    private Result run(
            List<SourceFile> sources,
            List<SourceFile> sourcesToCompile,
            Map<String, byte[]> compiledClasses,
            Consumer<JavaCompiler.CompilationTask> checks) {
        var diagnostics = new DiagnosticCollector<JavaFileObject>();
        var compilerOutput = new StringWriter();
        try (var fileManager = newFileManager(diagnostics, compiledClasses)) {
            var task =
                    newCompilationTask(
                            sources, sourcesToCompile, fileManager, diagnostics, compilerOutput);
            checks.accept(task);
            boolean succeeded = task.call();
            return new Result(
                    succeeded,
                    succeeded ? fileManager.writtenClassFiles() : Map.of(),
                    fileManager.sourcesByClassName,
                    diagnostics.getDiagnostics(),
                    compilerOutput.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Passes an unstarted compiler task for these files to `taskReader`, and returns its result.
    public <T> T read(
            List<SourceFile> sources, Function<JavaCompiler.CompilationTask, T> taskReader) {
        return read(sources, Map.of(), taskReader);
    }

    /// Like [#read(List, Function)], with classes that the files may use, by binary name.
    /// For internal use; this member is not public API.
    public <T> T read(
            List<SourceFile> sources,
            Map<String, byte[]> compiledClasses,
            Function<JavaCompiler.CompilationTask, T> taskReader) {
        var diagnostics = new DiagnosticCollector<JavaFileObject>();
        try (var fileManager = newFileManager(diagnostics, compiledClasses)) {
            return taskReader.apply(
                    newCompilationTask(
                            sources, sources, fileManager, diagnostics, new StringWriter()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The source that a message is about; empty when it is none that was given.
    static Optional<SourceFile> sourceFileOf(JavaFileObject file) {
        return file instanceof MemorySourceFile source
                ? Optional.of(source.file)
                : Optional.empty();
    }

    private MemoryFileManager newFileManager(
            DiagnosticCollector<JavaFileObject> diagnostics, Map<String, byte[]> compiledClasses)
            throws IOException {
        var standardFileManager =
                systemCompiler()
                        .getStandardFileManager(
                                diagnostics, Locale.ENGLISH, StandardCharsets.UTF_8);
        if (!classPath.isEmpty()) {
            standardFileManager.setLocationFromPaths(StandardLocation.CLASS_PATH, classPath);
        }
        return new MemoryFileManager(
                new LazyGuavaFileManager(standardFileManager, classPath), compiledClasses);
    }

    private JavaCompiler.CompilationTask newCompilationTask(
            List<SourceFile> sources,
            List<SourceFile> sourcesToCompile,
            MemoryFileManager fileManager,
            DiagnosticCollector<JavaFileObject> diagnostics,
            StringWriter compilerOutput) {
        var compilationUnits =
                IntStream.range(0, sources.size())
                        .filter(i -> sourcesToCompile.contains(sources.get(i)))
                        .mapToObj(i -> new MemorySourceFile(i, sources.get(i), names))
                        .toList();
        var task =
                systemCompiler()
                        .getTask(
                                compilerOutput,
                                fileManager,
                                diagnostics,
                                options,
                                null,
                                compilationUnits);
        if (IS_INTERRUPTIBLE.isBound()) {
            InterruptCheck.addTo(task);
        }
        return task;
    }

    /// Only this class uses javac's own API, so that the outer one loads without a compiler.
    private static final class InterruptCheck implements TaskListener {
        static void addTo(JavaCompiler.CompilationTask task) {
            ((JavacTask) task).addTaskListener(new InterruptCheck());
        }

        @Override
        public void started(TaskEvent event) {
            if (Thread.currentThread().isInterrupted()) {
                throw new CancellationException("the compilation was interrupted");
            }
        }
    }

    static JavaCompiler systemCompiler() {
        var compiler = ToolProvider.getSystemJavaCompiler();
        if (compiler == null) {
            throw new LoadException(
                    "the Java runtime at %s has no compiler;"
                                    .formatted(System.getProperty("java.home"))
                            + " run Ironwright with JDK 25 or newer");
        }
        return compiler;
    }

    private static final class MemorySourceFile extends SimpleJavaFileObject {

        private final SourceFile file;
        private final Names fileNameRule;

        /// @param sourceIndex tells files of the same name apart
        MemorySourceFile(int sourceIndex, SourceFile file, Names fileNameRule) {
            super(sourceUri(sourceIndex, file), Kind.SOURCE);
            this.file = file;
            this.fileNameRule = fileNameRule;
        }

        /// Returns a unique URI for a source. It ends with the file name, which stack traces
        /// show.
        private static URI sourceUri(int sourceIndex, SourceFile file) {
            try {
                return new URI("memory", null, "/" + sourceIndex + "/" + file.simpleName(), null);
            } catch (URISyntaxException e) {
                throw new IllegalArgumentException(e);
            }
        }

        /// Returns false for `package-info` and `module-info`, which javac also queries.
        @Override
        public boolean isNameCompatible(String simpleName, Kind kind) {
            if (kind != Kind.SOURCE) {
                return false;
            }
            return switch (fileNameRule) {
                case ANY -> !simpleName.endsWith("-info");
                case AS_THE_FILE -> FileNames.isSourceOf(file.simpleName(), simpleName);
            };
        }

        @Override
        public String getCharContent(boolean ignoreEncodingErrors) {
            return file.text();
        }

        @Override
        public String getName() {
            return file.name();
        }
    }

    /// A file manager that keeps the compiler's class files in memory.
    private static final class MemoryFileManager
            extends ForwardingJavaFileManager<JavaFileManager> {

        private final Map<String, ByteArrayOutputStream> outputsByClassName = new HashMap<>();
        private final Map<String, SourceFile> sourcesByClassName = new HashMap<>();
        private final Map<String, byte[]> compiledClasses;
        private final Map<String, List<JavaFileObject>> classesByPackage = new HashMap<>();

        /// @param compiledClasses classes that can be read, by binary name
        MemoryFileManager(JavaFileManager libraryFileManager, Map<String, byte[]> compiledClasses) {
            super(libraryFileManager);
            this.compiledClasses = compiledClasses;
            compiledClasses.forEach((className, classBytes) ->
                    classesByPackage
                            .computeIfAbsent(packageOf(className), _ -> new ArrayList<>())
                            .add(new InputClassFile(className, classBytes)));
        }

        private static String packageOf(String className) {
            return className.substring(0, Math.max(0, className.lastIndexOf('.')));
        }

        Map<String, byte[]> writtenClassFiles() {
            var classFiles = new HashMap<String, byte[]>();
            outputsByClassName.forEach(
                    (className, out) -> classFiles.put(className, out.toByteArray()));
            return classFiles;
        }

        @Override
        public JavaFileObject getJavaFileForOutput(
                Location location, String className, JavaFileObject.Kind kind, FileObject sibling) {
            if (sibling instanceof MemorySourceFile source) {
                sourcesByClassName.put(className, source.file);
            }
            return new OutputClassFile(className, outputsByClassName);
        }

        @Override
        public Iterable<JavaFileObject> list(
                Location location,
                String packageName,
                Set<JavaFileObject.Kind> kinds,
                boolean recurse)
                throws IOException {
            var classPathFiles = super.list(location, packageName, kinds, recurse);
            var inMemoryClasses = classesByPackage.getOrDefault(packageName, List.of());
            if (location != StandardLocation.CLASS_PATH || inMemoryClasses.isEmpty()) {
                return classPathFiles;
            }
            var allClasses = new ArrayList<>(inMemoryClasses);
            for (var file : classPathFiles) {
                if (!compiledClasses.containsKey(inferBinaryName(location, file))) {
                    allClasses.add(file);
                }
            }
            return allClasses;
        }

        @Override
        public String inferBinaryName(Location location, JavaFileObject file) {
            return file instanceof InputClassFile compiledClass
                    ? compiledClass.className
                    : super.inferBinaryName(location, file);
        }

        @Override
        public boolean isSameFile(FileObject firstFile, FileObject secondFile) {
            return firstFile.equals(secondFile);
        }
    }

    private static URI uriOf(String className) {
        return URI.create("memory:///" + className.replace('.', '/') + ".class");
    }

    private static final class InputClassFile extends SimpleJavaFileObject {

        private final String className;
        private final byte[] classBytes;

        InputClassFile(String className, byte[] classBytes) {
            super(uriOf(className), Kind.CLASS);
            this.className = className;
            this.classBytes = classBytes;
        }

        @Override
        public InputStream openInputStream() {
            return new ByteArrayInputStream(classBytes);
        }
    }

    private static final class OutputClassFile extends SimpleJavaFileObject {

        private final String className;
        private final Map<String, ByteArrayOutputStream> outputsByClassName;

        OutputClassFile(String className, Map<String, ByteArrayOutputStream> outputsByClassName) {
            super(uriOf(className), Kind.CLASS);
            this.className = className;
            this.outputsByClassName = outputsByClassName;
        }

        @Override
        public OutputStream openOutputStream() {
            var out = new ByteArrayOutputStream();
            outputsByClassName.put(className, out);
            return out;
        }
    }
}
