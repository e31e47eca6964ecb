package dev.ironwright.invariants.claims;

import dev.ironwright.protocols.model.MistakeException;

import java.util.List;
import java.util.function.BooleanSupplier;

/// Selects the cached results that assertions compare with uncached evaluation, and decides
/// whether the cache or the model is to blame for a difference.
///
/// The gap between two samples grows with the cost of the last one and with the length of the
/// search. The counters are not synchronized, because approximate values are sufficient.
public final class CacheAudit {

    /// True if assertions are enabled. Otherwise the JIT compiler removes the code that it
    /// guards.
    public static final boolean ENABLED = CacheAudit.class.desiredAssertionStatus();

    public static final String MISMATCH_MESSAGE =
            "a claim cache disagrees with uncached evaluation";

    /// The smallest number of results between two samples.
    private static final int MIN_SAMPLE_INTERVAL = 8;

    /// The gap grows by one for this many results.
    private static final int INTERVAL_GROWTH_DIVISOR = 64;

    /// The number of results that are skipped for each tuple that a sample evaluates.
    private static final int SKIPS_PER_EVALUATION = 4;

    /// The number of times that a differing evaluation is repeated to detect randomness.
    private static final int NONDETERMINISM_RETRIES = 8;

    private final boolean auditsEveryResult;
    private long resultCount;
    private long nextSampleResultCount;

    public CacheAudit(CacheSettings settings) {
        auditsEveryResult = settings.auditsEveryResult();
        nextSampleResultCount =
                settings.enabledCaches().isEmpty() ? Long.MAX_VALUE : MIN_SAMPLE_INTERVAL;
    }

    /// Counts a result, and returns true if it belongs to the sample.
    public boolean shouldAuditResult() {
        if (++resultCount < nextSampleResultCount) {
            return auditsEveryResult;
        }
        nextSampleResultCount =
                resultCount + MIN_SAMPLE_INTERVAL + resultCount / INTERVAL_GROWTH_DIVISOR;
        return true;
    }

    /// Postpones the next sample in proportion to the number of tuples that this one
    /// evaluated.
    public void postponeNextSample(long evaluationCount) {
        nextSampleResultCount += SKIPS_PER_EVALUATION * evaluationCount;
    }

    /// Returns true if uncached evaluation gives the cached result, and false if the cache is
    /// wrong. An evaluation that throws counts as false.
    ///
    /// @param sourceEvaluators the evaluators whose results were cached, with the claim to report
    ///   first
    /// @throws MistakeException if the results differ and the model may be nondeterministic
    public static boolean agreesWithUncached(
            boolean cachedResult,
            BooleanSupplier uncachedEvaluation,
            List<ClaimEvaluator> sourceEvaluators) {
        if (isTrueWithoutError(uncachedEvaluation) == cachedResult) {
            return true;
        }
        for (int i = 0; i < NONDETERMINISM_RETRIES; i++) {
            if (isTrueWithoutError(uncachedEvaluation) == cachedResult) {
                throw sourceEvaluators.getFirst().nondeterminismError();
            }
        }
        sourceEvaluators.forEach(ClaimEvaluator::requireReproducible);
        return false;
    }

    /// Returns true if the evaluation returns true, and false if it reports a model error.
    public static boolean isTrueWithoutError(BooleanSupplier evaluation) {
        try {
            return evaluation.getAsBoolean();
        } catch (MistakeException _) {
            return false;
        }
    }
}
