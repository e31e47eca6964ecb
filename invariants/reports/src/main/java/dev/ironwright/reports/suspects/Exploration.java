package dev.ironwright.reports.suspects;

import com.google.common.primitives.Ints;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.At;
import dev.ironwright.reports.suspects.StepLabels.Label;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;

/// Selects the part of a [StateSpace] on which the experiments run.
///
/// It searches outwards from the initial states and from every state of the counterexample. If that
/// does not reach all states, it adds random executions, because they make more progress.
final class Exploration {
    /// The number of states and labels at which the search ends. The walks have the same limit.
    private static final int SIZE = 60_000;

    /// The work at which the search ends early, because states are wide or have many edges. The
    /// walks may add half as much.
    static final long MAX_WORK = 50_000_000;

    /// The number of levels at which the search ends, unless the counterexample is longer. A queue
    /// or a log can grow with each level, which the [Budget] does not see, so a narrow graph would
    /// take quadratic time and memory.
    private static final int MAX_RADIUS = 200;

    /// The ranking for short counterexamples was developed on shorter ones than this, and fails on most
    /// of this length.
    private static final int DEEP_STEPS = 19;

    /// A graph is thin if the counterexample is longer than its radius by this factor. The search
    /// then covers less than half of any other execution of that length.
    private static final int THIN_RATIO = 2;

    /// Beyond about this factor, no ranking has been tested.
    private static final int TOO_THIN_RATIO = 10;

    /// A walk prefers an action or a tick to a fault by this factor.
    private static final int ACTION_WEIGHT = 8;

    private final StateSpace space;
    private final List<Label> traceSteps = new ArrayList<>();
    private final List<Integer> queue = new ArrayList<>();
    private final BitSet visited = new BitSet();
    private final BitSet expanded = new BitSet();
    private final BitSet takenLabels = new BitSet();
    private final SplittableRandom random = new SplittableRandom(1);
    private final boolean isExhausted;
    private int size;

    /// The number of levels that the search has completed.
    private int radius;

    /// @throws Budget.Ended if the trace is no counterexample, or the graph is too thin
    Exploration(StateSpace space, Trace trace, Budget budget) {
        this.space = space;
        for (int state : space.initialStates()) {
            visit(state);
        }
        replay(trace);
        int next = 0;
        int levelEnd = queue.size();
        int maxRadius = Math.max(MAX_RADIUS, trace.length());
        while (next < queue.size()
                && size < SIZE
                && radius < maxRadius
                && budget.spent() < MAX_WORK) {
            if (next == levelEnd) {
                radius++;
                levelEnd = queue.size();
            }
            int state = queue.get(next++);
            for (int edge = 0, end = expand(state).length; edge < end; edge += 2) {
                var _ = take(state, edge);
            }
        }
        isExhausted = next == queue.size();
        if (isThinBy(TOO_THIN_RATIO)) {
            throw new Budget.Ended(Suspects.Basis.TOO_THIN);
        }
        long workLimit = budget.spent() + MAX_WORK / 2;
        for (int walked = 0; !isExhausted && walked < SIZE && budget.spent() < workLimit; ) {
            walked += walk(3 * trace.length() + 20);
        }
    }

    /// Returns the labels of the counterexample's steps.
    List<Label> traceSteps() {
        return traceSteps;
    }

    boolean isComplete() {
        return isExhausted && !space.hasFailed();
    }

    /// Returns true if the counterexample is long, either in itself or for the radius of the graph.
    boolean isDeep() {
        return traceSteps.size() >= DEEP_STEPS || isThinBy(THIN_RATIO);
    }

    private boolean isThinBy(int ratio) {
        return !isExhausted && traceSteps.size() > ratio * radius;
    }

    private void replay(Trace trace) {
        int state = space.find(trace.initial());
        require(Ints.contains(space.initialStates(), state));
        for (var transition : trace.transitions()) {
            require(state != StateSpace.VIOLATION);
            var edges = expand(state);
            boolean isLast = traceSteps.size() == trace.transitions().size() - 1;
            int target = isLast ? StateSpace.VIOLATION : space.find(transition.after());
            int edge = edgeOf(edges, target, transition);
            require(edge >= 0);
            traceSteps.add(space.labels().get(edges[edge + 1]));
            state = take(state, edge);
        }
    }

    private int edgeOf(int[] edges, int target, Trace.Transition transition) {
        for (int edge = 0; edge < edges.length; edge += 2) {
            if (edges[edge] == target
                    && isLabelOf(transition, space.labels().get(edges[edge + 1]))) {
                return edge;
            }
        }
        return -1;
    }

    /// The outcomes of one choice can be equal steps, and can all violate a claim.
    private static boolean isLabelOf(Trace.Transition transition, Label label) {
        var step = label.local();
        if (step == null || !label.step().equals(transition.step())) {
            return label.step().equals(transition.step());
        }
        var next = step.move().next();
        return step.host() == null
                ? transition.after().shared().orElseThrow().equals(next)
                : transition.after().hosts().contains(new At<>(step.host(), next));
    }

    private static void require(boolean isCounterexample) {
        if (!isCounterexample) {
            throw new Budget.Ended(Suspects.Basis.UNAVAILABLE);
        }
    }

    /// Runs a random execution, and returns its steps, weighted by the number of their alternatives.
    private int walk(int maxSteps) {
        int work = 0;
        int state = space.initialStates()[random.nextInt(space.initialStates().length)];
        for (int steps = 0; state >= 0 && steps < maxSteps; steps++) {
            var edges = expand(state);
            work += 1 + edges.length / 8;
            int chosen = -1;
            int weightSum = 0;
            for (int edge = 0; edge < edges.length; edge += 2) {
                if (edges[edge] != state) {
                    int weight = weightOf(space.labels().get(edges[edge + 1]).step());
                    weightSum += weight;
                    chosen = random.nextInt(weightSum) < weight ? edge : chosen;
                }
            }
            state = chosen < 0 ? -1 : take(state, chosen);
        }
        return work;
    }

    private static int weightOf(Step step) {
        return step instanceof Step.Environmental && !(step instanceof Step.Tick)
                ? 1
                : ACTION_WEIGHT;
    }

    private int[] expand(int state) {
        expanded.set(state);
        return space.edgesOf(state);
    }

    private int take(int state, int edge) {
        var edges = space.edgesOf(state);
        int target = edges[edge];
        if (target != state && !takenLabels.get(edges[edge + 1])) {
            takenLabels.set(edges[edge + 1]);
            size++;
        }
        visit(target);
        return target;
    }

    private void visit(int state) {
        if (state >= 0 && !visited.get(state)) {
            visited.set(state);
            queue.add(state);
            size++;
        }
    }

    /// Returns the edges of the expanded states. Only visited states and taken labels have
    /// features, so that the unexplored successors of a walk do not outweigh the walk.
    StepGraph graph(Behaviour behaviour) {
        var edges = new int[space.size()][];
        var stateFeatures = new int[space.size()];
        var noEdges = new int[0];
        for (int state = 0; state < edges.length; state++) {
            edges[state] = expanded.get(state) ? space.edgesOf(state) : noEdges;
            stateFeatures[state] =
                    visited.get(state) ? behaviour.featureOf(space.vectorOf(state)) : -1;
        }
        var labelFeatures = new int[space.labels().size()][];
        for (int id = 0; id < labelFeatures.length; id++) {
            var step = space.labels().get(id).local();
            labelFeatures[id] =
                    step != null && takenLabels.get(id) ? behaviour.featuresOf(step) : noEdges;
        }
        return new StepGraph(
                space.initialStates(), edges, stateFeatures, labelFeatures, behaviour.grains());
    }
}
