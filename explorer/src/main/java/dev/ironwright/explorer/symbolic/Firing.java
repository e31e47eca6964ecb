package dev.ironwright.explorer.symbolic;

import static dev.ironwright.explorer.symbolic.NodeTable.EMPTY;
import static dev.ironwright.explorer.symbolic.NodeTable.child;
import static dev.ironwright.explorer.symbolic.NodeTable.label;

import dev.ironwright.explorer.ids.PairMap;

import java.util.HashMap;
import java.util.Map;

/// Applies all transitions of a level to the states of one edge. The result is either the
/// transitions themselves or their target states, depending on the [Labelling].
final class Firing {
    /// The result of a [Labelling] for a move that is omitted.
    static final int OMITTED = -1;

    private final TransitionRelation relation;
    private final Diagrams diagrams;
    private final Labelling labelling;
    private final boolean keepsStuttering;
    private final Diagrams.Cache effectCache;
    private final Map<StepGroup, Diagrams.Cache> deliveryCaches = new HashMap<>();

    /// Converts a move to the label that it has in the result.
    @FunctionalInterface
    interface Labelling {
        int of(Level level, int move);
    }

    /// Receives the edges of the result.
    @FunctionalInterface
    interface Sink {
        void add(int label, int child);
    }

    /// @param keepsStuttering whether the result must include transitions that change nothing
    Firing(TransitionRelation relation, Labelling labelling, boolean keepsStuttering) {
        this.relation = relation;
        this.labelling = labelling;
        this.keepsStuttering = keepsStuttering;
        diagrams = relation.diagrams;
        effectCache = diagrams.newCache();
    }

    /// Discards the cached results, after the labelling has changed.
    void reset() {
        effectCache.clear();
        deliveryCaches.values().forEach(Diagrams.Cache::clear);
    }

    /// Fires the groups whose pivot is the level of an edge.
    void fire(int level, int context, int value, int child, Sink sink) {
        for (var group : relation.groupsAt(level)) {
            if (group.actor == level) {
                var upperInputs = relation.contexts.inputs(context, group);
                if (upperInputs.length > 0 && !group.isIdle()) {
                    fireAction(group, upperInputs, value, child, sink);
                }
                continue;
            }
            for (int packet : group.inputs.of(level, value)) {
                int received = deliver(group, packet, child, level + 1);
                int label =
                        received == EMPTY
                                ? OMITTED
                                : labelling.of(
                                        relation.levels.get(level), group.taking(value, packet));
                if (label != OMITTED) {
                    sink.add(label, received);
                }
            }
        }
    }

    private void fireAction(StepGroup group, int[] upperInputs, int value, int child, Sink sink) {
        if (group.last == group.actor) {
            diagrams.spend(upperInputs.length);
            for (int input : upperInputs) {
                emit(group, value, group.moves(value, input), child, sink);
            }
            return;
        }
        var parts = relation.splitter.split(group, child, group.actor + 1);
        diagrams.spend(upperInputs.length * parts.length / 2);
        for (int input : upperInputs) {
            for (int i = 0; i < parts.length; i += 2) {
                var moves = group.moves(value, group.inputs.join(input, parts[i]));
                emit(group, value, moves, parts[i + 1], sink);
            }
        }
    }

    private void emit(StepGroup group, int value, int[] moves, int child, Sink sink) {
        for (int i = 0; i < moves.length; i += 2) {
            int label = labelling.of(relation.levels.get(group.actor), moves[i]);
            int newChild = label == OMITTED ? EMPTY : apply(moves[i + 1], child, group.actor + 1);
            boolean stutters = label == value && newChild == child && group.pivot == group.actor;
            if (newChild != EMPTY && (keepsStuttering || !stutters)) {
                sink.add(label, newChild);
            }
        }
    }

    /// Delivers a packet in every state of the decision diagram `node`, and returns the
    /// resulting diagram. The caller removes the packet from its channel, which is stored at a
    /// higher level of the diagram.
    private int deliver(StepGroup group, int packet, int node, int level) {
        var cache = deliveryCaches.computeIfAbsent(group, _ -> diagrams.newCache());
        int cachedResult = cache.get(packet, node);
        if (cachedResult != PairMap.ABSENT) {
            return cachedResult;
        }
        var result = diagrams.builder();
        int[] upperInputs = {packet};
        Sink sink = result::add;
        for (long edge : diagrams.edges(node)) {
            if (level == group.actor) {
                fireAction(group, upperInputs, label(edge), child(edge), sink);
            } else {
                result.add(label(edge), deliver(group, packet, child(edge), level + 1));
            }
        }
        return cache.put(packet, node, result.build());
    }

    /// Applies a transition's effect to every state of the decision diagram `node`, and
    /// returns the resulting diagram.
    private int apply(int effect, int node, int level) {
        if (effect == Effects.NONE || preservesConstantGhost(effect)) {
            return node;
        }
        int cachedResult = effectCache.get(effect, node);
        return cachedResult != PairMap.ABSENT
                ? cachedResult
                : effectCache.put(effect, node, computeApplied(effect, node, level));
    }

    /// Returns true if the effect changes nothing: it writes only the ghost variables, they
    /// have had just one value so far, and it keeps that value. Testing this avoids a cache
    /// lookup for each diagram node.
    private boolean preservesConstantGhost(int effect) {
        return relation.effects.level(effect) == relation.ghostLevel
                && relation.levels.get(relation.ghostLevel).size() == 1
                && relation.effects.move(effect, 0) == 0;
    }

    private int computeApplied(int effect, int node, int level) {
        var effects = relation.effects;
        int target = effects.level(effect);
        if (target == relation.ghostLevel
                && preservesAllValues(effect, diagrams.below(node, target - level))) {
            return node;
        }
        var result = diagrams.builder();
        for (long edge : diagrams.edges(node)) {
            if (level < target) {
                result.add(label(edge), apply(effect, child(edge), level + 1));
                continue;
            }
            int label = labelling.of(relation.levels.get(level), effects.move(effect, label(edge)));
            if (label != OMITTED) {
                result.add(label, apply(effects.rest(effect), child(edge), level + 1));
            }
        }
        return result.build();
    }

    private boolean preservesAllValues(int effect, int node) {
        for (long edge : diagrams.edges(node)) {
            if (relation.effects.move(effect, label(edge)) != label(edge)) {
                return false;
            }
        }
        return true;
    }
}
