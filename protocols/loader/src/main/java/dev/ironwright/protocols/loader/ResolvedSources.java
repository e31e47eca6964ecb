package dev.ironwright.protocols.loader;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.Trees;

import dev.ironwright.protocols.loader.internal.source.ClassPath;
import dev.ironwright.protocols.loader.internal.source.JarCopies;
import dev.ironwright.protocols.model.Model;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// Source files after javac's name and type resolution, which may be partial if they have
/// errors. For internal use; this type is not public API.
///
/// @param syntaxTreesByFile the syntax tree of each file, in input order
public record ResolvedSources(
        JavacTask task, Trees trees, Map<SourceFile, CompilationUnitTree> syntaxTreesByFile) {

    private static final List<String> JAVAC_OPTIONS =
            List.of(
                    "-proc:none",
                    "-nowarn",
                    // Also makes javac read parameter names from the debug information of
                    // libraries.
                    "-parameters",
                    // Code that is being edited has errors, but must still be resolved.
                    "--should-stop=ifError=FLOW");

    static MemoryCompiler newCompiler() {
        return new MemoryCompiler(
                JAVAC_OPTIONS, ClassPath.modelLibraries(), MemoryCompiler.Names.ANY);
    }

    /// Resolves these files and passes them to `action`. The result of the resolution is valid
    /// only during that call.
    static <T> T withResolved(List<SourceFile> files, Function<ResolvedSources, T> action) {
        return read(files, newCompiler(), Map.of(), action);
    }

    /// Resolves the files of a loaded model, with its libraries, and passes them to `reader`.
    public static <T> T read(
            Model model, List<SourceFile> files, Function<ResolvedSources, T> reader) {
        var classPath = new ArrayList<>(ClassPath.modelLibraries());
        classPath.addAll(JarCopies.currentEntries(Loader.classPath(model)));
        ClassPath.codeLocationOf(model.type()).ifPresent(classPath::add);
        return read(
                files,
                new MemoryCompiler(JAVAC_OPTIONS, classPath, MemoryCompiler.Names.ANY),
                Map.of(),
                reader);
    }

    /// Resolves files that may use the given classes, and passes them to `reader`.
    public static <T> T read(
            List<SourceFile> files,
            MemoryCompiler compiler,
            Map<String, byte[]> compiledClasses,
            Function<ResolvedSources, T> reader) {
        return compiler.read(
                files,
                compiledClasses,
                task -> {
                    var javac = (JavacTask) task;
                    var units = new LinkedHashMap<SourceFile, CompilationUnitTree>();
                    try {
                        var fileIterator = files.iterator();
                        for (var unit : javac.parse()) {
                            units.put(fileIterator.next(), unit);
                        }
                        javac.analyze();
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                    return reader.apply(new ResolvedSources(javac, Trees.instance(javac), units));
                });
    }
}
