package dev.ironwright.explorer.symbolic;

import static dev.ironwright.explorer.symbolic.NodeTable.EMPTY_SET;
import static dev.ironwright.explorer.symbolic.NodeTable.child;
import static dev.ironwright.explorer.symbolic.NodeTable.label;

import dev.ironwright.explorer.ids.PairMap;

/// Computes the set of all transitions from a set of states, and converts it back to states.
final class TransitionSets {
    private final TransitionRelation relation;
    private final DecisionDiagrams diagrams;
    private final TransitionFiring firing;
    private final DecisionDiagrams.OperationCache transitionCache;
    private final DecisionDiagrams.OperationCache relabelCache;

    private enum Relabelling {
        SOURCE,
        TARGET,
        SOURCE_OF_STEP,
        WITHOUT_ERROR;

        int relabelMove(DiagramLevel level, int moveLabel) {
            return switch (this) {
                case SOURCE -> level.sourceOf(moveLabel);
                case TARGET ->
                        level.moveKindOf(moveLabel) == DiagramLevel.MoveKind.ERROR
                                ? TransitionFiring.NO_LABEL
                                : level.targetOf(moveLabel);
                case SOURCE_OF_STEP ->
                        level.moveKindOf(moveLabel) == DiagramLevel.MoveKind.STEP
                                ? level.sourceOf(moveLabel)
                                : TransitionFiring.NO_LABEL;
                case WITHOUT_ERROR ->
                        level.moveKindOf(moveLabel) == DiagramLevel.MoveKind.ERROR
                                ? TransitionFiring.NO_LABEL
                                : moveLabel;
            };
        }
    }

    TransitionSets(TransitionRelation relation) {
        this.relation = relation;
        diagrams = relation.diagrams;
        firing = new TransitionFiring(relation, (_, moveLabel) -> moveLabel, true);
        transitionCache = diagrams.newCache();
        relabelCache = diagrams.newCache();
    }

    /// Returns all transitions from the given states, including those that change nothing.
    int transitionsFrom(int stateSet) {
        return transitionsFrom(stateSet, 0, 0);
    }

    private int transitionsFrom(int node, int level, int contextId) {
        if (level == relation.levels.size()) {
            return EMPTY_SET;
        }
        int cachedResult = transitionCache.get(contextId, node);
        if (cachedResult != PairMap.ABSENT) {
            return cachedResult;
        }
        var nodeBuilder = diagrams.builder();
        TransitionFiring.EdgeSink sink = nodeBuilder::addEdge;
        for (long edge : diagrams.edges(node)) {
            int valueLabel = label(edge);
            int childContext = relation.contexts.childContext(contextId, level, valueLabel);
            nodeBuilder.addEdge(valueLabel, transitionsFrom(child(edge), level + 1, childContext));
            firing.fireAtEdge(level, contextId, valueLabel, child(edge), sink);
        }
        return transitionCache.put(contextId, node, nodeBuilder.build());
    }

    int sourceStates(int transitionSet) {
        return relabel(Relabelling.SOURCE, transitionSet, 0);
    }

    int targetStates(int transitionSet) {
        return relabel(Relabelling.TARGET, transitionSet, 0);
    }

    /// Returns the sources of the transitions that are not faults.
    int sourcesOfNonFaults(int transitionSet) {
        return relabel(Relabelling.SOURCE_OF_STEP, transitionSet, 0);
    }

    /// Returns the sources of the transitions in which the model fails.
    int sourcesOfErrors(int transitionSet) {
        return sourceStates(
                diagrams.difference(
                        transitionSet, relabel(Relabelling.WITHOUT_ERROR, transitionSet, 0)));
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
        var nodeBuilder = diagrams.builder();
        for (long edge : diagrams.edges(node)) {
            int label = relabelling.relabelMove(relation.levels.get(level), label(edge));
            if (label != TransitionFiring.NO_LABEL) {
                nodeBuilder.addEdge(label, relabel(relabelling, child(edge), level + 1));
            }
        }
        return relabelCache.put(relabelling.ordinal(), node, nodeBuilder.build());
    }
}
