package dev.ironwright.invariants.itf;

import static java.util.Comparator.comparingInt;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.search.Stepper;
import dev.ironwright.invariants.report.TraceEvent;
import dev.ironwright.invariants.report.Snapshot;
import dev.ironwright.invariants.report.StateDifference;
import dev.ironwright.invariants.report.TraceTree;
import dev.ironwright.protocols.model.Instance;

import java.util.List;
import java.util.Optional;

/// Checks that a stored trace is an execution of a model.
///
/// The model's states are serialized and compared with the stored ones, so model values never
/// need to be deserialized.
public final class ItfReplay {

    private final Instance instance;
    private final Stepper stepper;

    public ItfReplay(Instance instance) {
        this.instance = instance;
        this.stepper = new Stepper(instance);
    }

    /// The result of replaying a stored trace against a model.
    public sealed interface Answer {

        /// The entire trace is an execution of the model.
        record Accepted(Trace trace) implements Answer {}

        /// The trace's first state is not an initial state of the model.
        ///
        /// @param nearest its differences from the most similar initial state
        record NoSuchStart(List<StateDifference> nearest) implements Answer {}

        /// The model accepts a prefix of the trace, but rejects the next step.
        record Refused(Trace sofar, TraceEvent event, Reason reason) implements Answer {}
    }

    /// The reason why the model rejects a step of a stored trace.
    public sealed interface Reason {

        /// The model reaches the recorded state, but only by a different step.
        record AnotherStep(List<TraceEvent> instead) implements Reason {}

        /// The recorded step is enabled, but leads to a different state.
        ///
        /// @param changes the differences between the model's state and the recorded state
        record AnotherState(TraceEvent nearest, List<StateDifference> changes) implements Reason {}

        /// The recorded action is disabled in the model.
        ///
        /// @param hosts the reason for each host
        record NotEnabled(List<Disabled> hosts) implements Reason {}

        /// The model does not have the recorded action or host.
        record Unknown() implements Reason {}
    }

    /// Follows a trace as far as the model can.
    public Answer follow(TraceTree story) {
        var start = start(story.initial());
        if (start.isEmpty()) {
            return new Answer.NoSuchStart(nearestStart(story.initial()));
        }
        var trace = start.get();
        for (var moment : story.later()) {
            var successors = stepper.successors(trace.last());
            var match = successors.stream().filter(each -> matches(each, moment)).findFirst();
            if (match.isEmpty()) {
                return new Answer.Refused(trace, moment.event(), reason(trace, successors, moment));
            }
            trace = trace.then(match.get());
        }
        return new Answer.Accepted(trace);
    }

    private Optional<Trace> start(Snapshot wanted) {
        return stepper.initial().stream()
                .map(state -> new Trace(state, List.of()))
                .filter(trace -> rendered(trace).equals(wanted))
                .findFirst();
    }

    private List<StateDifference> nearestStart(Snapshot wanted) {
        return stepper.initial().stream()
                .map(state -> StateDifference.between(rendered(new Trace(state, List.of())), wanted))
                .min(comparingInt(List::size))
                .orElse(List.of());
    }

    private boolean matches(Trace.Transition step, TraceTree.Moment wanted) {
        return sameEvent(step, wanted.event()) && rendered(step).equals(wanted.after());
    }

    private boolean sameEvent(Trace.Transition step, TraceEvent wanted) {
        return wanted instanceof TraceEvent.Untold || rendered(step.step()).equals(wanted);
    }

    private Reason reason(Trace sofar, List<Trace.Transition> steps, TraceTree.Moment wanted) {
        var instead =
                steps.stream()
                        .filter(each -> rendered(each).equals(wanted.after()))
                        .map(each -> rendered(each.step()))
                        .toList();
        if (!instead.isEmpty()) {
            return new Reason.AnotherStep(instead);
        }
        return steps.stream()
                .filter(each -> sameAction(rendered(each.step()), wanted.event()))
                .<Reason>map(each -> anotherState(each, wanted))
                .min(comparingInt(ItfReplay::size))
                .orElseGet(() -> notEnabled(sofar, wanted.event()));
    }

    private Reason.AnotherState anotherState(Trace.Transition step, TraceTree.Moment wanted) {
        return new Reason.AnotherState(
                rendered(step.step()), StateDifference.between(rendered(step), wanted.after()));
    }

    private static int size(Reason reason) {
        return reason instanceof Reason.AnotherState(var _, var changes) ? changes.size() : 0;
    }

    /// True when the same host takes the same action with the same parameters.
    private static boolean sameAction(TraceEvent one, TraceEvent other) {
        return switch (one) {
            case TraceEvent.Taken taken ->
                    other instanceof TraceEvent.Taken wanted
                            && taken.host().equals(wanted.host())
                            && taken.action().equals(wanted.action())
                            && taken.parameters().equals(wanted.parameters());
            case TraceEvent.Dropped(var packet, var _) ->
                    other instanceof TraceEvent.Dropped(var wanted, var _) && packet.equals(wanted);
            case TraceEvent.Happened happened -> happened.equals(other);
            case TraceEvent.Untold() -> true;
        };
    }

    private Reason notEnabled(Trace sofar, TraceEvent event) {
        if (!(event instanceof TraceEvent.Taken(var host, var action, var _, var _, var _))) {
            return new Reason.Unknown();
        }
        var disabled =
                stepper.disabled(sofar.last()).stream()
                        .filter(each -> each.action().getClass().getSimpleName().equals(action))
                        .toList();
        var there =
                disabled.stream().filter(each -> host.equals(each.host().map(Object::toString)));
        var ofHost = there.toList();
        if (disabled.isEmpty()) {
            return new Reason.Unknown();
        }
        return new Reason.NotEnabled(ofHost.isEmpty() ? disabled : ofHost);
    }

    private Snapshot rendered(Trace trace) {
        return rendered(trace.last());
    }

    private Snapshot rendered(Trace.Transition transition) {
        return rendered(transition.after());
    }

    private Snapshot rendered(GlobalState state) {
        return ItfFile.reread(Snapshot.of(state, instance.setup().network()));
    }

    private TraceEvent rendered(Step step) {
        return ItfFile.reread(TraceEvent.of(step, instance));
    }
}
