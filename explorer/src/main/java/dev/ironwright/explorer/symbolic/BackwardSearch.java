package dev.ironwright.explorer.symbolic;

import static dev.ironwright.explorer.symbolic.NodeTable.EMPTY_SET;
import static dev.ironwright.explorer.symbolic.NodeTable.TERMINAL_NODE;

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
    private static final Comparator<PathNode> NEAREST_FIRST =
            Comparator.comparingInt(PathNode::layerIndex)
                    .thenComparingLong(PathNode::totalDepth)
                    .thenComparingInt(pathNode -> -pathNode.stepsToTarget);

    private final TransitionRelation relation;
    private final DecisionDiagrams diagrams;
    private final TransitionSets transitions;
    private final IntList stateLayers;
    private final List<BitSet> changedLevels;
    private final Queue<PathNode> candidateQueue = new PriorityQueue<>(NEAREST_FIRST);
    private final Set<ImmutableIntArray> visitedStates = new HashSet<>();

    /// A state that may be a predecessor of `successor`.
    @SuppressWarnings("ArrayRecordComponent")
    private record PathNode(
            int[] state,
            int layerIndex,
            long totalDepth,
            int stepsToTarget,
            @Nullable PathNode successor) {}

    /// @param stateLayers growing sets of states, starting with the initial states. Each state of a
    ///   layer is reachable from the previous layer without leaving its own.
    BackwardSearch(TransitionRelation relation, TransitionSets transitions, IntList stateLayers) {
        this.relation = relation;
        this.transitions = transitions;
        this.stateLayers = stateLayers;
        diagrams = relation.diagrams;
        changedLevels = relation.changedLevelSets();
    }

    /// Returns the state vectors of a path.
    ///
    /// @param targetStates states of the last layer, or successors of them
    List<int[]> pathInto(int targetStates) {
        enqueueCandidate(shallowestState(relation, targetsInEarliestLayer(targetStates)), null);
        while (true) {
            var pathNode = candidateQueue.remove();
            var stateKey = ImmutableIntArray.copyOf(pathNode.state);
            if (visitedStates.contains(stateKey)
                    || pathNode.successor != null
                            && !hasTransition(pathNode.state, pathNode.successor.state)) {
                continue;
            }
            if (pathNode.layerIndex == 0) {
                return Stream.iterate(pathNode, Objects::nonNull, PathNode::successor)
                        .map(nodeOnPath -> relation.levels.decode(nodeOnPath.state))
                        .toList();
            }
            visitedStates.add(stateKey);
            int layerStates =
                    stateLayers.get(Math.min(pathNode.layerIndex, stateLayers.size() - 1));
            for (var levelSet : changedLevels) {
                enqueuePredecessors(pathNode, levelSet, layerStates, 0, pathNode.state.clone());
            }
        }
    }

    private int targetsInEarliestLayer(int targetStates) {
        for (int i = 0; i < stateLayers.size(); i++) {
            int targetsInLayer = diagrams.intersection(targetStates, stateLayers.get(i));
            if (targetsInLayer != EMPTY_SET) {
                return targetsInLayer;
            }
        }
        return targetStates;
    }

    /// Returns the tuple of a non-empty set whose values have the smallest total depth.
    static int[] shallowestState(TransitionRelation relation, int stateSet) {
        var minDepthByNode = new HashMap<>(Map.of(TERMINAL_NODE, 0L));
        var stateVector = new int[relation.levels.size()];
        int node = stateSet;
        for (int level = 0; level < stateVector.length; level++) {
            long edge = shallowestEdge(relation, node, level, minDepthByNode);
            stateVector[level] = NodeTable.label(edge);
            node = NodeTable.child(edge);
        }
        return stateVector;
    }

    /// Returns the edge of a decision-diagram node that leads to the state with the lowest
    /// cost, and stores that cost in `minDepthByNode`. A state's cost is the sum of the search
    /// depths at which each of its values was first seen.
    private static long shallowestEdge(
            TransitionRelation relation, int node, int level, Map<Integer, Long> minDepthByNode) {
        long bestEdge = 0;
        long minDepth = Long.MAX_VALUE;
        for (long edge : relation.diagrams.edges(node)) {
            int child = NodeTable.child(edge);
            if (!minDepthByNode.containsKey(child)) {
                var _ = shallowestEdge(relation, child, level + 1, minDepthByNode);
            }
            long totalDepth =
                    relation.levels.get(level).discoveryDepth(NodeTable.label(edge))
                            + Objects.requireNonNull(minDepthByNode.get(child));
            if (totalDepth < minDepth) {
                minDepth = totalDepth;
                bestEdge = edge;
            }
        }
        minDepthByNode.put(node, minDepth);
        return bestEdge;
    }

    /// Queues each state in the decision diagram `node` that may be a predecessor of
    /// `successor`. At each diagram level in `changedLevels`, a known transition must lead
    /// from the state's value to the successor's value. At all other levels, the two values
    /// must be equal.
    private void enqueuePredecessors(
            PathNode successor, BitSet changedLevels, int node, int level, int[] state) {
        if (node == EMPTY_SET) {
            return;
        }
        if (level == state.length) {
            if (!visitedStates.contains(ImmutableIntArray.copyOf(state))) {
                enqueueCandidate(state.clone(), successor);
            }
            return;
        }
        int successorValue = successor.state[level];
        for (int sourceValue :
                changedLevels.get(level)
                        ? relation.levels.get(level).predecessorValues(successorValue)
                        : new int[] {successorValue}) {
            state[level] = sourceValue;
            enqueuePredecessors(
                    successor,
                    changedLevels,
                    diagrams.followEdge(node, sourceValue),
                    level + 1,
                    state);
        }
    }

    private void enqueueCandidate(int[] state, @Nullable PathNode successor) {
        int layerIndex = successor == null ? stateLayers.size() : successor.layerIndex;
        while (layerIndex > 0 && diagrams.contains(stateLayers.get(layerIndex - 1), state)) {
            layerIndex--;
        }
        long totalDepth = 0;
        for (int level = 0; level < state.length; level++) {
            totalDepth += relation.levels.get(level).discoveryDepth(state[level]);
        }
        diagrams.countWork(state.length);
        candidateQueue.add(
                new PathNode(
                        state,
                        layerIndex,
                        totalDepth,
                        successor == null ? 0 : successor.stepsToTarget + 1,
                        successor));
    }

    private boolean hasTransition(int[] state, int[] successor) {
        return diagrams.contains(
                transitions.targetStates(transitions.transitionsFrom(diagrams.singleton(state))),
                successor);
    }
}
