package dev.ironwright.reports;

import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/// A trace whose values are [ValueTree]s, so that it can be stored and displayed without the
/// model's classes.
///
/// @param steps each step with its resulting state
public record TraceTree(StateSnapshot initialState, List<TraceStep> steps) {

    /// One step of a trace and its resulting state.
    ///
    /// @param packetsRead the packets that the step needed from its inbox, if they are known
    public record TraceStep(
            TraceEvent event, StateSnapshot stateAfter, List<ValueTree> packetsRead) {
        public TraceStep(TraceEvent event, StateSnapshot stateAfter) {
            this(event, stateAfter, List.of());
        }
    }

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

    /// Like [#of], with the packets that each step needed from its inbox. Runs model code.
    public static TraceTree withPacketsRead(Trace trace, Instance instance) {
        return withPacketsRead(trace, instance, (_, _) -> true);
    }

    /// Like [#withPacketsRead(Trace, Instance)], for an execution with faults.
    ///
    /// @param isAvailable whether a packet has reached its destination in the state with an index
    public static TraceTree withPacketsRead(
            Trace trace, Instance instance, BiPredicate<Integer, Packet<?>> isAvailable) {
        var tree = of(trace, instance);
        var states = trace.states();
        var steps = new ArrayList<TraceStep>();
        for (var step : tree.steps) {
            int i = steps.size();
            var packets =
                    Inboxes.packetsUsed(
                            instance,
                            states.get(i),
                            trace.transitions().get(i).step(),
                            it -> isAvailable.test(i, it));
            steps.add(
                    new TraceStep(
                            step.event,
                            step.stateAfter,
                            packets.stream().map(ValueTrees::of).toList()));
        }
        return new TraceTree(tree.initialState, steps);
    }

    /// Returns the number under which the state with this index is displayed. States are
    /// numbered from 1, as in `--from` and `--picture`, and a step is shown with the state that
    /// it leads to. Messages call this number a state, never a step.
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

    /// Returns the host names in each group of each partition that a step creates.
    public Stream<List<List<String>>> partitions() {
        return steps.stream()
                .flatMap(it ->
                        it.event instanceof TraceEvent.EnvironmentEvent event
                                ? Stream.ofNullable(event.details().get("groups"))
                                : Stream.empty())
                .map(groups ->
                        elementsOf(groups)
                                .map(it -> elementsOf(it).map(ValueText::format).toList())
                                .toList());
    }

    private static Stream<ValueTree> elementsOf(ValueTree set) {
        return set instanceof ValueTree.ElementSet(var elements)
                ? elements.stream()
                : Stream.empty();
    }
}
