package dev.ironwright.invariants.report;

import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.List;

/// A trace whose values are [ValueTree]s, so that it can be stored and displayed without the
/// model's classes.
///
/// @param steps each step with its resulting state
public record TraceTree(StateSnapshot initialState, List<TraceStep> steps) {

    /// One step of a trace and its resulting state.
    public record TraceStep(TraceEvent event, StateSnapshot stateAfter) {}

    public TraceTree {
        steps = List.copyOf(steps);
    }

    public static TraceTree of(Trace trace, Instance instance) {
        var network = instance.setup().network();
        var steps = new ArrayList<TraceStep>();
        for (var transition : trace.transitions()) {
            steps.add(
                    new TraceStep(
                            TraceEvent.of(transition.step(), instance),
                            StateSnapshot.of(transition.after(), network)));
        }
        return new TraceTree(StateSnapshot.of(trace.initial(), network), steps);
    }

    /// Returns the number under which the state with this index is displayed. States are
    /// numbered from 1, as in `--from` and `--picture`, and a step has the number of the state
    /// it leads to.
    public static int displayNumber(int stateIndex) {
        return stateIndex + 1;
    }

    /// The number of states.
    public int stateCount() {
        return steps.size() + 1;
    }

    /// Returns the state before the step with this zero-based index.
    public StateSnapshot stateBeforeStep(int stepIndex) {
        return stepIndex == 0 ? initialState : steps.get(stepIndex - 1).stateAfter();
    }

    public StateSnapshot lastState() {
        return stateBeforeStep(steps.size());
    }
}
