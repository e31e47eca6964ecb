package dev.ironwright.prover.source;

import com.sun.source.tree.AssertTree;
import com.sun.source.tree.EnhancedForLoopTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;

import dev.ironwright.protocols.Values;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.type.TypeMirror;

/// Decides whether the collection in a local variable can be reached in another way.
record Aliases(SourceIndex sources) {
    private static final Set<String> READING_METHODS =
            Set.of(
                    "size",
                    "contains",
                    "containsAll",
                    "get",
                    "getFirst",
                    "getLast",
                    "isEmpty",
                    "indexOf",
                    "lastIndexOf",
                    "equals",
                    "first",
                    "last",
                    "firstKey",
                    "lastKey",
                    "containsKey",
                    "containsValue",
                    "getOrDefault");

    /// The methods whose result still refers to their receiver.
    private static final Set<String> VIEW_METHODS =
            Set.of("stream", "keySet", "values", "entrySet", "subList", "reversed");

    /// The methods of the JDK that keep only the elements of a collection that is their argument.
    private static final Set<String> COPYING_METHODS =
            Set.of("copyOf", "addAll", "putAll", "containsAll", "removeAll", "retainAll", "equals");

    /// Returns true if a variable holds a new collection that has no alias until a change ends, so
    /// that changing the collection is the same as assigning the variable.
    boolean areAbsentDuring(Element variable, Tree change) {
        return sources.declarationOf(variable) instanceof VariableTree declaration
                && declaration.getInitializer() instanceof NewClassTree
                && sources.usesOf(variable).stream()
                        .allMatch(use ->
                                firstPossibleAlias(declaration, use, change)
                                        >= sources.endOf(change));
    }

    /// Returns the position from which a use may create an alias. A use in a loop precedes the
    /// whole loop.
    private long firstPossibleAlias(VariableTree declaration, TreePath use, Tree change) {
        var repeatedScopes = new LocalVariables(sources).repeatedScopesAround(use, declaration);
        var assertion = assertionAround(use, change);
        if ((assertion.isPresent() || leavesNoAlias(use, change))
                && !isCaptured(assertion.orElse(use), repeatedScopes, change)) {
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
                .filter(it -> !contains(it.getLeaf(), change));
    }

    private static boolean contains(Tree tree, Tree part) {
        return SourceIndex.subtreesOf(tree).contains(part);
    }

    /// Returns true if the code around a collection, or a view of it, keeps no reference to it.
    private boolean leavesNoAlias(TreePath collection, Tree change) {
        var parent = collection.getParentPath();
        return switch (parent.getLeaf()) {
            case MemberSelectTree select when select.getIdentifier().contentEquals("forEach") ->
                    !contains(parent.getParentPath().getLeaf(), change);
            case MemberSelectTree select -> {
                var name = select.getIdentifier().toString();
                var call = parent.getParentPath();
                // The entries of a map change with it.
                yield VIEW_METHODS.contains(name)
                        ? !name.equals("entrySet") && isViewDiscarded(call, change)
                        : READING_METHODS.contains(name) || LocalVariables.isMutatingMethod(name);
            }
            case MemberReferenceTree reference ->
                    READING_METHODS.contains(reference.getName().toString())
                            ? isUsedUp(parent, change)
                            : new Updates(sources).isMutatingReference(reference);
            case NewClassTree copy ->
                    JavaTypes.nameOf(sources.typeOf(copy)).startsWith("java.util.");
            case MethodInvocationTree call ->
                    !call.equals(change)
                            && ownerOf(call).startsWith("java.util.")
                            && COPYING_METHODS.contains(
                                    sources.elementOf(call).getSimpleName().toString());
            case EnhancedForLoopTree loop -> !contains(loop, change);
            default -> false;
        };
    }

    private boolean isViewDiscarded(TreePath view, Tree change) {
        if (JavaTypes.isStream(sources.typeOf(view.getLeaf()))) {
            return isUsedUp(view, change);
        }
        // A change through the view would not be an assignment to the variable.
        boolean isChanged =
                view.getParentPath().getLeaf() instanceof MemberSelectTree select
                        && LocalVariables.isMutatingMethod(select.getIdentifier().toString());
        return !isChanged && leavesNoAlias(view, change);
    }

    /// Returns true if one of the scopes around a use is a lambda that may run during or after the
    /// change, and that is not treated as a statement.
    private boolean isCaptured(TreePath use, List<Tree> scopes, Tree change) {
        var locals = new LocalVariables(sources);
        for (var path = use; path != null; path = path.getParentPath()) {
            if (path.getLeaf() instanceof LambdaExpressionTree lambda
                    && scopes.contains(lambda)
                    && !locals.isForEachCall(path.getParentPath().getLeaf())
                    && !locals.isIfPresentCall(path.getParentPath().getLeaf())
                    && !isUsedUp(path, change)) {
                return true;
            }
        }
        return false;
    }

    /// Returns true if a function or a stream goes straight into library calls that are finished
    /// with it when they return, and if the change is not among them.
    private boolean isUsedUp(TreePath lazyValue, Tree change) {
        var parent = lazyValue.getParentPath();
        boolean isReceiver = parent.getLeaf() instanceof MemberSelectTree;
        var user = isReceiver ? parent.getParentPath() : parent;
        if (!(user.getLeaf() instanceof MethodInvocationTree call)
                || contains(call, change)
                || !isLibraryOfValues(ownerOf(call))
                || !isReceiver && !isLazy(parameterTypeOf(call, lazyValue.getLeaf()))) {
            return false;
        }
        return !isLazy(((ExecutableElement) sources.elementOf(call)).getReturnType())
                || isUsedUp(user, change);
    }

    /// The declared type tells a function that is called from one that is stored as an element.
    private TypeMirror parameterTypeOf(MethodInvocationTree call, Tree argument) {
        var parameters = ((ExecutableElement) sources.elementOf(call)).getParameters();
        int index = Math.min(call.getArguments().indexOf(argument), parameters.size() - 1);
        return parameters.get(index).asType();
    }

    private String ownerOf(MethodInvocationTree call) {
        return SourceIndex.ownerOf(sources.elementOf(call)).toString();
    }

    private static boolean isLibraryOfValues(String owner) {
        return owner.startsWith("java.util.") || owner.equals(Values.class.getName());
    }

    /// Returns true for a type whose objects run code after their creation.
    private static boolean isLazy(TypeMirror type) {
        var name = JavaTypes.nameOf(type);
        return JavaTypes.isStream(type)
                || JavaTypes.isComparator(type)
                || name.startsWith("java.util.function.")
                || name.equals("java.util.stream.Collector")
                || name.equals("java.util.Iterator");
    }
}
