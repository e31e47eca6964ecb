package dev.ironwright.invariants.report;

import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.List;

/// A trace whose values are [Tree]s, so that it can be stored and displayed without the model's
/// classes.
///
/// @param later each step with its resulting state
public record TraceTree(Snapshot initial, List<Moment> later) {

    /// One step of a trace and its resulting state.
    public record Moment(TraceEvent event, Snapshot after) {}

    public TraceTree {
        later = List.copyOf(later);
    }

    public static TraceTree of(Trace trace, Instance instance) {
        var network = instance.setup().network();
        var later = new ArrayList<Moment>();
        for (var transition : trace.transitions()) {
            later.add(
                    new Moment(
                            TraceEvent.of(transition.step(), instance),
                            Snapshot.of(transition.after(), network)));
        }
        return new TraceTree(Snapshot.of(trace.initial(), network), later);
    }

    /// Returns the number under which the state with this index is displayed. States are
    /// numbered from 1, as in `--from` and `--picture`, and a step has the number of the state
    /// it leads to.
    public static int number(int index) {
        return index + 1;
    }

    /// The number of states.
    public int length() {
        return later.size() + 1;
    }

    /// Returns the state before the step with this zero-based index.
    public Snapshot before(int index) {
        return index == 0 ? initial : later.get(index - 1).after();
    }

    public Snapshot last() {
        return before(later.size());
    }
}
