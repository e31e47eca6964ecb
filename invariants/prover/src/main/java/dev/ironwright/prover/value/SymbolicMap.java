package dev.ironwright.prover.value;

import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;

import java.util.Map;
import java.util.function.UnaryOperator;

/// A finite map of unknown size: a set of keys, and a function that gives their values.
///
/// @param lookup throws only if the creation of the map did, and is meaningless for a value that
///     is not a key
public record SymbolicMap(SymbolicCollection keys, UnaryOperator<Value> lookup) implements Value {
    public static final SymbolicMap EMPTY =
            new SymbolicMap(SymbolicCollection.EMPTY.toSet(), _ -> Marker.UNDEFINED);

    public SymbolicMap {
        assert keys.isSet();
    }

    /// Returns a value that must be a map.
    public static SymbolicMap of(Value value) {
        if (value instanceof SymbolicMap map) {
            return map;
        }
        if (value == Marker.UNDEFINED) {
            return EMPTY;
        }
        throw Choices.dependsOnOrder(value)
                ? value.unsupportedUse()
                : new UnsupportedConstructException(
                        "this value in place of a map",
                        "Use a HashMap, a TreeMap or the maps of Values.");
    }

    /// Returns `condition ? first : second`.
    static SymbolicMap merge(Term condition, SymbolicMap first, SymbolicMap second) {
        return new SymbolicMap(
                SymbolicCollection.merge(condition, first.keys, second.keys),
                key -> Choices.merge(condition, first.valueAt(key), second.valueAt(key)));
    }

    /// Returns the value of a key. It is meaningless unless the map contains the key.
    public Value valueAt(Value key) {
        return Failures.alreadyRecorded(() ->
                Choices.mapAlternatives(
                        key,
                        alternative ->
                                Failures.guarded(
                                        keys.contains(alternative),
                                        Marker.UNDEFINED,
                                        () -> lookup.apply(alternative))));
    }

    public Value getOrDefault(Value key, Value defaultValue) {
        return Choices.merge(keys.contains(key), valueAt(key), defaultValue);
    }

    /// Returns the value of each key, in the order of the keys, which is usually unknown.
    public SymbolicCollection values() {
        return keys.map(this::valueAt);
    }

    public SymbolicCollection entries() {
        var entries = keys.map(key -> Value.composite(Map.Entry.class, key, valueAt(key)));
        var set = entries.asDistinctSet();
        return keys.isOrdered() ? set.orderedBy(entries::select) : set;
    }

    public SymbolicMap put(Value changedKey, Value newValue) {
        return new SymbolicMap(
                keys.plus(changedKey),
                key ->
                        Choices.branch(
                                Equality.of(key, changedKey), () -> newValue, () -> valueAt(key)));
    }

    /// Returns the entries of both maps, with the values of `newEntries` for common keys.
    public SymbolicMap putAll(SymbolicMap newEntries) {
        return new SymbolicMap(
                keys.concat(newEntries.keys).toSet(),
                key -> newEntries.getOrDefault(key, valueAt(key)));
    }

    public SymbolicMap restrict(SymbolicCollection.Condition isRetained) {
        return new SymbolicMap(keys.filter(isRetained).evaluated(), lookup);
    }

    public SymbolicMap remove(Value key) {
        // A count by subtraction would test the removed key, whose value is meaningless.
        var others = keys.filter(it -> Terms.not(Equality.of(it, key)));
        return new SymbolicMap(others.withSize(keys.minus(key)::size), lookup);
    }

    Term isEqualTo(SymbolicMap map) {
        return Failures.and(
                keys.isEqualTo(map.keys),
                () -> keys.allMatch(key -> Equality.of(valueAt(key), map.valueAt(key))));
    }
}
