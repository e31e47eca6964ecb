package dev.ironwright.protocols.generator.compile;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;

import dev.ironwright.protocols.internal.collect.PersistentList;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

import javax.lang.model.element.ExecutableElement;

/// Rewrites Java files so that arithmetic that overflows throws an `ArithmeticException`, as it
/// does in a model, and so that iteration order, `==` and hash codes are the same as in a model.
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

    /// Returns the rewritten files by path. Unedited support classes need no rewriting.
    ///
    /// @param runtimeNameMapper maps the simple name of a runtime class to its name in the project
    public static Map<String, String> of(
            Map<String, String> sources, UnaryOperator<String> runtimeNameMapper) {
        var isMathShadowed =
                sources.values().stream().anyMatch(it -> SHADOWED_MATH.matcher(it).find());
        var mathClassName = isMathShadowed ? "java.lang.Math" : "Math";
        return InMemory.withCompilationTask(
                CompilerInput.of(sources),
                Classpath.options(),
                compilerTask ->
                        rewrite(
                                sources,
                                (JavacTask) compilerTask,
                                new QualifierNames(mathClassName, runtimeNameMapper),
                                true));
    }

    /// Rewrites only the collections, and leaves arithmetic unchanged.
    ///
    /// @param collectionsPackage the package of the replacement classes
    public static Map<String, String> withStableCollections(
            Map<String, String> sources, List<String> compilerOptions, String collectionsPackage) {
        var qualifierNames = new QualifierNames("Math", name -> collectionsPackage + "." + name);
        return InMemory.withCompilationTask(
                new CompilerInput(sources, Map.of()),
                compilerOptions,
                compilerTask -> rewrite(sources, (JavacTask) compilerTask, qualifierNames, false));
    }

    /// The names by which rewritten code refers to `Math` and the support classes.
    record QualifierNames(String mathClassName, UnaryOperator<String> runtimeNameMapper) {
        String exactClassName() {
            return runtimeNameMapper.apply("Exact");
        }
    }

    private static Map<String, String> rewrite(
            Map<String, String> sources,
            JavacTask compilerTask,
            QualifierNames qualifierNames,
            boolean checkOverflow) {
        try {
            var compilationUnits = new ArrayList<CompilationUnitTree>();
            compilerTask.parse().forEach(compilationUnits::add);
            compilerTask.analyze();
            var trees = Trees.instance(compilerTask);
            var rewrittenSources = new LinkedHashMap<>(sources);
            for (var unit : compilationUnits) {
                var path = unit.getSourceFile().getName();
                var writer =
                        new OverflowCheckRewriter(
                                trees, unit, sources.getOrDefault(path, ""), qualifierNames);
                if (checkOverflow) {
                    new LocalizedFormatCheck(trees, compilationUnits)
                            .scan(new TreePath(unit), null);
                    writer.scan(new TreePath(unit), null);
                    new ValueSemanticsWriter(trees, writer, qualifierNames.runtimeNameMapper())
                            .scan(new TreePath(unit), null);
                }
                new StableCollectionWriter(trees, writer, qualifierNames.runtimeNameMapper())
                        .scan(new TreePath(unit), null);
                if (checkOverflow) {
                    new ListCopyWriter(trees, writer, qualifierNames.runtimeNameMapper())
                            .scan(new TreePath(unit), null);
                }
                rewrittenSources.put(path, writer.editedText());
            }
            return rewrittenSources;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Redirects `List.copyOf` to [PersistentList#copyOf], so that a defensive copy of a
    /// server's large list takes constant time. It adds edits to an [OverflowCheckRewriter].
    private static final class ListCopyWriter
            extends TreePathScanner<@Nullable Void, @Nullable Void> {

        private final Trees trees;
        private final OverflowCheckRewriter rewriter;
        private final String listClass;

        /// @param runtimeNameMapper maps the simple name of a runtime class to its name in the
        ///   project
        ListCopyWriter(
                Trees trees,
                OverflowCheckRewriter rewriter,
                UnaryOperator<String> runtimeNameMapper) {
            this.trees = trees;
            this.rewriter = rewriter;
            listClass = runtimeNameMapper.apply(PersistentList.class.getSimpleName());
        }

        @Override
        public @Nullable Void visitMethodInvocation(
                MethodInvocationTree tree, @Nullable Void unused) {
            var select = tree.getMethodSelect();
            if (trees.getElement(new TreePath(getCurrentPath(), select))
                            instanceof ExecutableElement method
                    && method.getSimpleName().contentEquals("copyOf")
                    && String.valueOf(method.getEnclosingElement()).equals("java.util.List")) {
                int start = rewriter.startOffsetOf(select);
                if (select instanceof MemberSelectTree member) {
                    rewriter.replaceRange(
                            start, rewriter.endOffsetOf(member.getExpression()), listClass);
                } else {
                    rewriter.replaceRange(
                            start, rewriter.endOffsetOf(select), listClass + ".copyOf");
                }
            }
            return super.visitMethodInvocation(tree, null);
        }
    }
}
