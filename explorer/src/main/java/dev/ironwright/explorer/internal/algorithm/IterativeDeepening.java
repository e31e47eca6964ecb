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

    private static final Duration MIN_ITERATION_TIME = Duration.ofMillis(1);

    @Override
    public SearchResult run() {
        long startNanos = System.nanoTime();
        Map<String, Trace> goalTraces = new LinkedHashMap<>();
        for (int depthLimit = 1; ; depthLimit++) {
            var remainingTime = context.plan().maxTime().minusNanos(System.nanoTime() - startNanos);
            var iterationPlan =
                    context.plan()
                            .withMaxDepth(depthLimit)
                            .withMaxTime(
                                    remainingTime.compareTo(MIN_ITERATION_TIME) < 0
                                            ? MIN_ITERATION_TIME
                                            : remainingTime);
            var iterationResult = new DepthFirstSearch(context.withPlan(iterationPlan)).run();
            var cumulativeResult = iterationResult.mergedWithEarlier(goalTraces, depthLimit - 1);
            if (!iterationResult.stoppedOnlyByDepth() || depthLimit == context.plan().maxDepth()) {
                return cumulativeResult;
            }
            goalTraces = cumulativeResult.goalTraces();
        }
    }

    /// Does nothing, because each iteration releases its own resources.
    @Override
    public void close() {}
}
