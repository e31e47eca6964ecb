package dev.ironwright.operations.check;

import dev.ironwright.explorer.Census;
import dev.ironwright.explorer.Plan;

import java.time.Duration;

/// Decides how much time a check gives to its random search: a fixed fraction of the time that the
/// exhaustive search is expected to need. A search that can finish thus loses little, while one that
/// grows quickly gives much of its first seconds.
///
/// @param restartsWithSymmetry whether the search may shrink at [Plan#many] states
record RandomSearchShare(Plan plan, boolean restartsWithSymmetry) {

    private static final Duration DELAY = Duration.ofSeconds(3);
    private static final double FRACTION = 1.0 / 16;

    /// Less time would go mostly to compiling the random search.
    private static final double MIN_SECONDS = 2;

    /// A search is expected to keep its growth, up to a limit, for this many more levels.
    private static final int GROWING_LEVELS = 3;

    private static final double MAX_GROWTH = 3;

    /// Returns false if the plan asks for a result that must not depend on timing.
    boolean isAllowed() {
        return plan.randomSearch()
                && plan.optimizations().enabled()
                && !plan.keepsGoing()
                && plan.maxDepth() == Integer.MAX_VALUE
                && plan.maxStates() == Long.MAX_VALUE;
    }

    int threads() {
        return Math.max(1, plan.workers() / 2);
    }

    /// Returns for how long the [#threads] may have run in total.
    Duration allowance(Duration elapsed, Census census) {
        double growth =
                (double) census.distinct() / Math.max(1, census.distinct() - census.queued());
        double factor = Math.pow(Math.min(growth, MAX_GROWTH), GROWING_LEVELS);
        if (restartsWithSymmetry) {
            factor = Math.min(factor, (double) plan.many() / Math.max(1, census.distinct()));
        }
        double seconds = FRACTION * Math.max(1, factor) * plan.workers() * elapsed.toMillis() / 1e3;
        return elapsed.compareTo(DELAY) < 0 || seconds < MIN_SECONDS
                ? Duration.ZERO
                : Duration.ofMillis((long) (1e3 * seconds / threads()));
    }
}
