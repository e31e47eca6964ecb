package dev.ironwright.invariants.induction.budget;

import java.time.Duration;

/// The size, time and work limits of an induction check.
///
/// @param maxValuesPerType the number of values of a type above which its domain is restricted
/// @param maxBindings the maximum number of variable bindings of a claim
/// @param totalTimeLimit the total time limit
/// @param timeLimitPerClaim the limit for the obligations of one claim before the others are
///     tried, which is converted to [Work]
/// @param maxWork the total limit on [Work]; searches of reachable states have a state limit
///     instead
/// @param plannedWork the work of which each optional phase may use a fraction
public record InductionLimits(
        int maxValuesPerType,
        int maxBindings,
        Duration totalTimeLimit,
        Duration timeLimitPerClaim,
        long maxWork,
        long plannedWork) {

    /// Ten minutes in total, without a work limit.
    public static final InductionLimits DEFAULT =
            new InductionLimits(200_000, 50_000_000, Duration.ofMinutes(10), Duration.ofMinutes(1));

    public InductionLimits {
        plannedWork = Math.min(plannedWork, maxWork);
    }

    /// Creates limits without a total limit on work.
    public InductionLimits(
            int maxValuesPerType,
            int maxBindings,
            Duration totalTimeLimit,
            Duration timeLimitPerClaim) {
        this(
                maxValuesPerType,
                maxBindings,
                totalTimeLimit,
                timeLimitPerClaim,
                Long.MAX_VALUE,
                Work.of(totalTimeLimit));
    }

    public InductionLimits withMaxValuesPerType(int limit) {
        return new InductionLimits(
                limit, maxBindings, totalTimeLimit, timeLimitPerClaim, maxWork, plannedWork);
    }

    public InductionLimits withTotalTimeLimit(Duration limit) {
        return new InductionLimits(
                maxValuesPerType, maxBindings, limit, timeLimitPerClaim, maxWork, plannedWork);
    }

    public InductionLimits withMaxWork(long limit) {
        return new InductionLimits(
                maxValuesPerType,
                maxBindings,
                totalTimeLimit,
                timeLimitPerClaim,
                limit,
                plannedWork);
    }

    /// Scales the optional phases to the time limit that the user chose. A measured time,
    /// such as the time left, would make the results depend on load.
    public InductionLimits plannedFor(Duration requestedTime) {
        return new InductionLimits(
                maxValuesPerType,
                maxBindings,
                totalTimeLimit,
                timeLimitPerClaim,
                maxWork,
                Work.of(requestedTime));
    }
}
