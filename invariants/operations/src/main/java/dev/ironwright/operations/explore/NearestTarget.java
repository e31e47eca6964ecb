package dev.ironwright.operations.explore;

import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.operations.explore.StepGraph.Edge;
import dev.ironwright.operations.explore.StepGraph.Node;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/// The result of a breadth-first search for the target of a question.
///
/// @param path a shortest path, if one was found
/// @param limit the limit that ended the search, unless it found a path or was exhaustive
record NearestTarget(
        Optional<List<Trace.Transition>> path, long states, Optional<Verdict.Limit> limit) {

    /// The fingerprints along a path. Only the nodes that await expansion are kept whole.
    private record Trail(@Nullable Trail previous, long fingerprint, int length) {}

    private record Pending(Node node, Trail trail) {}

    /// Searches from a node that is not a target itself.
    static NearestTarget search(StepGraph graph, Node start, long maxStates, SearchBudget budget) {
        var visited = new HashSet<>(List.of(graph.fingerprint(start)));
        var queue = new ArrayDeque<>(List.of(new Pending(start, new Trail(null, 0, 0))));
        long states = 1;
        while (!queue.isEmpty()) {
            var pending = queue.remove();
            int length = pending.trail.length + 1;
            var limit = budget.interruption();
            if (limit.isEmpty() && (states >= maxStates || length >= budget.plan().maxDepth())) {
                limit =
                        Optional.of(
                                states >= maxStates ? Verdict.Limit.STATES : Verdict.Limit.DEPTH);
            }
            if (limit.isPresent()) {
                return new NearestTarget(Optional.empty(), states, limit);
            }
            for (var edge : graph.edgesFrom(pending.node)) {
                long fingerprint = graph.fingerprint(edge.target());
                boolean isNew = visited.add(fingerprint);
                if (isNew && graph.isTarget(edge.target())
                        || graph.isTargetStep(pending.node, edge.target())) {
                    var path = replay(graph, start, pending.trail);
                    path.add(edge);
                    return new NearestTarget(
                            Optional.of(graph.transitionsOf(path)), states, Optional.empty());
                }
                if (isNew && graph.admits(edge.target())) {
                    states++;
                    queue.add(
                            new Pending(
                                    edge.target(), new Trail(pending.trail, fingerprint, length)));
                }
            }
        }
        return new NearestTarget(Optional.empty(), states, Optional.empty());
    }

    private static List<Edge> replay(StepGraph graph, Node start, Trail end) {
        var fingerprints = new ArrayDeque<Long>();
        for (var trail = end; trail.previous != null; trail = trail.previous) {
            fingerprints.push(trail.fingerprint);
        }
        var path = new ArrayList<Edge>();
        for (long fingerprint : fingerprints) {
            path.add(
                    graph.edgesFrom(path.isEmpty() ? start : path.getLast().target()).stream()
                            .filter(it -> graph.fingerprint(it.target()) == fingerprint)
                            .findFirst()
                            .orElseThrow());
        }
        return path;
    }
}
