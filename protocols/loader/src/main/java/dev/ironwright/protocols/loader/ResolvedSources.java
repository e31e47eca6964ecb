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
/// @param syntaxTreesByFile the syntax tree of each file, in input order
record ResolvedSources(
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
        return newCompiler()
                .read(
                        files,
                        task -> {
                            var javacTask = (JavacTask) task;
                            var syntaxTreesByFile =
                                    new LinkedHashMap<SourceFile, CompilationUnitTree>();
                            try {
                                var fileIterator = files.iterator();
                                for (var compilationUnit : javacTask.parse()) {
                                    syntaxTreesByFile.put(fileIterator.next(), compilationUnit);
                                }
                                javacTask.analyze();
                            } catch (IOException e) {
                                throw new UncheckedIOException(e);
                            }
                            return action.apply(
                                    new ResolvedSources(
                                            javacTask,
                                            Trees.instance(javacTask),
                                            syntaxTreesByFile));
                        });
    }
}
