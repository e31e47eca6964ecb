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

    private static final Comparator<Rank> BEST =
            Comparator.comparingInt(Rank::progress)
                    .reversed()
                    .thenComparingInt(Rank::distance)
                    .thenComparing(Comparator.comparingInt(Rank::kinds).reversed())
                    .thenComparingInt(Rank::faults)
                    .thenComparingInt(Rank::open)
                    .thenComparingInt(Rank::state);

    private final StateGraph graph;
    private final ClaimType goal;
    private final ActionRelevance relevance;
    private final Map<Long, Integer> firstSeen = new HashMap<>();

    /// By state, for a shortest way there: the actions taken, by bits; how near to the goal the
    /// nearest of them is; and how many steps were of the environment.
    private final long[] kinds;

    private final int[] distances;
    private final int[] faults;

    /// The criteria by which states are ranked for closeness to a goal.
    ///
    /// @param progress the sum of the depths at which the values that the goal reads first
    ///   appeared
    /// @param open the number of outgoing transitions
    private record Rank(int progress, int distance, int kinds, int faults, int open, int state) {}

    ClosestState(StateGraph graph, ClaimType goal, ActionRelevance relevance) {
        this.graph = graph;
        this.goal = goal;
        this.relevance = relevance;
        kinds = new long[graph.size()];
        distances = new int[graph.size()];
        faults = new int[graph.size()];
    }

    /// The number of the state.
    ///
    /// @throws LivenessLimits.Cut if a limit is reached
    int state() {
        var successors = new SuccessorBuffer(graph);
        return IntStream.range(0, graph.size())
                .mapToObj(number -> rank(number, successors))
                .min(BEST)
                .map(Rank::state)
                .orElseThrow();
    }

    /// States come in the order of their depth, each after the one that it was found from.
    private Rank rank(int number, SuccessorBuffer successors) {
        if (graph.parent(number) < 0) {
            distances[number] = Integer.MAX_VALUE;
        }
        int n = successors.of(number);
        int open = 0;
        for (int s = 0; s < n; s++) {
            int target = successors.target(s);
            open += target < 0 ? 0 : 1;
            if (target > number && graph.parent(target) == number && kinds[target] == 0) {
                follow(number, target, successors.event(s));
            }
        }
        return new Rank(
                progress(successors.state(), graph.depth(number)),
                distances[number],
                Long.bitCount(kinds[number]),
                faults[number],
                open,
                number);
    }

    private void follow(int from, int to, Event event) {
        kinds[to] = kinds[from];
        distances[to] = distances[from];
        faults[to] = faults[from];
        if (event.action() >= 0) {
            kinds[to] |= 1L << event.action();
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
                    hosts(tables, role).map(host -> seen(host, state, depth)).max().orElse(0);
            case Component.AllHosts(var role) ->
                    hosts(tables, role).map(host -> seen(host, state, depth)).sum();
            case Component.SharedVariables _ -> seen(tables.sharedSlot(), state, depth);
            case Component.GhostVariables _ -> seen(tables.ghostSlot(), state, depth);
            case Component.OfState _, Component.TheBounds _, Component.Values _ -> 0;
        };
    }

    private static IntStream hosts(Tables tables, Class<?> role) {
        return IntStream.range(0, tables.hosts())
                .filter(host -> tables.instance().role(host).state() == role);
    }

    private int seen(int slot, int[] state, int depth) {
        return firstSeen.computeIfAbsent((long) slot << Integer.SIZE | state[slot], _ -> depth);
    }
}
