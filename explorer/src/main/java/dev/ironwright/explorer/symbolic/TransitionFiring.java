package dev.ironwright.explorer.symbolic;

import static dev.ironwright.explorer.symbolic.NodeTable.EMPTY_SET;
import static dev.ironwright.explorer.symbolic.NodeTable.child;
import static dev.ironwright.explorer.symbolic.NodeTable.label;

import dev.ironwright.explorer.ids.PairMap;

import java.util.HashMap;
import java.util.Map;

/// Applies all transitions of a level to the states of one edge. The result is either the
/// transitions themselves or their target states, depending on the [MoveLabeller].
///
/// A transition fires at the first level that it changes. For an action, that is the level of its
/// host: the inputs from above come from the node's context, the child is split by the inputs
/// from below, and the move's effect is then applied to each part. A delivery that removes a
/// packet from a higher level starts there, and descends to the receiver. Both descents are cached
/// by node.
final class TransitionFiring {
    /// The result of a [MoveLabeller] for a move that is omitted.
    static final int NO_LABEL = -1;

    private final TransitionRelation relation;
    private final DecisionDiagrams diagrams;
    private final MoveLabeller moveLabeller;
    private final boolean keepsStuttering;
    private final DecisionDiagrams.OperationCache effectCache;
    private final Map<StepGroup, DecisionDiagrams.OperationCache> deliveryCaches = new HashMap<>();

    /// Converts a move to the label that it has in the result.
    @FunctionalInterface
    interface MoveLabeller {
        int labelOf(DiagramLevel level, int moveLabel);
    }

    /// Receives the edges of the result.
    @FunctionalInterface
    interface EdgeSink {
        void add(int label, int child);
    }

    /// @param keepsStuttering whether the result must include transitions that change nothing
    TransitionFiring(
            TransitionRelation relation, MoveLabeller moveLabeller, boolean keepsStuttering) {
        this.relation = relation;
        this.moveLabeller = moveLabeller;
        this.keepsStuttering = keepsStuttering;
        diagrams = relation.diagrams;
        effectCache = diagrams.newCache();
    }

    /// Discards the cached results, after the labelling has changed.
    void clearCaches() {
        effectCache.clear();
        deliveryCaches.values().forEach(DecisionDiagrams.OperationCache::clear);
    }

    /// Fires the groups whose pivot is the level of an edge.
    void fireAtEdge(int level, int contextId, int valueLabel, int child, EdgeSink sink) {
        for (var group : relation.groupsAt(level)) {
            if (group.actorLevelIndex == level) {
                var upperInputs = relation.contexts.upperInputs(contextId, group);
                if (upperInputs.length > 0 && !group.hasUnusedChannel()) {
                    fireAction(group, upperInputs, valueLabel, child, sink);
                }
                continue;
            }
            for (int packetId : group.inputs.inputIdsOf(level, valueLabel)) {
                int childAfterDelivery = deliverPacket(group, packetId, child, level + 1);
                int label =
                        childAfterDelivery == EMPTY_SET
                                ? NO_LABEL
                                : moveLabeller.labelOf(
                                        relation.levels.get(level),
                                        group.packetRemovalMove(valueLabel, packetId));
                if (label != NO_LABEL) {
                    sink.add(label, childAfterDelivery);
                }
            }
        }
    }

    private void fireAction(
            StepGroup group, int[] upperInputs, int valueLabel, int child, EdgeSink sink) {
        if (group.lastReadLevel == group.actorLevelIndex) {
            diagrams.countWork(upperInputs.length);
            for (int inputId : upperInputs) {
                emitEdges(
                        group, valueLabel, group.movesAndEffects(valueLabel, inputId), child, sink);
            }
            return;
        }
        var inputNodePairs =
                relation.partitioner.partition(group, child, group.actorLevelIndex + 1);
        diagrams.countWork(upperInputs.length * inputNodePairs.length / 2);
        for (int inputId : upperInputs) {
            for (int i = 0; i < inputNodePairs.length; i += 2) {
                var moveEffectPairs =
                        group.movesAndEffects(
                                valueLabel, group.inputs.joinInputs(inputId, inputNodePairs[i]));
                emitEdges(group, valueLabel, moveEffectPairs, inputNodePairs[i + 1], sink);
            }
        }
    }

    private void emitEdges(
            StepGroup group, int valueLabel, int[] moveEffectPairs, int child, EdgeSink sink) {
        for (int i = 0; i < moveEffectPairs.length; i += 2) {
            int label =
                    moveLabeller.labelOf(
                            relation.levels.get(group.actorLevelIndex), moveEffectPairs[i]);
            int newChild =
                    label == NO_LABEL
                            ? EMPTY_SET
                            : applyEffect(moveEffectPairs[i + 1], child, group.actorLevelIndex + 1);
            boolean stutters =
                    label == valueLabel
                            && newChild == child
                            && group.firstChangedLevel == group.actorLevelIndex;
            if (newChild != EMPTY_SET && (keepsStuttering || !stutters)) {
                sink.add(label, newChild);
            }
        }
    }

    /// Applies the receiver's step for a packet to every state in the decision diagram `node`,
    /// and returns the diagram of the resulting states. The caller must remove the packet from
    /// its channel, because the channel is stored above `node` in the diagram.
    private int deliverPacket(StepGroup group, int packetId, int node, int level) {
        var cache = deliveryCaches.computeIfAbsent(group, _ -> diagrams.newCache());
        int cachedResult = cache.get(packetId, node);
        if (cachedResult != PairMap.ABSENT) {
            return cachedResult;
        }
        var nodeBuilder = diagrams.builder();
        int[] upperInputs = {packetId};
        EdgeSink sink = nodeBuilder::addEdge;
        for (long edge : diagrams.edges(node)) {
            if (level == group.actorLevelIndex) {
                fireAction(group, upperInputs, label(edge), child(edge), sink);
            } else {
                nodeBuilder.addEdge(
                        label(edge), deliverPacket(group, packetId, child(edge), level + 1));
            }
        }
        return cache.put(packetId, node, nodeBuilder.build());
    }

    /// Applies a transition's effect to every state of the decision diagram `node`, and
    /// returns the resulting diagram.
    private int applyEffect(int effectId, int node, int level) {
        if (effectId == TransitionEffects.NO_EFFECT || preservesConstantGhost(effectId)) {
            return node;
        }
        int cachedResult = effectCache.get(effectId, node);
        return cachedResult != PairMap.ABSENT
                ? cachedResult
                : effectCache.put(effectId, node, applyEffectUncached(effectId, node, level));
    }

    /// Returns true if a state update only sets the ghost variables to the single value that
    /// they have had so far. Such an update changes nothing, so skipping it saves a cache
    /// lookup for each decision-diagram node.
    private boolean preservesConstantGhost(int effectId) {
        return relation.effects.firstLevel(effectId) == relation.ghostLevel
                && relation.levels.get(relation.ghostLevel).valueCount() == 1
                && relation.effects.applyCached(effectId, 0) == 0;
    }

    private int applyEffectUncached(int effectId, int node, int level) {
        var effects = relation.effects;
        int effectLevel = effects.firstLevel(effectId);
        if (effectLevel == relation.ghostLevel
                && preservesAllValues(effectId, diagrams.suffixes(node, effectLevel - level))) {
            return node;
        }
        var nodeBuilder = diagrams.builder();
        for (long edge : diagrams.edges(node)) {
            if (level < effectLevel) {
                nodeBuilder.addEdge(label(edge), applyEffect(effectId, child(edge), level + 1));
                continue;
            }
            int label =
                    moveLabeller.labelOf(
                            relation.levels.get(level), effects.applyCached(effectId, label(edge)));
            if (label != NO_LABEL) {
                nodeBuilder.addEdge(
                        label, applyEffect(effects.lowerEffect(effectId), child(edge), level + 1));
            }
        }
        return nodeBuilder.build();
    }

    private boolean preservesAllValues(int effectId, int node) {
        for (long edge : diagrams.edges(node)) {
            if (relation.effects.applyCached(effectId, label(edge)) != label(edge)) {
                return false;
            }
        }
        return true;
    }
}
