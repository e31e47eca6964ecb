package dev.ironwright.protocols.generator.compile;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/// Rewrites Java files so that arithmetic that overflows throws an `ArithmeticException`, as it does
/// in a model, and so that hash collections iterate in the same order as in a model.
public final class ExactText {

    /// Matches `Math` where it does not qualify a member, which suggests a model type of that
    /// name.
    private static final Pattern SHADOWED_MATH = Pattern.compile("\\bMath\\b(?!\\s*(\\.|::))");

    private ExactText() {}

    /// Returns the rewritten files by path. Code that does not compile is left unchanged.
    ///
    /// @param exactClassName the simple name of the runtime's class `Exact`
    public static Map<String, String> of(Map<String, String> sources, String exactClassName) {
        return of(sources, name -> name.equals("Exact") ? exactClassName : name);
    }

    /// Returns the rewritten files by path.
    ///
    /// @param runtime maps the simple name of a runtime class to its name in the project
    public static Map<String, String> of(
            Map<String, String> sources, UnaryOperator<String> runtime) {
        var isMathShadowed =
                sources.values().stream().anyMatch(it -> SHADOWED_MATH.matcher(it).find());
        var math = isMathShadowed ? "java.lang.Math" : "Math";
        return InMemory.read(
                sources,
                Classpath.options(),
                task -> rewrite(sources, (JavacTask) task, new Names(math, runtime), true));
    }

    /// Rewrites only the collections, and leaves arithmetic unchanged.
    ///
    /// @param collections the package of the replacement classes
    public static Map<String, String> withStableCollections(
            Map<String, String> sources, List<String> options, String collections) {
        var names = new Names("Math", name -> collections + "." + name);
        return InMemory.read(
                sources, options, task -> rewrite(sources, (JavacTask) task, names, false));
    }

    /// The names by which rewritten code refers to `Math` and the support classes.
    record Names(String math, UnaryOperator<String> runtime) {
        String exact() {
            return runtime.apply("Exact");
        }
    }

    private static Map<String, String> rewrite(
            Map<String, String> sources, JavacTask task, Names names, boolean checkOverflow) {
        try {
            var units = new ArrayList<CompilationUnitTree>();
            task.parse().forEach(units::add);
            task.analyze();
            var trees = Trees.instance(task);
            var result = new LinkedHashMap<>(sources);
            for (var unit : units) {
                var path = unit.getSourceFile().getName();
                var writer = new ExactWriter(trees, unit, sources.getOrDefault(path, ""), names);
                if (checkOverflow) {
                    writer.scan(new TreePath(unit), null);
                }
                new StableCollectionWriter(trees, writer, names.runtime())
                        .scan(new TreePath(unit), null);
                result.put(path, writer.editedText());
            }
            return result;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
