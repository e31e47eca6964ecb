package dev.ironwright.explorer.cluster;

import dev.ironwright.explorer.equivalence.StateEquivalence;
import dev.ironwright.explorer.ids.StableHash;
import dev.ironwright.protocols.model.Mistake;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/// A thread-safe registry of host states, messages and variables, keyed by their [StableHash],
/// which identifies them across the processes of a cluster.
public final class LocalValues {

    private final Map<Long, Object> values = new ConcurrentHashMap<>();
    private final StateEquivalence equivalence;

    public LocalValues(StateEquivalence equivalence) {
        this.equivalence = equivalence;
    }

    /// The word by which other processes know a value.
    ///
    /// @throws dev.ironwright.protocols.model.MistakeException when another value has the same
    public long wordOf(Object value) {
        long word = StableHash.of(value);
        learn(word, value);
        return word;
    }

    /// Takes in a value that another process told of.
    ///
    /// @throws dev.ironwright.protocols.model.MistakeException when another value has the same word, or
    ///     this one has another here
    public void tell(long word, Object value) {
        if (StableHash.of(value) != word) {
            throw refused(
                    value,
                    "cluster processes compute different hashes for the value " + value,
                    "Its hashCode() may depend on an enum or on object identity. Make"
                            + " the class a record.");
        }
        learn(word, value);
    }

    private void learn(long word, Object value) {
        var known = values.putIfAbsent(word, value);
        if (known != null && !known.equals(value)) {
            throw refused(
                    value,
                    "a cluster search cannot distinguish two values with the same hash:"
                            + " %s and %s".formatted(value, known),
                    "Their hashCode() results collide. Make the class a record, which"
                            + " gets a 64-bit hash.");
        }
        if (known != null && !equivalence.equivalent(known, value)) {
            throw refused(
                    value,
                    "a cluster search cannot distinguish equal values that behave differently:"
                            + " %s and %s".formatted(value, known),
                    "Use a List where order matters and Set.copyOf or Map.copyOf elsewhere,"
                            + " and compare values with equals.");
        }
    }

    private static RuntimeException refused(Object value, String what, String usualCause) {
        return new Mistake(
                        Mistake.Kind.MALFORMED,
                        Mistake.Site.of(value.getClass(), "hashCode"),
                        what,
                        usualCause)
                .asException();
    }

    /// The value behind a word that was told before.
    public Object value(long word) {
        return Objects.requireNonNull(
                values.get(word),
                () -> "no cluster process published the value with hash " + Long.toHexString(word));
    }
}
