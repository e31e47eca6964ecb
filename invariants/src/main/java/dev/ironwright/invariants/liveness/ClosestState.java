package dev.ironwright.invariants.liveness;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.rows.Event;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;

/// Heuristically selects the reachable state that is closest to an unreachable goal.
///
/// It prefers states in which the variables that the goal reads have values first seen late in
/// the search. Ties are broken by the relevance and variety of the actions taken, then by
/// fewest faults and fewest enabled steps.
final class ClosestState {

    private static final Comparator<Rank> CLOSEST_FIRST =
            Comparator.comparingInt(Rank::progress)
                    .reversed()
                    .thenComparingInt(Rank::distance)
                    .thenComparing(Comparator.comparingInt(Rank::actionKinds).reversed())
                    .thenComparingInt(Rank::faults)
                    .thenComparingInt(Rank::outDegree)
                    .thenComparingInt(Rank::state);

    private final StateGraph graph;
    private final ClaimType goal;
    private final ActionRelevance relevance;
    private final Map<Long, Integer> firstDepthByValue = new HashMap<>();

    /// For a shortest path to each state: the bit set of the actions taken, their least
    /// distance from the goal, and the number of faults.
    private final long[] actionKinds;

    private final int[] distances;
    private final int[] faults;

    /// The criteria by which states are ranked for closeness to a goal.
    ///
    /// @param progress the sum of the depths at which the values that the goal reads first
    ///   appeared
    /// @param outDegree the number of outgoing transitions
    private record Rank(
            int progress, int distance, int actionKinds, int faults, int outDegree, int state) {}

    ClosestState(StateGraph graph, ClaimType goal, ActionRelevance relevance) {
        this.graph = graph;
        this.goal = goal;
        this.relevance = relevance;
        actionKinds = new long[graph.size()];
        distances = new int[graph.size()];
        faults = new int[graph.size()];
    }

    /// Returns the index of the closest state.
    ///
    /// @throws LivenessLimits.LimitReached if a limit is reached
    int state() {
        var successors = new SuccessorBuffer(graph);
        return IntStream.range(0, graph.size())
                .mapToObj(stateIndex -> rank(stateIndex, successors))
                .min(CLOSEST_FIRST)
                .map(Rank::state)
                .orElseThrow();
    }

    /// Scores how close a state is to the goal. States must be scored in breadth-first order,
    /// because each call also records statistics about the paths to the state's successors.
    private Rank rank(int stateIndex, SuccessorBuffer successors) {
        if (graph.parent(stateIndex) < 0) {
            distances[stateIndex] = Integer.MAX_VALUE;
        }
        int successorCount = successors.of(stateIndex);
        int outDegree = 0;
        for (int s = 0; s < successorCount; s++) {
            int target = successors.target(s);
            outDegree += target < 0 ? 0 : 1;
            if (target > stateIndex
                    && graph.parent(target) == stateIndex
                    && actionKinds[target] == 0) {
                recordTreeEdge(stateIndex, target, successors.event(s));
            }
        }
        return new Rank(
                progress(successors.state(), graph.depth(stateIndex)),
                distances[stateIndex],
                Long.bitCount(actionKinds[stateIndex]),
                faults[stateIndex],
                outDegree,
                stateIndex);
    }

    private void recordTreeEdge(int from, int to, Event event) {
        actionKinds[to] = actionKinds[from];
        distances[to] = distances[from];
        faults[to] = faults[from];
        if (event.action() >= 0) {
            actionKinds[to] |= 1L << event.action();
            distances[to] = Math.min(distances[from], relevance.of(event.action()));
        } else if (!(event.step() instanceof Step.Tick)) {
            faults[to]++;
        }
    }

    private int progress(int[] state, int depth) {
        return goal.components().stream().mapToInt(it -> progress(it, state, depth)).sum();
    }

    private int progress(Component component, int[] state, int depth) {
        var tables = graph.tables();
        return switch (component) {
            case Component.Hosts(var role) ->
                    hosts(tables, role)
                            .map(host -> firstSeenDepth(host, state, depth))
                            .max()
                            .orElse(0);
            case Component.AllHosts(var role) ->
                    hosts(tables, role).map(host -> firstSeenDepth(host, state, depth)).sum();
            case Component.SharedVariables _ -> firstSeenDepth(tables.sharedSlot(), state, depth);
            case Component.GhostVariables _ -> firstSeenDepth(tables.ghostSlot(), state, depth);
            case Component.OfState _, Component.TheBounds _, Component.Values _ -> 0;
        };
    }

    private static IntStream hosts(Tables tables, Class<?> role) {
        return IntStream.range(0, tables.hosts())
                .filter(host -> tables.instance().role(host).state() == role);
    }

    private int firstSeenDepth(int slot, int[] state, int depth) {
        return firstDepthByValue.computeIfAbsent(
                (long) slot << Integer.SIZE | state[slot], _ -> depth);
    }
}
