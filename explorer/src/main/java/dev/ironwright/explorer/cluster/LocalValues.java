package dev.ironwright.explorer.cluster;

import dev.ironwright.explorer.equivalence.StateEquivalence;
import dev.ironwright.explorer.ids.StableHash;
import dev.ironwright.protocols.model.Mistake;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/// Host states, messages and variables by their [StableHash], which is the same in every process.
///
/// For many threads.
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
                    "a value has another hash in another process: value=" + value,
                    "A hashCode() that is made from that of an enum or an object; a record compares"
                            + " and hashes what it holds.");
        }
        learn(word, value);
    }

    private void learn(long word, Object value) {
        var known = values.putIfAbsent(word, value);
        if (known != null && !known.equals(value)) {
            throw refused(
                    value,
                    "two values have the same hash, so that processes would take one for the other:"
                            + " value=%s other=%s".formatted(value, known),
                    "A hashCode() of fewer bits than the values need; use a record.");
        }
        if (known != null && !equivalence.equivalent(known, value)) {
            throw refused(
                    value,
                    "a cluster search cannot distinguish equal values that behave differently:"
                            + " value=%s other=%s".formatted(value, known),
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
                values.get(word), () -> "a value was not told: word=" + Long.toHexString(word));
    }
}
