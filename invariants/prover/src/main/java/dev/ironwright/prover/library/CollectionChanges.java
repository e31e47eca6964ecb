package dev.ironwright.prover.library;

import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Choices;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.Value;

/// The methods that change a set or a list.
final class CollectionChanges {
    private CollectionChanges() {}

    /// Returns the collection after a call.
    static Value apply(SymbolicCollection collection, LibraryCall call) {
        return switch (call.signature()) {
            case "add/1" -> collection.plus(call.argument(0));
            case "remove/1" ->
                    collection.isSet()
                            ? collection.minus(call.argument(0))
                            : withoutFirst(collection, call.argument(0));
            case "removeAll/1" ->
                    collection.filter(element -> Terms.not(call.collection(0).contains(element)));
            case "removeIf/1" ->
                    collection
                            .filter(element -> Terms.not(call.predicate(0).test(element)))
                            .evaluated();
            case "retainAll/1" -> collection.filter(call.collection(0)::contains);
            case "addAll/1" ->
                    collection.isSet()
                            ? collection.concat(call.collection(0)).toSet()
                            : collection.concat(call.collection(0));
            case "clear/0" ->
                    collection.isSet()
                            ? SymbolicCollection.EMPTY.toSet()
                            : SymbolicCollection.EMPTY;
            default -> applyToList(collection, call);
        };
    }

    private static Value applyToList(SymbolicCollection list, LibraryCall call) {
        if (list.isSet()) {
            throw call.unsupported();
        }
        return switch (call.signature()) {
            case "sort/1" -> Ordering.of(call.argument(0)).sort(list, call);
            case "set/2" -> list.replace(call.integer(0), call.argument(1));
            case "addFirst/1" -> SymbolicCollection.of(call.argument(0)).concat(list);
            case "addLast/1" -> list.plus(call.argument(0));
            case "removeFirst/0" -> ValuesMethods.removeAt(list, Terms.ZERO);
            case "removeLast/0" -> ValuesMethods.removeAt(list, lastIndexIn(list));
            default -> throw call.unsupported();
        };
    }

    private static Term lastIndexIn(SymbolicCollection list) {
        return Terms.minus(list.size(), Terms.ONE);
    }

    private static Value withoutFirst(SymbolicCollection list, Value element) {
        var index = CollectionMethods.indexOf(list, element);
        return Choices.merge(
                Terms.less(index, Terms.ZERO),
                list,
                Failures.ignored(() -> ValuesMethods.removeAt(list, index)));
    }

    /// Returns the result of a call, given the collection before it.
    static Value resultOf(SymbolicCollection before, LibraryCall call) {
        SymbolicCollection.Condition isNew =
                it -> before.isSet() ? Terms.not(before.contains(it)) : Terms.TRUE;
        return switch (call.signature()) {
            case "add/1" -> Value.of(isNew.test(call.argument(0)));
            case "addAll/1" -> Value.of(call.collection(0).anyMatch(isNew));
            case "remove/1" -> Value.of(before.contains(call.argument(0)));
            case "removeAll/1" -> Value.of(before.anyMatch(call.collection(0)::contains));
            case "removeIf/1" -> Value.of(before.anyMatch(call.predicate(0)));
            case "retainAll/1" ->
                    Value.of(Terms.not(before.allMatch(call.collection(0)::contains)));
            case "set/2" -> before.get(call.integer(0));
            case "removeFirst/0" -> before.get(Terms.ZERO);
            case "removeLast/0" -> before.get(lastIndexIn(before));
            default -> throw call.unsupported();
        };
    }
}
