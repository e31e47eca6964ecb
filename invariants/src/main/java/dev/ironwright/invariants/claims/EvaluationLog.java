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

    private static final int MAX_LOGGED_EVALUATIONS = 1 << 12;

    private final List<LoggedEvaluation> loggedEvaluations = new ArrayList<>();
    private volatile boolean isFull;

    private record LoggedEvaluation(List<Object> binding, Predicate<Claim> hasSameResult) {}

    /// @param hasSameResult repeats the evaluation, and compares the result with the first
    ///   one
    void add(Object[] binding, Predicate<Claim> hasSameResult) {
        if (isFull) {
            return;
        }
        var componentValues =
                Arrays.stream(binding).map(EvaluationLog::unwrapRecordingList).toList();
        synchronized (this) {
            loggedEvaluations.add(new LoggedEvaluation(componentValues, hasSameResult));
            isFull = loggedEvaluations.size() >= MAX_LOGGED_EVALUATIONS;
        }
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private static Object unwrapRecordingList(Object value) {
        return value instanceof Packets<?>(var allPackets)
                        && allPackets instanceof RecordingList recordingList
                ? new Packets(recordingList.underlyingPackets())
                : value;
    }

    /// Returns true if every evaluation so far was logged, and gives the same result again.
    boolean isReproducible(Function<Object[], Claim> claimFactory) {
        List<LoggedEvaluation> evaluationsSnapshot;
        synchronized (this) {
            evaluationsSnapshot = List.copyOf(loggedEvaluations);
        }
        try {
            return !isFull
                    && evaluationsSnapshot.stream()
                            .allMatch(it ->
                                    it.hasSameResult.test(
                                            claimFactory.apply(it.binding.toArray())));
        } catch (MistakeException _) {
            return false;
        }
    }
}
