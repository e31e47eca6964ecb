package dev.ironwright.prover.source;

import com.sun.source.tree.AssertTree;
import com.sun.source.tree.ForLoopTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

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
                    "merge");
    private static final Set<String> READING_METHODS =
            Set.of(
                    "size",
                    "contains",
                    "containsAll",
                    "get",
                    "getFirst",
                    "getLast",
                    "isEmpty",
                    "containsKey",
                    "containsValue",
                    "getOrDefault");

    static boolean isMutatingMethod(String methodName) {
        return MUTATING_METHODS.contains(methodName);
    }

    /// Returns true if a variable holds a new collection that has no alias until the call ends, so
    /// that changing the collection is the same as assigning the variable.
    boolean isUnaliasedDuring(Element variable, MethodInvocationTree call) {
        return sources.declarationOf(variable) instanceof VariableTree declaration
                && declaration.getInitializer() instanceof NewClassTree
                && sources.usesOf(variable).stream()
                        .allMatch(use ->
                                firstPossibleAlias(declaration, use, call) >= sources.endOf(call));
    }

    /// Returns the position from which a use may create an alias. A use in a loop precedes the
    /// whole loop, and a lambda keeps the collection whatever it does with it.
    private long firstPossibleAlias(VariableTree declaration, TreePath use, Tree change) {
        var repeatedScopes = repeatedScopesAround(use, declaration);
        boolean isOnlyReceiver =
                use.getParentPath().getLeaf() instanceof MemberSelectTree select
                        && (MUTATING_METHODS.contains(select.getIdentifier().toString())
                                || READING_METHODS.contains(select.getIdentifier().toString()));
        boolean isCopied =
                use.getParentPath().getLeaf() instanceof NewClassTree copy
                        && sources.erasureOf(sources.typeOf(copy)) == ArrayList.class;
        var assertion = assertionAround(use, change);
        if ((isOnlyReceiver || isCopied || assertion.isPresent())
                && !isCaptured(assertion.orElse(use), repeatedScopes)) {
            return Long.MAX_VALUE;
        }
        return sources.startOf(repeatedScopes.isEmpty() ? use.getLeaf() : repeatedScopes.getLast());
    }

    /// Returns the assertion that contains a use but not the change. It yields only a boolean, so
    /// its aliases and lambdas do not outlive it.
    private static Optional<TreePath> assertionAround(TreePath use, Tree change) {
        return Stream.iterate(use, Objects::nonNull, TreePath::getParentPath)
                .filter(it -> it.getLeaf() instanceof AssertTree)
                .findFirst()
                .filter(it -> !SourceIndex.subtreesOf(it.getLeaf()).contains(change));
    }

    /// Returns true if one of the scopes around a use is a lambda that is not treated as a statement.
    private boolean isCaptured(TreePath use, List<Tree> scopes) {
        for (var path = use; path != null; path = path.getParentPath()) {
            if (path.getLeaf() instanceof LambdaExpressionTree lambda
                    && scopes.contains(lambda)
                    && !isForEachCall(path.getParentPath().getLeaf())
                    && !isIfPresentCall(path.getParentPath().getLeaf())) {
                return true;
            }
        }
        return false;
    }

    /// Returns true for a call of a library's `forEach` with a lambda, which is treated as a loop.
    boolean isForEachCall(Tree tree) {
        return isCallWithLambdas(tree, "forEach");
    }

    /// Returns true for a call of `ifPresent` or `ifPresentOrElse`, which is treated as an `if`.
    boolean isIfPresentCall(Tree tree) {
        return isCallWithLambdas(tree, "ifPresent") || isCallWithLambdas(tree, "ifPresentOrElse");
    }

    private boolean isCallWithLambdas(Tree tree, String name) {
        return tree instanceof MethodInvocationTree call
                && call.getMethodSelect() instanceof MemberSelectTree select
                && select.getIdentifier().contentEquals(name)
                && sources.declarationOf(sources.elementOf(call)) == null
                && !call.getArguments().isEmpty()
                && call.getArguments().stream().allMatch(LambdaExpressionTree.class::isInstance);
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
    private List<Tree> repeatedScopesAround(TreePath use, VariableTree declaration) {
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
