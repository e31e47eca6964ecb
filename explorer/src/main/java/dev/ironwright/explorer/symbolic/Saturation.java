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
/// [context][Contexts]. A bound on the [depth][Level#depth] of values keeps each run finite.
final class Saturation {
    private final TransitionRelation relation;
    private final Diagrams diagrams;
    private final Constraints constraints;
    private final Runnable safePoint;
    private final Firing firing;
    private final Diagrams.Cache saturationCache;
    private final int passiveLevel;

    /// The nodes that are being saturated, from the root down.
    private final List<Frame> frames = new ArrayList<>();

    private int maxDepth;

    /// Decides whether a value satisfies the constraints on its level.
    @FunctionalInterface
    interface Constraints {
        boolean admit(int level, int value);
    }

    /// The state of the saturation of one node.
    private final class Frame implements Firing.Sink {
        final int node;
        final Diagrams.Builder result = diagrams.builder();

        /// The values whose children have grown since they were last fired.
        private final BitSet pending = new BitSet();

        private int position;

        Frame(int node) {
            this.node = node;
        }

        @Override
        public void add(int value, int child) {
            int existingChild = result.get(value);
            result.add(value, child);
            if (result.get(value) != existingChild) {
                pending.set(value >> 1);
            }
        }

        /// Removes a pending value, or returns -1. Sweeps over the values in order of discovery,
        /// in which most moves lead forward.
        int next() {
            position = pending.nextSetBit(position);
            position = position >= 0 ? position : pending.nextSetBit(0);
            if (position < 0) {
                return -1;
            }
            pending.clear(position);
            return 2 * position++;
        }
    }

    /// @param safePoint runs when [#roots] covers all nodes that this object uses
    Saturation(TransitionRelation relation, Constraints constraints, Runnable safePoint) {
        this.relation = relation;
        this.constraints = constraints;
        this.safePoint = safePoint;
        diagrams = relation.diagrams;
        firing = new Firing(relation, this::admittedTarget, false);
        saturationCache = diagrams.newCache();
        passiveLevel = relation.passiveLevel();
    }

    private int admittedTarget(Level level, int move) {
        int target = level.after(move);
        boolean isAdmitted =
                target == move
                        || level.depth(target) <= maxDepth
                                && level.kind(move) != Level.Kind.ERROR
                                && constraints.admit(level.index(), target);
        return isAdmitted ? target : Firing.OMITTED;
    }

    /// Adds the states that are reachable through values of at most the given depth.
    int close(int states, int depth) {
        maxDepth = depth;
        try {
            return saturate(states, 0, 0);
        } finally {
            frames.clear();
            saturationCache.clear();
            firing.reset();
        }
    }

    private int saturate(int node, int level, int context) {
        if (level >= passiveLevel) {
            return node;
        }
        int cachedResult = saturationCache.get(context, node);
        return cachedResult != PairMap.ABSENT
                ? cachedResult
                : computeSaturated(node, level, context);
    }

    private int computeSaturated(int node, int level, int context) {
        var frame = new Frame(node);
        frames.add(frame);
        safePoint.run();
        for (long edge : diagrams.edges(node)) {
            frame.add(label(edge), child(edge));
        }
        for (int value = frame.next(); value >= 0; value = frame.next()) {
            int childContext =
                    level + 1 < passiveLevel ? relation.contexts.below(context, level, value) : 0;
            int child = saturate(frame.result.get(value), level + 1, childContext);
            frame.result.replace(value, child);

            firing.fire(level, context, value, child, frame);
        }
        frames.removeLast();
        int result = frame.result.build();
        saturationCache.put(context, result, result);
        return saturationCache.put(context, node, result);
    }

    /// Reports the nodes that a run in progress uses.
    void roots(IntConsumer into) {
        for (var frame : frames) {
            into.accept(frame.node);
            frame.result.forEachChild(into);
        }
    }

    /// Runs a collection, and keeps the cached results whose nodes survive it.
    void preserveAcross(Supplier<BitSet> collection) {
        var entries = saturationCache.entries();
        var liveNodes = collection.get();
        entries.forEach((context, node, result) -> {
            if (liveNodes.get(node) && liveNodes.get(result)) {
                saturationCache.put(context, node, result);
            }
        });
    }
}
