package dev.ironwright.explorer.cluster;

import dev.ironwright.explorer.equivalence.StateEquivalence;
import dev.ironwright.explorer.ids.StableHash;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.model.Mistake;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/// A thread-safe registry of host states, messages and variables, keyed by their [StableHash],
/// which identifies them across the processes of a cluster.
public final class StableHashRegistry {

    private final Map<Long, Object> valuesByHash = new ConcurrentHashMap<>();
    private final StateEquivalence equivalence;

    public StableHashRegistry(StateEquivalence equivalence) {
        this.equivalence = equivalence;
    }

    /// Registers a value, and returns the hash that identifies it in all processes.
    ///
    /// @throws dev.ironwright.protocols.model.MistakeException if a different value has the
    /// same hash
    public long registerAndHash(Object value) {
        long hash = StableHash.of(value);
        register(hash, value);
        return hash;
    }

    /// Registers a value that another process published.
    ///
    /// @throws dev.ironwright.protocols.model.MistakeException if a different value has the
    /// same hash, or this process computes another hash for the value
    public void registerRemoteValue(long hash, Object value) {
        if (StableHash.of(value) != hash) {
            throw hashError(
                    value,
                    "cluster processes compute different hashes for the value " + value,
                    "Its hashCode() may depend on an enum or on object identity. Make"
                            + " the class a record.");
        }
        register(hash, value);
    }

    private void register(long hash, Object value) {
        var existingValue = valuesByHash.putIfAbsent(hash, value);
        if (existingValue != null && !existingValue.equals(value)) {
            throw hashError(
                    value,
                    "a cluster search cannot distinguish two values with the same hash:"
                            + " %s and %s".formatted(value, existingValue),
                    "Their hashCode() results collide. Make the class a record, which"
                            + " gets a 64-bit hash.");
        }
        // Every search identifies equal environments, whatever the order of their crashes.
        if (existingValue != null
                && !(value instanceof Environment)
                && !equivalence.equivalent(existingValue, value)) {
            throw hashError(
                    value,
                    "a cluster search cannot distinguish equal values that behave differently:"
                            + " %s and %s".formatted(value, existingValue),
                    "Use a List where order matters and Set.copyOf or Map.copyOf elsewhere,"
                            + " and compare values with equals.");
        }
    }

    private static RuntimeException hashError(Object value, String message, String remedy) {
        return new Mistake(
                        Mistake.Kind.MALFORMED,
                        Mistake.Site.of(value.getClass(), "hashCode"),
                        message,
                        remedy)
                .asException();
    }

    /// Returns the registered value with the given hash.
    public Object valueOfHash(long hash) {
        return Objects.requireNonNull(
                valuesByHash.get(hash),
                () -> "no cluster process published the value with hash " + Long.toHexString(hash));
    }
}
