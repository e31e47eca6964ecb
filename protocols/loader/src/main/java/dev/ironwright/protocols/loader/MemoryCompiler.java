package dev.ironwright.protocols.loader;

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
import java.util.function.Function;
import java.util.stream.IntStream;

import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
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

    public MemoryCompiler {
        options = List.copyOf(options);
        classPath = List.copyOf(classPath);
    }

    /// Compiles these files together.
    public Result compile(List<SourceFile> sources) {
        return compile(sources, Map.of());
    }

    /// Compiles these files together.
    ///
    /// @param compiledClasses classes that they may use, by binary name; they come before those of libraries
    public Result compile(List<SourceFile> sources, Map<String, byte[]> compiledClasses) {
        return compile(sources, sources, compiledClasses);
    }

    /// Compiles only `toCompile` of a model's files. The other files are provided as classes, which
    /// take precedence over libraries.
    ///
    /// @param compiledClasses the provided classes, by binary name
    Result compile(
            List<SourceFile> sources,
            List<SourceFile> toCompile,
            Map<String, byte[]> compiledClasses) {
        var messages = new DiagnosticCollector<JavaFileObject>();
        var output = new StringWriter();
        try (var files = fileManager(messages, compiledClasses)) {
            boolean succeeded = task(sources, toCompile, files, messages, output).call();
            return new Result(
                    succeeded,
                    succeeded ? files.classes() : Map.of(),
                    files.origins,
                    messages.getDiagnostics(),
                    output.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Passes an unstarted compiler task for these files to `reader`, and returns its result.
    public <T> T read(List<SourceFile> sources, Function<JavaCompiler.CompilationTask, T> reader) {
        var messages = new DiagnosticCollector<JavaFileObject>();
        try (var files = fileManager(messages, Map.of())) {
            return reader.apply(task(sources, sources, files, messages, new StringWriter()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The source that a message is about; empty when it is none that was given.
    static Optional<SourceFile> source(JavaFileObject file) {
        return file instanceof Source source ? Optional.of(source.file) : Optional.empty();
    }

    private Files fileManager(
            DiagnosticCollector<JavaFileObject> messages, Map<String, byte[]> compiledClasses)
            throws IOException {
        var standard =
                compiler().getStandardFileManager(messages, Locale.ENGLISH, StandardCharsets.UTF_8);
        if (!classPath.isEmpty()) {
            standard.setLocationFromPaths(StandardLocation.CLASS_PATH, classPath);
        }
        return new Files(standard, compiledClasses);
    }

    private JavaCompiler.CompilationTask task(
            List<SourceFile> sources,
            List<SourceFile> toCompile,
            Files files,
            DiagnosticCollector<JavaFileObject> messages,
            StringWriter output) {
        var units =
                IntStream.range(0, sources.size())
                        .filter(i -> toCompile.contains(sources.get(i)))
                        .mapToObj(i -> new Source(i, sources.get(i), names))
                        .toList();
        return compiler().getTask(output, files, messages, options, null, units);
    }

    static JavaCompiler compiler() {
        var compiler = ToolProvider.getSystemJavaCompiler();
        if (compiler == null) {
            throw new LoadException(
                    "the Java runtime at %s has no compiler;"
                                    .formatted(System.getProperty("java.home"))
                            + " run Ironwright with JDK 25 or newer");
        }
        return compiler;
    }

    private static final class Source extends SimpleJavaFileObject {

        private final SourceFile file;
        private final Names names;

        /// @param number tells files of the same name apart
        Source(int number, SourceFile file, Names names) {
            super(sourceUri(number, file), Kind.SOURCE);
            this.file = file;
            this.names = names;
        }

        /// Returns a unique URI for a source. It ends with the file name, which stack traces
        /// show.
        private static URI sourceUri(int number, SourceFile file) {
            try {
                return new URI("memory", null, "/" + number + "/" + file.simpleName(), null);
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
            return switch (names) {
                case ANY -> !simpleName.endsWith("-info");
                case AS_THE_FILE -> ("/" + file.name()).endsWith("/" + simpleName + ".java");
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
    private static final class Files extends ForwardingJavaFileManager<StandardJavaFileManager> {

        private final Map<String, ByteArrayOutputStream> classes = new HashMap<>();
        private final Map<String, SourceFile> origins = new HashMap<>();
        private final Map<String, byte[]> compiledClasses;
        private final Map<String, List<JavaFileObject>> byPackage = new HashMap<>();

        /// @param compiledClasses classes that can be read, by binary name
        Files(StandardJavaFileManager files, Map<String, byte[]> compiledClasses) {
            super(files);
            this.compiledClasses = compiledClasses;
            compiledClasses.forEach((name, code) ->
                    byPackage
                            .computeIfAbsent(packageOf(name), _ -> new ArrayList<>())
                            .add(new CompiledClass(name, code)));
        }

        private static String packageOf(String className) {
            return className.substring(0, Math.max(0, className.lastIndexOf('.')));
        }

        Map<String, byte[]> classes() {
            var bytes = new HashMap<String, byte[]>();
            classes.forEach((name, out) -> bytes.put(name, out.toByteArray()));
            return bytes;
        }

        @Override
        public JavaFileObject getJavaFileForOutput(
                Location location, String className, JavaFileObject.Kind kind, FileObject sibling) {
            if (sibling instanceof Source source) {
                origins.put(className, source.file);
            }
            return new WrittenClass(className, classes);
        }

        @Override
        public Iterable<JavaFileObject> list(
                Location location,
                String packageName,
                Set<JavaFileObject.Kind> kinds,
                boolean recurse)
                throws IOException {
            var onClassPath = super.list(location, packageName, kinds, recurse);
            var inMemoryClasses = byPackage.getOrDefault(packageName, List.of());
            if (location != StandardLocation.CLASS_PATH || inMemoryClasses.isEmpty()) {
                return onClassPath;
            }
            var allClasses = new ArrayList<>(inMemoryClasses);
            for (var file : onClassPath) {
                if (!compiledClasses.containsKey(inferBinaryName(location, file))) {
                    allClasses.add(file);
                }
            }
            return allClasses;
        }

        @Override
        public String inferBinaryName(Location location, JavaFileObject file) {
            return file instanceof CompiledClass compiledClass
                    ? compiledClass.name
                    : super.inferBinaryName(location, file);
        }

        @Override
        public boolean isSameFile(FileObject one, FileObject other) {
            return one.equals(other);
        }
    }

    private static URI uriOf(String className) {
        return URI.create("memory:///" + className.replace('.', '/') + ".class");
    }

    private static final class CompiledClass extends SimpleJavaFileObject {

        private final String name;
        private final byte[] code;

        CompiledClass(String name, byte[] code) {
            super(uriOf(name), Kind.CLASS);
            this.name = name;
            this.code = code;
        }

        @Override
        public InputStream openInputStream() {
            return new ByteArrayInputStream(code);
        }
    }

    private static final class WrittenClass extends SimpleJavaFileObject {

        private final String name;
        private final Map<String, ByteArrayOutputStream> classes;

        WrittenClass(String name, Map<String, ByteArrayOutputStream> classes) {
            super(uriOf(name), Kind.CLASS);
            this.name = name;
            this.classes = classes;
        }

        @Override
        public OutputStream openOutputStream() {
            var out = new ByteArrayOutputStream();
            classes.put(name, out);
            return out;
        }
    }
}
