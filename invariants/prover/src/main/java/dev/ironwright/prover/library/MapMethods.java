package dev.ironwright.prover.library;

import dev.ironwright.protocols.HostId;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Choices;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.Nulls;
import dev.ironwright.prover.value.OpaqueTypes;
import dev.ironwright.prover.value.Remedies;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.SymbolicMap;
import dev.ironwright.prover.value.Translation;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;
import dev.ironwright.prover.value.Value.Composite;
import dev.ironwright.prover.value.Value.Marker;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// The methods of maps and their entries, in the JDK and in the modelling API's `Values`.
final class MapMethods {
    private MapMethods() {}

    static Value construct(List<Value> arguments) {
        return arguments.isEmpty() ? SymbolicMap.EMPTY : copyOf(arguments);
    }

    private static Value copyOf(List<Value> arguments) {
        assert arguments.size() == 1;
        return SymbolicMap.of(arguments.getFirst());
    }

    static Value callStatic(LibraryCall call) {
        if (call.name().equals("of") && call.owner().equals("Map")) {
            return mapOfPairs(call.arguments());
        }
        return switch (call.qualifiedSignature()) {
            case "Map.copyOf/1", "KeyValueTable.copyOf/1" -> copyOf(call.arguments());
            case "KeyValueTable.with/3" -> putOrRemove(call);
            case "TreePMap.from/1" -> requireOrderedKeys(firstMap(call));
            case "TreePMap.empty/0" -> SymbolicMap.EMPTY;
            case "Map.entry/2" -> new Composite(Map.Entry.class, call.arguments());
            case "Values.put/3" -> firstMap(call).put(call.argument(1), call.argument(2));
            case "Values.remove/2" -> firstMap(call).remove(call.argument(1));
            case "Values.restrict/2" -> firstMap(call).restrict(call.predicate(1));
            case "Values.mapOf/2" -> {
                call.collection(0).map(call.argument(1)::call).evaluated();
                yield new SymbolicMap(call.collection(0).toSet(), call.argument(1)::call);
            }
            default -> throw unsupported(call);
        };
    }

    private static Value putOrRemove(LibraryCall call) {
        if (!(call.argument(2) instanceof Value.OptionalValue(var isPresent, var content))) {
            throw unsupported(call);
        }
        return Choices.branch(
                isPresent,
                () -> firstMap(call).put(call.argument(1), content),
                () -> firstMap(call).remove(call.argument(1)));
    }

    /// The proof of a contract also knows that each key removes at most one entry.
    private static SymbolicMap withoutKeys(SymbolicMap map, SymbolicCollection keys) {
        var rest = map.restrict(key -> Terms.not(keys.contains(key)));
        Supplier<Term> leastSize = () -> Terms.minus(map.keys().size(), keys.size());
        return Translation.unfolds()
                ? new SymbolicMap(rest.keys().withSizeAtLeast(leastSize), rest.lookup())
                : rest;
    }

    private static SymbolicMap firstMap(LibraryCall call) {
        return SymbolicMap.of(call.argument(0));
    }

    private static Value mapOfPairs(List<Value> keysAndValues) {
        var map = SymbolicMap.EMPTY;
        for (int i = 0; i < keysAndValues.size(); i += 2) {
            Failures.failIf(map.keys().contains(keysAndValues.get(i)));
            map = map.put(keysAndValues.get(i), keysAndValues.get(i + 1));
        }
        return map;
    }

    static Value call(SymbolicMap map, LibraryCall call) {
        return switch (call.signature()) {
            case "get/1" -> map.getOrDefault(call.argument(0), Marker.NULL);
            case "getOrDefault/2" -> map.getOrDefault(call.argument(0), call.argument(1));
            case "containsKey/1" -> Value.of(map.keys().contains(call.argument(0)));
            case "containsValue/1" -> Value.of(map.values().contains(call.argument(0)));
            case "keySet/0" -> map.keys();
            case "values/0" -> map.values();
            case "entrySet/0" -> map.entries();
            case "size/0" -> Value.of(map.keys().size());
            case "isEmpty/0" -> Value.of(map.keys().isEmpty());
            case "firstKey/0" -> Extremes.ofSorted(map.keys(), false, call);
            case "lastKey/0" -> Extremes.ofSorted(map.keys(), true, call);
            default -> callOnSortedMap(map, call);
        };
    }

    /// Returns true for the one immutable sorted map that is translated.
    static boolean isPersistentMap(Class<?> type) {
        return type.getName().equals("org.pcollections.TreePMap");
    }

    private static Value callOnSortedMap(SymbolicMap map, LibraryCall call) {
        SymbolicCollection.Condition isInHead =
                key ->
                        Terms.less(
                                call.naturalOrder().comparison().apply(key, call.argument(0)),
                                Terms.ZERO);
        return switch (call.qualifiedSignature()) {
            // A view of a view is not supported, because it throws for a key outside its range.
            case "TreeMap.headMap/1" -> map.restrict(isInHead);
            case "TreeMap.tailMap/1" -> map.restrict(key -> Terms.not(isInHead.test(key)));
            case "TreePMap.plus/2" ->
                    requireOrderedKeys(map.put(call.argument(0), call.argument(1)));
            case "TreePMap.minus/1" -> map.remove(call.argument(0));
            case "TreePMap.plusAll/1" -> requireOrderedKeys(map.putAll(firstMap(call)));
            case "TreePMap.minusAll/1" -> withoutKeys(map, call.collection(0));
            case "TreePMap.tailMap/1" ->
                    map.restrict(key -> Terms.atMost(call.integer(0), key.term()));
            case "TreePMap.headMap/1" ->
                    map.restrict(key -> Terms.less(key.term(), call.integer(0)));
            default -> throw unsupported(call);
        };
    }

    /// Returns true for a value whose natural order is total, and consistent with `equals`.
    static boolean isNaturallyOrdered(Value value) {
        return value instanceof Value.Scalar scalar
                ? !OpaqueTypes.isOpaque(scalar.type())
                : value instanceof Composite composite && composite.type() == HostId.class;
    }

    private static SymbolicMap requireOrderedKeys(SymbolicMap map) {
        if (!Failures.ignored(
                        () -> map.keys().allMatch(key -> Terms.truth(isNaturallyOrdered(key))))
                .isTrue()) {
            throw new UnsupportedConstructException(
                    "a sorted map whose keys have a custom order", "Use put from Values.");
        }
        return map;
    }

    static Value callOnEntry(Composite entry, LibraryCall call) {
        return switch (call.signature()) {
            case "getKey/0" -> entry.field(0);
            case "getValue/0" -> entry.field(1);
            default -> throw unsupported(call);
        };
    }

    static Value mutate(SymbolicMap map, LibraryCall call) {
        return switch (call.signature()) {
            case "put/2" -> map.put(call.argument(0), call.argument(1));
            case "putIfAbsent/2" ->
                    map.put(call.argument(0), map.getOrDefault(call.argument(0), call.argument(1)));
            case "putAll/1" -> map.putAll(firstMap(call));
            case "remove/1" -> map.remove(call.argument(0));
            case "merge/3" ->
                    map.put(
                            call.argument(0),
                            Choices.branch(
                                    map.keys().contains(call.argument(0)),
                                    () ->
                                            call.argument(2)
                                                    .call(
                                                            map.valueAt(call.argument(0)),
                                                            call.argument(1)),
                                    () -> call.argument(1)));
            case "compute/2" -> remap(map, call, map.getOrDefault(call.argument(0), Marker.NULL));
            case "computeIfPresent/2" ->
                    Choices.branch(
                            map.keys().contains(call.argument(0)),
                            () -> remap(map, call, map.valueAt(call.argument(0))),
                            () -> map);
            case "computeIfAbsent/2" ->
                    Choices.branch(
                            map.keys().contains(call.argument(0)),
                            () -> map,
                            () ->
                                    store(
                                            map,
                                            call.argument(0),
                                            call.argument(1).call(call.argument(0))));
            case "clear/0" -> SymbolicMap.EMPTY;
            default -> throw unsupported(call);
        };
    }

    private static Value remap(SymbolicMap map, LibraryCall call, Value oldValue) {
        return store(map, call.argument(0), call.argument(1).call(call.argument(0), oldValue));
    }

    /// Null removes the key.
    private static Value store(SymbolicMap map, Value key, Value newValue) {
        return Choices.branch(
                Nulls.isNull(newValue),
                () -> map.remove(key),
                () -> map.put(key, Nulls.withoutNull(newValue)));
    }

    /// Returns the result of a call that changes a map, given the map before it.
    static Value resultOfMutation(SymbolicMap before, LibraryCall call) {
        var source =
                switch (call.signature()) {
                    case "put/2", "putIfAbsent/2", "remove/1" -> before;
                    default -> SymbolicMap.of(mutate(before, call));
                };
        return source.getOrDefault(call.argument(0), Marker.NULL);
    }

    private static UnsupportedConstructException unsupported(LibraryCall call) {
        return new UnsupportedConstructException(
                "this use of " + call.owner() + "." + call.name(),
                Remedies.ofMapMethod(call.name()));
    }
}
