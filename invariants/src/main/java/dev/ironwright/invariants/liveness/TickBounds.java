package dev.ironwright.invariants.liveness;

import dev.ironwright.protocols.HostId;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// Computes the maximum number of clock ticks that a behaviour can spend in one link of a
/// liveness proof chain.
final class TickBounds {

    private static final int OUTSIDE = -1;
    private static final int UNSEEN = -2;

    private final StateGraph graph;
    private final SuccessorBuffer successors;
    private final int[] ranks;
    private final int[] ticks;

    /// @param ranks the rank of each state in the chain
    /// @param clock the host whose ticks are counted
    TickBounds(StateGraph graph, SuccessorBuffer successors, int[] ranks, HostId clock) {
        this.graph = graph;
        this.successors = successors;
        this.ranks = ranks;
        ticks = IntStream.range(0, ranks.length).map(state -> tick(state, clock)).toArray();
    }

    /// The number of ticks spent in a link of a proof chain, with a path that demonstrates it.
    ///
    /// @param path the states from an initial state to the source of the step `last`
    record Span(int ticks, List<Integer> path, NumberedStep last) {}

    private int tick(int state, HostId clock) {
        var tables = graph.tables();
        return tables.hasEnvironment()
                ? tables.environment(graph.state(state)[tables.environmentSlot()])
                        .clock(clock)
                        .tick()
                : 0;
    }

    /// Returns the longest stay in a link, if any state satisfies it. Entry states are
    /// processed in clock order, so each state is first reached by the longest stay that ends
    /// in it.
    Optional<Span> longest(int link) {
        var parents = new int[ranks.length];
        var entryTicks = new int[ranks.length];
        Arrays.fill(parents, UNSEEN);
        var longestStay = Optional.<Span>empty();
        for (int entry : entryStates(link)) {
            var queue = new ArrayList<Integer>();
            if (parents[entry] == UNSEEN) {
                parents[entry] = OUTSIDE;
                entryTicks[entry] = ticks[entry];
                queue.add(entry);
            }
            for (int cursor = 0; cursor < queue.size(); cursor++) {
                longestStay =
                        longerStay(longestStay, expand(queue, cursor, link, parents, entryTicks));
            }
        }
        return longestStay;
    }

    /// Expands one state in a breadth-first search of one stage (link) of a liveness proof,
    /// and enqueues the successors in that stage. Returns the most clock ticks that elapse
    /// from entering the stage to the end of a step from this state.
    private Optional<Span> expand(
            List<Integer> queue, int cursor, int link, int[] parents, int[] entryTicks) {
        int state = queue.get(cursor);
        var longestStay = Optional.<Span>empty();
        int successorCount = successors.of(state);
        for (int s = 0; s < successorCount; s++) {
            int target = successors.target(s);
            if (target < 0) {
                continue;
            }
            int span = ticks[target] - entryTicks[state];
            if (longestStay.isEmpty() || span > longestStay.get().ticks) {
                var last = new NumberedStep(state, successors.event(s), target);
                longestStay = Optional.of(new Span(span, path(state, parents), last));
            }
            if (ranks[target] == link && parents[target] == UNSEEN) {
                parents[target] = state;
                entryTicks[target] = entryTicks[state];
                queue.add(target);
            }
        }
        return longestStay;
    }

    private static Optional<Span> longerStay(Optional<Span> one, Optional<Span> other) {
        boolean otherIsLonger =
                other.isPresent() && (one.isEmpty() || one.get().ticks < other.get().ticks);
        return otherIsLonger ? other : one;
    }

    private List<Integer> path(int state, int[] parents) {
        var path = new ArrayList<Integer>();
        int cursor = state;
        for (; parents[cursor] >= 0; cursor = parents[cursor]) {
            path.addFirst(cursor);
        }
        path.addAll(0, graph.pathTo(cursor));
        return path;
    }

    /// Returns the states at which a behaviour enters the given stage (link) of a liveness
    /// proof, sorted by clock value.
    private int[] entryStates(int link) {
        return IntStream.range(0, ranks.length)
                .flatMap(state -> entriesFrom(state, link))
                .boxed()
                .distinct()
                .sorted(Comparator.comparingInt(state -> ticks[state]))
                .mapToInt(Integer::intValue)
                .toArray();
    }

    private IntStream entriesFrom(int state, int link) {
        if (ranks[state] == link) {
            return graph.parent(state) < 0 ? IntStream.of(state) : IntStream.empty();
        }
        int successorCount = successors.of(state);
        var targets = IntStream.range(0, successorCount).map(successors::target).toArray();
        return IntStream.of(targets).filter(target -> target >= 0 && ranks[target] == link);
    }
}
