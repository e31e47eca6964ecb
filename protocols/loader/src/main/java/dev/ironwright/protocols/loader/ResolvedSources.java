package dev.ironwright.protocols.loader;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.Trees;

import dev.ironwright.protocols.loader.internal.source.ClassPath;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// Source files after javac's name and type resolution, which may be partial if they have
/// errors.
///
/// @param units the syntax tree of each file, in input order
record ResolvedSources(JavacTask task, Trees trees, Map<SourceFile, CompilationUnitTree> units) {

    private static final List<String> OPTIONS =
            List.of(
                    "-proc:none",
                    "-nowarn",
                    // Also makes javac read parameter names from the debug information of
                    // libraries.
                    "-parameters",
                    // Code that is being edited has errors, but must still be resolved.
                    "--should-stop=ifError=FLOW");

    static MemoryCompiler compiler() {
        return new MemoryCompiler(OPTIONS, ClassPath.ofModels(), MemoryCompiler.Names.ANY);
    }

    /// Resolves these files and passes them to `reader`. The result of the resolution is valid
    /// only during that call.
    static <T> T read(List<SourceFile> files, Function<ResolvedSources, T> reader) {
        return compiler()
                .read(
                        files,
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
                            return reader.apply(
                                    new ResolvedSources(javac, Trees.instance(javac), units));
                        });
    }
}
