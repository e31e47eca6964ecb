package dev.ironwright.invariants.induction.budget;

import java.time.Duration;

/// The size and time limits of an induction check.
///
/// @param values the number of values of a type above which its domain is restricted
/// @param tuples the maximum number of variable bindings of a claim
/// @param time the total time limit
/// @param problem the time limit for the obligations of one claim, before the others are tried
public record InductionLimits(int values, int tuples, Duration time, Duration problem) {

    /// Ten minutes in total, and one minute for each claim's first attempt.
    public static final InductionLimits DEFAULT =
            new InductionLimits(200_000, 50_000_000, Duration.ofMinutes(10), Duration.ofMinutes(1));

    public InductionLimits withValues(int limit) {
        return new InductionLimits(limit, tuples, time, problem);
    }

    public InductionLimits withTime(Duration limit) {
        return new InductionLimits(values, tuples, limit, problem);
    }
}
