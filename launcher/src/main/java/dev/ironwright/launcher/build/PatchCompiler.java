package dev.ironwright.launcher.build;

import com.sun.source.util.JavacTask;
import com.sun.source.util.TaskEvent;
import com.sun.source.util.TaskListener;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.stream.Collectors;

import javax.tools.Diagnostic;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/// Compiles Java files in memory against the built jars, to the same bytes as Maven would. All
/// jars are visible, so only Maven rejects a use of a module that the POM does not name.
final class PatchCompiler extends ForwardingJavaFileManager<StandardJavaFileManager> {

    private static final List<String> OPTIONS =
            List.of("--release", "25", "-g", "-proc:none", "-implicit:none", "-nowarn");

    private final Set<String> hiddenClasses;
    private final Map<JavaFileObject, SourceFile> sources = new LinkedHashMap<>();
    private final List<CompiledClass> classes = new ArrayList<>();
    private final List<String> errors = new ArrayList<>();

    private PatchCompiler(StandardJavaFileManager files, List<CompiledClass> oldClasses) {
        super(files);
        hiddenClasses =
                oldClasses.stream()
                        .map(it -> it.name().replace('/', '.'))
                        .collect(Collectors.toSet());
    }

    /// @param oldClasses the earlier classes of the files, which the compiler must not find
    static Patch compile(
            Path root, Set<SourceFile> files, List<Path> classPath, List<CompiledClass> oldClasses)
            throws IOException {
        var javac = ToolProvider.getSystemJavaCompiler();
        var standardFiles = javac.getStandardFileManager(null, null, StandardCharsets.UTF_8);
        try (var compiler = new PatchCompiler(standardFiles, oldClasses)) {
            standardFiles.setLocationFromPaths(StandardLocation.CLASS_PATH, classPath);
            // Some jars carry sources, which javac would otherwise read instead of their classes.
            standardFiles.setLocationFromPaths(StandardLocation.SOURCE_PATH, List.of());
            for (var file : files) {
                if (file.isJava() && Files.isRegularFile(file.in(root))) {
                    var objects = standardFiles.getJavaFileObjects(file.in(root));
                    compiler.sources.put(objects.iterator().next(), file);
                }
            }
            if (!compiler.sources.isEmpty()) {
                var units = compiler.sources.keySet();
                compiler.run(
                        (JavacTask)
                                javac.getTask(
                                        null, compiler, compiler::report, OPTIONS, null, units));
            }
            var classes = compiler.errors.isEmpty() ? compiler.classes : List.<CompiledClass>of();
            return new Patch(Set.copyOf(files), classes, compiler.errors);
        }
    }

    /// Stops after the first class with errors, so that they are shown soon.
    private void run(JavacTask task) {
        task.addTaskListener(
                new TaskListener() {
                    @Override
                    public void started(TaskEvent event) {
                        if (event.getKind() == TaskEvent.Kind.ANALYZE && !errors.isEmpty()) {
                            throw new CancellationException();
                        }
                    }
                });
        try {
            if (!task.call() && errors.isEmpty()) {
                errors.add("javac failed without reporting an error");
            }
        } catch (RuntimeException e) {
            if (!(e.getCause() instanceof CancellationException)) {
                throw e;
            }
        }
    }

    private void report(Diagnostic<? extends JavaFileObject> diagnostic) {
        if (diagnostic.getKind() == Diagnostic.Kind.ERROR) {
            errors.add(diagnostic.toString());
        }
    }

    @Override
    public Iterable<JavaFileObject> list(
            Location location, String packageName, Set<JavaFileObject.Kind> kinds, boolean recurse)
            throws IOException {
        var visible = new ArrayList<JavaFileObject>();
        for (var file : super.list(location, packageName, kinds, recurse)) {
            if (location != StandardLocation.CLASS_PATH
                    || !hiddenClasses.contains(inferBinaryName(location, file))) {
                visible.add(file);
            }
        }
        return visible;
    }

    @Override
    public JavaFileObject getJavaFileForOutput(
            Location location, String className, JavaFileObject.Kind kind, FileObject sibling) {
        var source = Objects.requireNonNull(sources.get(sibling));
        return new SimpleJavaFileObject(URI.create("memory:/class"), kind) {
            @Override
            public OutputStream openOutputStream() {
                return new ByteArrayOutputStream() {
                    @Override
                    public void close() {
                        add(source, new CompiledClass(source.module(), toByteArray()));
                    }
                };
            }
        };
    }

    private void add(SourceFile source, CompiledClass compiled) {
        // The next patch finds a file's classes by its folder.
        if (!compiled.source().equals(source)) {
            errors.add(source.path() + ": error: the package does not match the folder");
        }
        classes.add(compiled);
    }
}
