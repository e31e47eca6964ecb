package dev.ironwright.explorer.symbolic;

import static dev.ironwright.explorer.symbolic.NodeTable.child;
import static dev.ironwright.explorer.symbolic.NodeTable.label;

import dev.ironwright.explorer.ids.PairMap;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/// Closes a set of states under the transitions, from the lowest level upwards.
///
/// A node is *saturated* if no transition of its level or below adds a tuple to it in its
/// [context][PathContexts]. A bound on the [depth][DiagramLevel#discoveryDepth] of values keeps
/// each run finite.
final class Saturation {
    private final TransitionRelation relation;
    private final DecisionDiagrams diagrams;
    private final ConstraintFilter constraintFilter;
    private final Runnable gcSafePoint;
    private final TransitionFiring firing;
    private final DecisionDiagrams.OperationCache saturationCache;
    private final int firstPassiveLevel;

    /// The nodes that are being saturated, from the root down.
    private final List<SaturationFrame> frames = new ArrayList<>();

    private int maxDepth;

    /// Decides whether a value satisfies the constraints on its level.
    @FunctionalInterface
    interface ConstraintFilter {
        boolean meetsConstraints(int level, int valueLabel);
    }

    /// The state of the saturation of one node.
    private final class SaturationFrame implements TransitionFiring.EdgeSink {
        final int node;
        final DecisionDiagrams.NodeBuilder nodeBuilder = diagrams.builder();

        /// The values whose children have grown since they were last fired.
        private final BitSet pendingValues = new BitSet();

        private int sweepPosition;

        SaturationFrame(int node) {
            this.node = node;
        }

        @Override
        public void add(int valueLabel, int child) {
            int existingChild = nodeBuilder.childOf(valueLabel);
            nodeBuilder.addEdge(valueLabel, child);
            if (nodeBuilder.childOf(valueLabel) != existingChild) {
                pendingValues.set(valueLabel >> 1);
            }
        }

        /// Removes a pending value, or returns -1. Sweeps over the values in order of discovery,
        /// in which most moves lead forward.
        int pollPendingValue() {
            sweepPosition = pendingValues.nextSetBit(sweepPosition);
            sweepPosition = sweepPosition >= 0 ? sweepPosition : pendingValues.nextSetBit(0);
            if (sweepPosition < 0) {
                return -1;
            }
            pendingValues.clear(sweepPosition);
            return 2 * sweepPosition++;
        }
    }

    /// @param gcSafePoint runs when [#forEachRoot] covers all nodes that this object uses
    Saturation(
            TransitionRelation relation, ConstraintFilter constraintFilter, Runnable gcSafePoint) {
        this.relation = relation;
        this.constraintFilter = constraintFilter;
        this.gcSafePoint = gcSafePoint;
        diagrams = relation.diagrams;
        firing = new TransitionFiring(relation, this::targetIfAdmitted, false);
        saturationCache = diagrams.newCache();
        firstPassiveLevel = relation.firstPassiveLevel();
    }

    private int targetIfAdmitted(DiagramLevel level, int moveLabel) {
        int targetValue = level.targetOf(moveLabel);
        boolean isAdmitted =
                targetValue == moveLabel
                        || level.discoveryDepth(targetValue) <= maxDepth
                                && level.moveKindOf(moveLabel) != DiagramLevel.MoveKind.ERROR
                                && constraintFilter.meetsConstraints(level.index(), targetValue);
        return isAdmitted ? targetValue : TransitionFiring.NO_LABEL;
    }

    /// Adds the states that are reachable through values of at most the given depth.
    int computeClosure(int stateSet, int depthBound) {
        maxDepth = depthBound;
        try {
            return saturate(stateSet, 0, 0);
        } finally {
            frames.clear();
            saturationCache.clear();
            firing.clearCaches();
        }
    }

    private int saturate(int node, int level, int contextId) {
        if (level >= firstPassiveLevel) {
            return node;
        }
        int cachedResult = saturationCache.get(contextId, node);
        return cachedResult != PairMap.ABSENT
                ? cachedResult
                : computeSaturated(node, level, contextId);
    }

    private int computeSaturated(int node, int level, int contextId) {
        var frame = new SaturationFrame(node);
        frames.add(frame);
        gcSafePoint.run();
        for (long edge : diagrams.edges(node)) {
            frame.add(label(edge), child(edge));
        }
        for (int valueLabel = frame.pollPendingValue();
                valueLabel >= 0;
                valueLabel = frame.pollPendingValue()) {
            int childContext =
                    level + 1 < firstPassiveLevel
                            ? relation.contexts.childContext(contextId, level, valueLabel)
                            : 0;
            int child = saturate(frame.nodeBuilder.childOf(valueLabel), level + 1, childContext);
            frame.nodeBuilder.replaceChild(valueLabel, child);

            firing.fireAtEdge(level, contextId, valueLabel, child, frame);
        }
        frames.removeLast();
        int saturatedNode = frame.nodeBuilder.build();
        saturationCache.put(contextId, saturatedNode, saturatedNode);
        return saturationCache.put(contextId, node, saturatedNode);
    }

    /// Reports the nodes that a run in progress uses.
    void forEachRoot(IntConsumer rootConsumer) {
        for (var frame : frames) {
            rootConsumer.accept(frame.node);
            frame.nodeBuilder.forEachChild(rootConsumer);
        }
    }

    /// Runs a collection, and keeps the cached results whose nodes survive it.
    void keepCacheAcrossGc(Supplier<BitSet> garbageCollection) {
        var cacheEntries = saturationCache.entries();
        var liveNodes = garbageCollection.get();
        cacheEntries.forEach((contextId, node, saturatedNode) -> {
            if (liveNodes.get(node) && liveNodes.get(saturatedNode)) {
                saturationCache.put(contextId, node, saturatedNode);
            }
        });
    }
}
