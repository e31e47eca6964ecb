package dev.ironwright.explorer.internal.algorithm;

import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.search.SearchContext;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/// Repeats depth-first search with an increasing depth limit until the state space is
/// exhausted.
///
/// Counterexamples are shortest, at the cost of expanding each level once per deeper level.
record IterativeDeepening(SearchContext context) implements SearchAlgorithm {

    private static final Duration MIN_TIME = Duration.ofMillis(1);

    @Override
    public Exploration run() {
        long startNanos = System.nanoTime();
        Map<String, Trace> goals = new LinkedHashMap<>();
        for (int depth = 1; ; depth++) {
            var remainingTime = context.plan().maxTime().minusNanos(System.nanoTime() - startNanos);
            var iterationPlan =
                    context.plan()
                            .withMaxDepth(depth)
                            .withMaxTime(
                                    remainingTime.compareTo(MIN_TIME) < 0
                                            ? MIN_TIME
                                            : remainingTime);
            var search = new DepthFirst(context.withPlan(iterationPlan)).run();
            var cumulativeResult = search.after(goals, depth - 1);
            if (!search.stoppedOnlyByDepth() || depth == context.plan().maxDepth()) {
                return cumulativeResult;
            }
            goals = cumulativeResult.goals();
        }
    }

    /// Does nothing, because each iteration releases its own resources.
    @Override
    public void close() {}
}
