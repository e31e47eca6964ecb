package dev.ironwright.prover.source;

import com.sun.source.tree.ForLoopTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

import javax.lang.model.element.Element;
import javax.lang.model.element.Name;

/// Decides when the objects in local variables can be treated as values.
record LocalVariables(SourceIndex sources) {
    private static final Set<String> MUTATING_METHODS =
            Set.of(
                    "add",
                    "addAll",
                    "remove",
                    "removeAll",
                    "removeIf",
                    "retainAll",
                    "sort",
                    "set",
                    "put",
                    "putAll",
                    "putIfAbsent",
                    "merge",
                    "compute",
                    "computeIfAbsent",
                    "computeIfPresent",
                    "clear",
                    "addFirst",
                    "addLast",
                    "removeFirst",
                    "removeLast");

    static boolean isMutatingMethod(String methodName) {
        return MUTATING_METHODS.contains(methodName);
    }

    /// Returns true for a call of a library's `forEach` with a lambda, which is treated as a loop.
    boolean isForEachCall(Tree tree) {
        return isCallWith(tree, "forEach", LambdaExpressionTree.class::isInstance);
    }

    /// Returns true for a call of `ifPresent` or `ifPresentOrElse`, which is treated as an `if`.
    boolean isIfPresentCall(Tree tree) {
        Predicate<Tree> isFunction =
                it -> it instanceof LambdaExpressionTree || it instanceof MemberReferenceTree;
        return isCallWith(tree, "ifPresent", isFunction)
                || isCallWith(tree, "ifPresentOrElse", isFunction);
    }

    private boolean isCallWith(Tree tree, String name, Predicate<Tree> isArgument) {
        return tree instanceof MethodInvocationTree call
                && call.getMethodSelect() instanceof MemberSelectTree select
                && select.getIdentifier().contentEquals(name)
                && sources.declarationOf(sources.elementOf(call)) == null
                && !call.getArguments().isEmpty()
                && call.getArguments().stream().allMatch(isArgument);
    }

    static boolean testsPresence(Name method) {
        return method.contentEquals("isPresent") || method.contentEquals("isEmpty");
    }

    boolean isOnlyTestedForPresence(Element variable) {
        return sources.usesOf(variable).stream()
                .allMatch(use ->
                        use.getParentPath().getLeaf() instanceof MemberSelectTree select
                                && testsPresence(select.getIdentifier()));
    }

    /// Returns true if a variable's stream is used at most once, as Java requires.
    boolean isUsedAtMostOnce(Element variable) {
        var uses = sources.usesOf(variable);
        return uses.isEmpty()
                || uses.size() == 1
                        && sources.declarationOf(variable) instanceof VariableTree declaration
                        && repeatedScopesAround(uses.getFirst(), declaration).isEmpty();
    }

    /// Returns the loops and lambdas that repeat a use but not the declaration, innermost first.
    List<Tree> repeatedScopesAround(TreePath use, VariableTree declaration) {
        var scopes = new ArrayList<Tree>();
        for (var enclosingTree : use) {
            boolean isRepeated =
                    switch (enclosingTree.getKind()) {
                        case LAMBDA_EXPRESSION,
                                ENHANCED_FOR_LOOP,
                                FOR_LOOP,
                                WHILE_LOOP,
                                DO_WHILE_LOOP ->
                                true;
                        default -> false;
                    };
            boolean isDeclaredInHeader =
                    enclosingTree instanceof ForLoopTree loop
                            && loop.getInitializer().contains(declaration);
            if (isDeclaredInHeader
                    || (isRepeated
                            && sources.startOf(enclosingTree) > sources.startOf(declaration))) {
                scopes.add(enclosingTree);
            }
        }
        return scopes;
    }
}
