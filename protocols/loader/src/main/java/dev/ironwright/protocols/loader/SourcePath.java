package dev.ironwright.protocols.loader;

import com.sun.source.util.JavacTask;

import dev.ironwright.protocols.loader.internal.source.ClassPath;
import dev.ironwright.protocols.loader.internal.source.Libraries;
import dev.ironwright.protocols.loader.internal.source.SourceTree;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

import javax.tools.DiagnosticCollector;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;

/// Offers a project to the compiler as its source path, and records which files it reads.
final class SourcePath extends ForwardingJavaFileManager<StandardJavaFileManager> {

    private static final List<String> OPTIONS =
            List.of("-proc:none", "-nowarn", "-Xprefer:source", "--should-stop=ifError=FLOW");

    private final SourceTree tree;
    private final Set<SourceFile> read = new LinkedHashSet<>();

    SourcePath(SourceTree tree, Libraries libraries) throws IOException {
        super(MemoryCompiler.compiler().getStandardFileManager(_ -> {}, null, null));
        this.tree = tree;
        var classPath = new ArrayList<>(ClassPath.ofModels());
        classPath.addAll(libraries.all());
        fileManager.setLocationFromPaths(StandardLocation.CLASS_PATH, classPath);
        fileManager.setLocationFromPaths(StandardLocation.SOURCE_PATH, List.of());
    }

    /// Returns these files followed by the project's files that are needed to compile them.
    static List<SourceFile> withDependencies(
            List<SourceFile> files, SourceTree tree, Libraries libraries) {
        var names = files.stream().map(SourceFile::name).toList();
        boolean complete =
                files.stream()
                        .map(tree::outline)
                        .flatMap(file ->
                                file.names().stream()
                                        .flatMap(name -> tree.resolve(file, name).stream()))
                        .allMatch(other -> names.contains(other.file().name()));
        if (complete) {
            return files;
        }
        try (var path = new SourcePath(tree, libraries)) {
            path.task(files).analyze();
            var compilationUnits = new ArrayList<>(files);
            path.read.stream()
                    .filter(file -> !names.contains(file.name()))
                    .sorted(Comparator.comparing(SourceFile::name))
                    .forEach(compilationUnits::add);
            return compilationUnits;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns true if the compiler's parser rejects the file.
    static boolean hasSyntaxError(SourceFile file) {
        var diagnostics = new DiagnosticCollector<JavaFileObject>();
        var unit = SimpleJavaFileObject.forSource(Path.of(file.name()).toUri(), file.text());
        try {
            ((JavacTask)
                            MemoryCompiler.compiler()
                                    .getTask(
                                            Writer.nullWriter(),
                                            null,
                                            diagnostics,
                                            OPTIONS,
                                            null,
                                            List.of(unit)))
                    .parse();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return diagnostics.getDiagnostics().stream()
                .anyMatch(it -> it.getKind() == javax.tools.Diagnostic.Kind.ERROR);
    }

    /// A compiler task for these files that discards its diagnostics.
    JavacTask task(List<SourceFile> files) {
        var units = files.stream().map(file -> new Source("", file)).toList();
        return (JavacTask)
                MemoryCompiler.compiler()
                        .getTask(Writer.nullWriter(), this, _ -> {}, OPTIONS, null, units);
    }

    @Override
    public Iterable<JavaFileObject> list(
            Location location, String packageName, Set<JavaFileObject.Kind> kinds, boolean recurse)
            throws IOException {
        if (location != StandardLocation.SOURCE_PATH) {
            return super.list(location, packageName, kinds, recurse);
        }
        var prefix = packageName.isEmpty() ? "" : packageName + ".";
        var sources = new ArrayList<JavaFileObject>();
        tree.types(packageName)
                .forEach((type, file) -> sources.add(new Source(prefix + type, file.file())));
        return sources;
    }

    @Override
    public String inferBinaryName(Location location, JavaFileObject file) {
        return file instanceof Source source ? source.type : super.inferBinaryName(location, file);
    }

    private final class Source extends SimpleJavaFileObject {

        private final String type;
        private final SourceFile file;

        Source(String type, SourceFile file) {
            super(Path.of(file.name()).toUri(), Kind.SOURCE);
            this.type = type;
            this.file = file;
        }

        @Override
        public boolean isNameCompatible(String simpleName, Kind kind) {
            return kind == Kind.SOURCE && !simpleName.endsWith("-info");
        }

        @Override
        public String getCharContent(boolean ignoreEncodingErrors) {
            read.add(file);
            return file.text();
        }
    }
}
