package dev.ironwright.explorer.symbolic;

import static dev.ironwright.explorer.symbolic.NodeTable.EMPTY;
import static dev.ironwright.explorer.symbolic.NodeTable.child;
import static dev.ironwright.explorer.symbolic.NodeTable.label;

import dev.ironwright.explorer.ids.PairMap;

/// Computes the set of all transitions from a set of states, and converts it back to states.
final class TransitionSets {
    private final TransitionRelation relation;
    private final Diagrams diagrams;
    private final Firing firing;
    private final Diagrams.Cache transitions;
    private final Diagrams.Cache relabelCache;

    private enum Relabelling {
        SOURCE,
        TARGET,
        SOURCE_OF_STEP,
        WITHOUT_ERROR;

        int of(Level level, int move) {
            return switch (this) {
                case SOURCE -> level.before(move);
                case TARGET ->
                        level.kind(move) == Level.Kind.ERROR ? Firing.OMITTED : level.after(move);
                case SOURCE_OF_STEP ->
                        level.kind(move) == Level.Kind.STEP ? level.before(move) : Firing.OMITTED;
                case WITHOUT_ERROR -> level.kind(move) == Level.Kind.ERROR ? Firing.OMITTED : move;
            };
        }
    }

    TransitionSets(TransitionRelation relation) {
        this.relation = relation;
        diagrams = relation.diagrams;
        firing = new Firing(relation, (_, move) -> move, true);
        transitions = diagrams.newCache();
        relabelCache = diagrams.newCache();
    }

    /// Returns all transitions from the given states, including those that change nothing.
    int from(int states) {
        return from(states, 0, 0);
    }

    private int from(int node, int level, int context) {
        if (level == relation.levels.size()) {
            return EMPTY;
        }
        int cachedResult = transitions.get(context, node);
        if (cachedResult != PairMap.ABSENT) {
            return cachedResult;
        }
        var result = diagrams.builder();
        Firing.Sink sink = result::add;
        for (long edge : diagrams.edges(node)) {
            int value = label(edge);
            int childContext = relation.contexts.below(context, level, value);
            result.add(value, from(child(edge), level + 1, childContext));
            firing.fire(level, context, value, child(edge), sink);
        }
        return transitions.put(context, node, result.build());
    }

    int sources(int set) {
        return relabel(Relabelling.SOURCE, set, 0);
    }

    int targets(int set) {
        return relabel(Relabelling.TARGET, set, 0);
    }

    /// Returns the sources of the transitions that are not faults.
    int sourcesOfSteps(int set) {
        return relabel(Relabelling.SOURCE_OF_STEP, set, 0);
    }

    /// Returns the sources of the transitions in which the model fails.
    int sourcesOfErrors(int set) {
        return sources(diagrams.difference(set, relabel(Relabelling.WITHOUT_ERROR, set, 0)));
    }

    @SuppressWarnings("EnumOrdinal")
    private int relabel(Relabelling relabelling, int node, int level) {
        if (level == relation.levels.size()) {
            return node;
        }
        int cachedResult = relabelCache.get(relabelling.ordinal(), node);
        if (cachedResult != PairMap.ABSENT) {
            return cachedResult;
        }
        var result = diagrams.builder();
        for (long edge : diagrams.edges(node)) {
            int label = relabelling.of(relation.levels.get(level), label(edge));
            if (label != Firing.OMITTED) {
                result.add(label, relabel(relabelling, child(edge), level + 1));
            }
        }
        return relabelCache.put(relabelling.ordinal(), node, result.build());
    }
}
