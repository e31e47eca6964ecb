package dev.ironwright.explorer.symbolic;

import static dev.ironwright.explorer.symbolic.NodeTable.EMPTY;
import static dev.ironwright.explorer.symbolic.NodeTable.END;

import com.google.common.primitives.ImmutableIntArray;

import org.jspecify.annotations.Nullable;

import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Stream;

/// Finds a path from an initial state into a set, by following single predecessors backwards.
///
/// Predecessors in earlier layers are preferred, so the path is a shortest one if the layers are
/// those of a breadth-first search. Within a layer, values of smaller depth are preferred.
final class BackwardSearch {
    private static final Comparator<Link> NEAREST =
            Comparator.comparingInt(Link::layer)
                    .thenComparingLong(Link::depth)
                    .thenComparingInt(link -> -link.steps);

    private final TransitionRelation relation;
    private final Diagrams diagrams;
    private final TransitionSets transitions;
    private final IntList layers;
    private final List<BitSet> changedLevels;
    private final Queue<Link> queue = new PriorityQueue<>(NEAREST);
    private final Set<ImmutableIntArray> visited = new HashSet<>();

    /// A state that may be a predecessor of `next`.
    @SuppressWarnings("ArrayRecordComponent")
    private record Link(int[] state, int layer, long depth, int steps, @Nullable Link next) {}

    /// @param layers growing sets of states, starting with the initial states. Each state of a
    ///   layer is reachable from the previous layer without leaving its own.
    BackwardSearch(TransitionRelation relation, TransitionSets transitions, IntList layers) {
        this.relation = relation;
        this.transitions = transitions;
        this.layers = layers;
        diagrams = relation.diagrams;
        changedLevels = relation.changedLevels();
    }

    /// Returns the state vectors of a path.
    ///
    /// @param targets states of the last layer, or successors of them
    List<int[]> pathInto(int targets) {
        add(shallowest(relation, targetsInEarliestLayer(targets)), null);
        while (true) {
            var link = queue.remove();
            var key = ImmutableIntArray.copyOf(link.state);
            if (visited.contains(key)
                    || link.next != null && !leadsTo(link.state, link.next.state)) {
                continue;
            }
            if (link.layer == 0) {
                return Stream.iterate(link, Objects::nonNull, Link::next)
                        .map(each -> relation.levels.decode(each.state))
                        .toList();
            }
            visited.add(key);
            int layer = layers.get(Math.min(link.layer, layers.size() - 1));
            for (var levelSet : changedLevels) {
                addCandidates(link, levelSet, layer, 0, link.state.clone());
            }
        }
    }

    private int targetsInEarliestLayer(int targets) {
        for (int i = 0; i < layers.size(); i++) {
            int inLayer = diagrams.intersection(targets, layers.get(i));
            if (inLayer != EMPTY) {
                return inLayer;
            }
        }
        return targets;
    }

    /// Returns the tuple of a non-empty set whose values have the smallest total depth.
    static int[] shallowest(TransitionRelation relation, int set) {
        var depths = new HashMap<>(Map.of(END, 0L));
        var tuple = new int[relation.levels.size()];
        int node = set;
        for (int level = 0; level < tuple.length; level++) {
            long edge = shallowestEdge(relation, node, level, depths);
            tuple[level] = NodeTable.label(edge);
            node = NodeTable.child(edge);
        }
        return tuple;
    }

    /// Finds the state in a decision diagram whose values were discovered earliest, measured
    /// by the sum of their discovery depths. Returns the edge from `node` towards that state,
    /// and stores the sum in `depths`.
    private static long shallowestEdge(
            TransitionRelation relation, int node, int level, Map<Integer, Long> depths) {
        long bestEdge = 0;
        long minDepth = Long.MAX_VALUE;
        for (long edge : relation.diagrams.edges(node)) {
            int child = NodeTable.child(edge);
            if (!depths.containsKey(child)) {
                var _ = shallowestEdge(relation, child, level + 1, depths);
            }
            long depth =
                    relation.levels.get(level).depth(NodeTable.label(edge))
                            + Objects.requireNonNull(depths.get(child));
            if (depth < minDepth) {
                minDepth = depth;
                bestEdge = edge;
            }
        }
        depths.put(node, minDepth);
        return bestEdge;
    }

    /// Queues the possible predecessors of the state `next`. These are the states in the
    /// decision diagram `node` that differ from `next` only at `changedLevels`, and there only
    /// by a known transition.
    private void addCandidates(Link next, BitSet changedLevels, int node, int level, int[] state) {
        if (node == EMPTY) {
            return;
        }
        if (level == state.length) {
            if (!visited.contains(ImmutableIntArray.copyOf(state))) {
                add(state.clone(), next);
            }
            return;
        }
        int value = next.state[level];
        for (int origin :
                changedLevels.get(level)
                        ? relation.levels.get(level).origins(value)
                        : new int[] {value}) {
            state[level] = origin;
            addCandidates(next, changedLevels, diagrams.follow(node, origin), level + 1, state);
        }
    }

    private void add(int[] state, @Nullable Link next) {
        int layer = next == null ? layers.size() : next.layer;
        while (layer > 0 && diagrams.contains(layers.get(layer - 1), state)) {
            layer--;
        }
        long depth = 0;
        for (int level = 0; level < state.length; level++) {
            depth += relation.levels.get(level).depth(state[level]);
        }
        diagrams.spend(state.length);
        queue.add(new Link(state, layer, depth, next == null ? 0 : next.steps + 1, next));
    }

    private boolean leadsTo(int[] state, int[] next) {
        return diagrams.contains(
                transitions.targets(transitions.from(diagrams.singleton(state))), next);
    }
}
