package dev.ironwright.invariants.claims;

import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.model.MistakeException;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/// Retains the first evaluations of a claim, so that a [CacheAudit] can tell a
/// nondeterministic claim from a wrong cache. Thread-safe.
final class EvaluationLog {

    private static final int CAPACITY = 1 << 12;

    private final List<Entry> entries = new ArrayList<>();
    private volatile boolean isFull;

    private record Entry(List<Object> tuple, Predicate<Claim> hasSameResult) {}

    /// @param hasSameResult repeats the evaluation, and compares the result with the first
    ///   one
    void add(Object[] tuple, Predicate<Claim> hasSameResult) {
        if (isFull) {
            return;
        }
        var values = Arrays.stream(tuple).map(EvaluationLog::withoutRecording).toList();
        synchronized (this) {
            entries.add(new Entry(values, hasSameResult));
            isFull = entries.size() >= CAPACITY;
        }
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private static Object withoutRecording(Object value) {
        return value instanceof Packets<?>(var all) && all instanceof RecordingList recording
                ? new Packets(recording.source())
                : value;
    }

    /// Returns true if every evaluation so far was logged, and gives the same result again.
    boolean isReproducible(Function<Object[], Claim> instantiate) {
        List<Entry> loggedEntries;
        synchronized (this) {
            loggedEntries = List.copyOf(entries);
        }
        try {
            return !isFull
                    && loggedEntries.stream()
                            .allMatch(it ->
                                    it.hasSameResult.test(instantiate.apply(it.tuple.toArray())));
        } catch (MistakeException _) {
            return false;
        }
    }
}
