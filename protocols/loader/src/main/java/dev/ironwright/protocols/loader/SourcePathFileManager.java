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
final class SourcePathFileManager extends ForwardingJavaFileManager<StandardJavaFileManager> {

    private static final List<String> JAVAC_OPTIONS =
            List.of("-proc:none", "-nowarn", "-Xprefer:source", "--should-stop=ifError=FLOW");

    private final SourceTree sourceTree;
    private final Set<SourceFile> filesRead = new LinkedHashSet<>();

    SourcePathFileManager(SourceTree sourceTree, Libraries libraries) throws IOException {
        super(MemoryCompiler.systemCompiler().getStandardFileManager(_ -> {}, null, null));
        this.sourceTree = sourceTree;
        var classPath = new ArrayList<>(ClassPath.modelLibraries());
        classPath.addAll(libraries.allEntries());
        fileManager.setLocationFromPaths(StandardLocation.CLASS_PATH, classPath);
        fileManager.setLocationFromPaths(StandardLocation.SOURCE_PATH, List.of());
    }

    /// Returns these files followed by the project's files that are needed to compile them.
    static List<SourceFile> withDependencies(
            List<SourceFile> files, SourceTree sourceTree, Libraries libraries) {
        var fileNames = files.stream().map(SourceFile::name).toList();
        boolean isSelfContained =
                files.stream()
                        .map(sourceTree::outlineOf)
                        .flatMap(file ->
                                file.mentionedNames().stream()
                                        .flatMap(name ->
                                                sourceTree.declaringFileOf(file, name).stream()))
                        .allMatch(
                                referencedFile -> fileNames.contains(referencedFile.file().name()));
        if (isSelfContained) {
            return files;
        }
        try (var sourcePath = new SourcePathFileManager(sourceTree, libraries)) {
            sourcePath.newJavacTask(files).analyze();
            var requiredFiles = new ArrayList<>(files);
            sourcePath.filesRead.stream()
                    .filter(file -> !fileNames.contains(file.name()))
                    .sorted(Comparator.comparing(SourceFile::name))
                    .forEach(requiredFiles::add);
            return requiredFiles;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns true if the compiler's parser rejects the file.
    static boolean hasSyntaxError(SourceFile file) {
        var diagnostics = new DiagnosticCollector<JavaFileObject>();
        var compilationUnit =
                SimpleJavaFileObject.forSource(Path.of(file.name()).toUri(), file.text());
        try {
            ((JavacTask)
                            MemoryCompiler.systemCompiler()
                                    .getTask(
                                            Writer.nullWriter(),
                                            null,
                                            diagnostics,
                                            JAVAC_OPTIONS,
                                            null,
                                            List.of(compilationUnit)))
                    .parse();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return diagnostics.getDiagnostics().stream()
                .anyMatch(diagnostic -> diagnostic.getKind() == javax.tools.Diagnostic.Kind.ERROR);
    }

    /// A compiler task for these files that discards its diagnostics.
    JavacTask newJavacTask(List<SourceFile> files) {
        var compilationUnits = files.stream().map(file -> new TrackedSourceFile("", file)).toList();
        return (JavacTask)
                MemoryCompiler.systemCompiler()
                        .getTask(
                                Writer.nullWriter(),
                                this,
                                _ -> {},
                                JAVAC_OPTIONS,
                                null,
                                compilationUnits);
    }

    @Override
    public Iterable<JavaFileObject> list(
            Location location, String packageName, Set<JavaFileObject.Kind> kinds, boolean recurse)
            throws IOException {
        if (location != StandardLocation.SOURCE_PATH) {
            return super.list(location, packageName, kinds, recurse);
        }
        var packagePrefix = packageName.isEmpty() ? "" : packageName + ".";
        var sources = new ArrayList<JavaFileObject>();
        sourceTree
                .filesByTypeName(packageName)
                .forEach((typeName, file) ->
                        sources.add(new TrackedSourceFile(packagePrefix + typeName, file.file())));
        return sources;
    }

    @Override
    public String inferBinaryName(Location location, JavaFileObject file) {
        return file instanceof TrackedSourceFile source
                ? source.typeName
                : super.inferBinaryName(location, file);
    }

    private final class TrackedSourceFile extends SimpleJavaFileObject {

        private final String typeName;
        private final SourceFile file;

        TrackedSourceFile(String typeName, SourceFile file) {
            super(Path.of(file.name()).toUri(), Kind.SOURCE);
            this.typeName = typeName;
            this.file = file;
        }

        @Override
        public boolean isNameCompatible(String simpleName, Kind kind) {
            return kind == Kind.SOURCE && !simpleName.endsWith("-info");
        }

        @Override
        public String getCharContent(boolean ignoreEncodingErrors) {
            filesRead.add(file);
            return file.text();
        }
    }
}
