package dev.ironwright.invariants.induction.budget;

import java.time.Duration;

/// The size, time and work limits of an induction check.
///
/// @param maxValuesPerType the number of values of a type above which its domain is restricted
/// @param maxBindings the maximum number of variable bindings of a claim
/// @param totalTimeLimit the total time limit
/// @param maxWork the total limit on [Work]; searches of reachable states have a state limit
///     instead
/// @param plannedWork the work of which each optional phase may use a fraction
public record InductionLimits(
        int maxValuesPerType,
        int maxBindings,
        Duration totalTimeLimit,
        long maxWork,
        long plannedWork) {

    /// Ten minutes in total, without a work limit.
    public static final InductionLimits DEFAULT =
            new InductionLimits(
                    200_000,
                    50_000_000,
                    Duration.ofMinutes(10),
                    Long.MAX_VALUE,
                    Work.ofSeconds(600));

    public InductionLimits {
        plannedWork = Math.min(plannedWork, maxWork);
    }

    public InductionLimits withMaxValuesPerType(int limit) {
        return new InductionLimits(limit, maxBindings, totalTimeLimit, maxWork, plannedWork);
    }

    public InductionLimits withTotalTimeLimit(Duration limit) {
        return new InductionLimits(maxValuesPerType, maxBindings, limit, maxWork, plannedWork);
    }

    public InductionLimits withMaxWork(long limit) {
        return new InductionLimits(
                maxValuesPerType, maxBindings, totalTimeLimit, limit, plannedWork);
    }

    /// Scales the optional phases to the time limit that the user chose. A measured time,
    /// such as the time left, would make the results depend on load.
    public InductionLimits plannedFor(Duration requestedTime) {
        return new InductionLimits(
                maxValuesPerType, maxBindings, totalTimeLimit, maxWork, Work.of(requestedTime));
    }
}
