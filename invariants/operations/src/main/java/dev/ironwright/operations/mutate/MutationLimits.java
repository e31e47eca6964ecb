package dev.ironwright.operations.mutate;

import com.google.common.collect.Comparators;

import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Report;

/// Derives the limits of mutation testing. Unless the user requests otherwise, they count states
/// and steps instead of time, so that a score does not depend on the machine's speed or load.
///
/// Every derived plan limits the states. That also selects breadth-first search, whose cached
/// steps identify the mutants that behave like the original.
final class MutationLimits {
    /// The ratio of a mutant's limits to the size and the depth of the original's state space.
    private static final int GROWTH_FACTOR = 10;

    private static final long MIN_STATES = 100_000;

    /// This is below [Plan#many], so no reduction changes the counts that are compared.
    private static final long MAX_STATES = 10_000_000;

    private static final int MIN_DEPTH = 100;

    /// The ratio of the original's time limit to a mutant's.
    private static final int TIME_FACTOR = 10;

    private MutationLimits() {}

    /// Returns the plan for the original model.
    static Plan forOriginal(Plan requested) {
        var time = requested.maxTime().multipliedBy(TIME_FACTOR);
        return requested
                .withMaxTime(Comparators.min(time, Plan.Limits.NONE.time()))
                .withMaxStates(limitsStates(requested) ? requested.maxStates() : MAX_STATES)
                .withAllCells();
    }

    /// Returns the plan for each mutant. A requested limit on states replaces the derived limits.
    static Plan forMutants(Plan requested, Report original) {
        if (limitsStates(requested)) {
            return requested;
        }
        var census = original.census();
        // A mutant that appends to a log forever may have few states in each level. Their sizes
        // grow, so it would exhaust the memory before it reached the limit on states.
        long depth = Math.max(MIN_DEPTH, (long) GROWTH_FACTOR * census.depth());
        return requested
                .withMaxStates(
                        Math.clamp(GROWTH_FACTOR * census.distinct(), MIN_STATES, MAX_STATES))
                .withMaxDepth((int) Math.min(depth, requested.maxDepth()));
    }

    private static boolean limitsStates(Plan plan) {
        return plan.maxStates() != Plan.Limits.NONE.states();
    }
}
