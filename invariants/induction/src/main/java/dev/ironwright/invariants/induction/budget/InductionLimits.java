package dev.ironwright.invariants.induction.budget;

import java.time.Duration;

/// The size and time limits of an induction check.
///
/// @param maxValuesPerType the number of values of a type above which its domain is restricted
/// @param maxBindings the maximum number of variable bindings of a claim
/// @param totalTimeLimit the total time limit
/// @param timeLimitPerClaim the time limit for the obligations of one claim, before the others
///     are tried
public record InductionLimits(
        int maxValuesPerType,
        int maxBindings,
        Duration totalTimeLimit,
        Duration timeLimitPerClaim) {

    /// Ten minutes in total, and one minute for each claim's first attempt.
    public static final InductionLimits DEFAULT =
            new InductionLimits(200_000, 50_000_000, Duration.ofMinutes(10), Duration.ofMinutes(1));

    public InductionLimits withMaxValuesPerType(int limit) {
        return new InductionLimits(limit, maxBindings, totalTimeLimit, timeLimitPerClaim);
    }

    public InductionLimits withTotalTimeLimit(Duration limit) {
        return new InductionLimits(maxValuesPerType, maxBindings, limit, timeLimitPerClaim);
    }
}
