package dev.ironwright.prover.library;

import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Choices;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.Subsets;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;

/// The operations of the modelling API's `Values` on sets and lists.
final class ValuesMethods {
    /// `Values.subsets` throws for more elements.
    private static final int MAX_SUBSET_ELEMENTS = 20;

    private ValuesMethods() {}

    static Value callStatic(LibraryCall call) {
        return switch (call.signature()) {
            case "plus/2", "append/2" -> call.collection(0).plus(call.argument(1));
            case "minus/2" -> call.collection(0).minus(call.argument(1));
            case "union/2" ->
                    SymbolicCollection.setOf(
                            call.collection(0).concat(call.collection(1))::anyMatch);
            case "intersection/2" -> call.collection(0).filter(call.collection(1)::contains);
            case "difference/2" ->
                    call.collection(0)
                            .filter(element -> Terms.not(call.collection(1).contains(element)));
            case "filter/2" -> call.collection(0).filter(call.predicate(1)).evaluated();
            case "map/2" -> {
                var results = call.collection(0).map(call.argument(1)::call).evaluated();
                yield call.collection(0).isSet() ? results.toSet() : results;
            }
            case "prepend/2" -> SymbolicCollection.of(call.argument(0)).concat(call.collection(1));
            case "concat/2" -> call.collection(0).concat(call.collection(1));
            case "replace/3" -> call.collection(0).replace(call.integer(1), call.argument(2));
            case "removeAt/2" -> removeAt(call.collection(0), call.integer(1));
            case "tail/1" -> removeAt(call.collection(0), Terms.ZERO);
            case "range/2" ->
                    SymbolicCollection.range(
                            call.integer(0), Terms.plus(call.integer(1), Terms.ONE));
            case "only/2" -> only(call.collection(0), call.argument(1).payloadAs(Class.class));
            case "put/3", "remove/2", "restrict/2", "mapOf/2" -> MapMethods.callStatic(call);
            case "subsets/1" -> subsets(call.collection(0));
            default -> throw call.unsupported();
        };
    }

    private static Value only(SymbolicCollection elements, Class<?> type) {
        return elements.asList()
                .mapPartially(element ->
                        Choices.casesOf(element)
                                .filter(it -> ModellingMethods.isInstance(it, type)));
    }

    /// The subsets have neither positions nor a count, because the list may repeat elements.
    private static Value subsets(SymbolicCollection list) {
        if (!list.isIndexed()) {
            throw new UnsupportedConstructException(
                    "the subsets of a set or a filtered list",
                    "Take the subsets of a List, such as a range, and filter those.");
        }
        Failures.failIf(Terms.less(Term.number(MAX_SUBSET_ELEMENTS), list.size()));
        return SymbolicCollection.setOf(Subsets.of(list)::anyMatch).asList();
    }

    static Value removeAt(SymbolicCollection list, Term removedIndex) {
        list.get(removedIndex);
        return SymbolicCollection.range(Terms.ZERO, Terms.minus(list.size(), Terms.ONE))
                .map(position -> {
                    var index = position.term();
                    return list.elementAt(
                            Terms.conditional(
                                    Terms.less(index, removedIndex),
                                    index,
                                    Terms.plus(index, Terms.ONE)));
                });
    }
}
