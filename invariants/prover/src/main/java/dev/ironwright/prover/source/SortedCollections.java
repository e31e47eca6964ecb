package dev.ironwright.prover.source;

import com.sun.source.tree.EnhancedForLoopTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;

import dev.ironwright.prover.library.Ordering;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.SymbolicMap;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;

import java.util.Set;

import javax.lang.model.element.ExecutableElement;
import javax.lang.model.type.DeclaredType;

/// Gives a `TreeSet` or a `TreeMap` its order where code iterates over it.
///
/// The order follows from the static type, and is not part of the value. It therefore never
/// reaches a copy or a state, which need not keep it.
record SortedCollections(SourceIndex sources, Ordering naturalOrder) {
    private static final Set<String> TREE_TYPES = Set.of("java.util.TreeSet", "java.util.TreeMap");
    private static final Set<String> SORTED_INTERFACES =
            Set.of(
                    "java.util.SortedSet",
                    "java.util.NavigableSet",
                    "java.util.SortedMap",
                    "java.util.NavigableMap");

    /// Rejects a tree whose order is not the natural one, which all other code here assumes.
    void requireNaturalOrder(NewClassTree creation) {
        if (!(sources.typeOf(creation) instanceof DeclaredType type)
                || !TREE_TYPES.contains(JavaTypes.nameOf(type))) {
            return;
        }
        var parameters = ((ExecutableElement) sources.elementOf(creation)).getParameters();
        if (type.getTypeArguments().isEmpty()
                || !JavaTypes.isNaturallyOrdered(type.getTypeArguments().getFirst())
                || parameters.stream().anyMatch(it -> JavaTypes.isComparator(it.asType()))) {
            throw new UnsupportedConstructException(
                    "a " + type.asElement().getSimpleName() + " with a custom order",
                    "Use a HashSet or a HashMap, and stream().sorted(Comparator.comparing(…))"
                            + " where the order matters.");
        }
    }

    /// Returns the value of an expression, with its order if it has one that the code observes.
    Value withOrder(ExpressionTree expression, Value value) {
        return switch (value) {
            case SymbolicCollection set when isSorted(expression) && isIterated(expression) ->
                    naturalOrder.arrange(set, true);
            case SymbolicMap map when isSorted(expression) && isIterated(expression) ->
                    new SymbolicMap(naturalOrder.arrange(map.keys(), true), map.lookup());
            default -> value;
        };
    }

    private boolean isSorted(ExpressionTree expression) {
        var name = JavaTypes.nameOf(sources.typeOf(expression));
        return TREE_TYPES.contains(name) || SORTED_INTERFACES.contains(name);
    }

    private boolean isIterated(Tree collection) {
        return switch (sources.parentOf(collection)) {
            case EnhancedForLoopTree _ -> true;
            case MemberSelectTree select ->
                    switch (select.getIdentifier().toString()) {
                        case "stream", "forEach", "getFirst", "getLast" -> true;
                        case "keySet", "values", "entrySet" -> isIterated(sources.parentOf(select));
                        default -> false;
                    };
            case NewClassTree copy ->
                    JavaTypes.nameOf(sources.typeOf(copy)).equals("java.util.ArrayList");
            case MethodInvocationTree call ->
                    Set.of(
                                    "java.util.List.copyOf",
                                    "java.util.List.addAll",
                                    "java.util.ArrayList.addAll")
                            .contains(qualifiedNameOf(call));
            default -> false;
        };
    }

    private String qualifiedNameOf(MethodInvocationTree call) {
        var method = sources.elementOf(call);
        return method.getEnclosingElement() + "." + method.getSimpleName();
    }

    /// Returns true for a call of `sorted` on a stream that evidently has no duplicates.
    boolean sortsDistinctElements(MethodInvocationTree call) {
        return qualifiedNameOf(call).equals("java.util.stream.Stream.sorted")
                && call.getMethodSelect() instanceof MemberSelectTree select
                && isDistinct(select.getExpression());
    }

    private boolean isDistinct(ExpressionTree stream) {
        if (!(stream instanceof MethodInvocationTree call)
                || !(call.getMethodSelect() instanceof MemberSelectTree select)) {
            return false;
        }
        return switch (qualifiedNameOf(call)) {
            case "java.util.stream.Stream.distinct" -> true;
            case "java.util.stream.Stream.filter" -> isDistinct(select.getExpression());
            case "java.util.Collection.stream" ->
                    sources.typeOf(select.getExpression()) instanceof DeclaredType type
                            && Set.class.isAssignableFrom(sources.erasureOf(type));
            default -> false;
        };
    }
}
