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

    private static final Duration LEAST = Duration.ofMillis(1);

    @Override
    public Exploration run() {
        long began = System.nanoTime();
        Map<String, Trace> goals = new LinkedHashMap<>();
        for (int depth = 1; ; depth++) {
            var rest = context.plan().maxTime().minusNanos(System.nanoTime() - began);
            var once =
                    context.plan()
                            .withMaxDepth(depth)
                            .withMaxTime(rest.compareTo(LEAST) < 0 ? LEAST : rest);
            var search = new DepthFirst(context.withPlan(once)).run();
            var sofar = search.after(goals, depth - 1);
            if (!search.goesDeeper() || depth == context.plan().maxDepth()) {
                return sofar;
            }
            goals = sofar.goals();
        }
    }

    /// Does nothing, because each iteration releases its own resources.
    @Override
    public void close() {}
}
