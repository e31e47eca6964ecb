package dev.ironwright.invariants.itf;

import static java.util.Comparator.comparingInt;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.search.Stepper;
import dev.ironwright.invariants.report.Snapshot;
import dev.ironwright.invariants.report.StateDifference;
import dev.ironwright.invariants.report.TraceEvent;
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
        record Refused(Trace prefix, TraceEvent event, Reason reason) implements Answer {}
    }

    /// The reason why the model rejects a step of a stored trace.
    public sealed interface Reason {

        /// The model reaches the recorded state, but only by a different step.
        record AnotherStep(List<TraceEvent> alternatives) implements Reason {}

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

    /// Replays a stored trace until the model rejects a step.
    public Answer follow(TraceTree storedTrace) {
        var start = matchingInitialState(storedTrace.initial());
        if (start.isEmpty()) {
            return new Answer.NoSuchStart(differencesFromNearestStart(storedTrace.initial()));
        }
        var trace = start.get();
        for (var recordedStep : storedTrace.later()) {
            var successors = stepper.successors(trace.last());
            var match = successors.stream().filter(each -> matches(each, recordedStep)).findFirst();
            if (match.isEmpty()) {
                return new Answer.Refused(
                        trace,
                        recordedStep.event(),
                        rejectionReason(trace, successors, recordedStep));
            }
            trace = trace.then(match.get());
        }
        return new Answer.Accepted(trace);
    }

    private Optional<Trace> matchingInitialState(Snapshot recorded) {
        return stepper.initial().stream()
                .map(state -> new Trace(state, List.of()))
                .filter(trace -> serialized(trace).equals(recorded))
                .findFirst();
    }

    private List<StateDifference> differencesFromNearestStart(Snapshot recorded) {
        return stepper.initial().stream()
                .map(state ->
                        StateDifference.between(serialized(new Trace(state, List.of())), recorded))
                .min(comparingInt(List::size))
                .orElse(List.of());
    }

    private boolean matches(Trace.Transition step, TraceTree.Moment recorded) {
        return sameEvent(step, recorded.event()) && serialized(step).equals(recorded.after());
    }

    private boolean sameEvent(Trace.Transition step, TraceEvent recorded) {
        return recorded instanceof TraceEvent.Untold || serialized(step.step()).equals(recorded);
    }

    private Reason rejectionReason(
            Trace prefix, List<Trace.Transition> steps, TraceTree.Moment recorded) {
        var alternatives =
                steps.stream()
                        .filter(each -> serialized(each).equals(recorded.after()))
                        .map(each -> serialized(each.step()))
                        .toList();
        if (!alternatives.isEmpty()) {
            return new Reason.AnotherStep(alternatives);
        }
        return steps.stream()
                .filter(each -> sameAction(serialized(each.step()), recorded.event()))
                .<Reason>map(each -> stateMismatch(each, recorded))
                .min(comparingInt(ItfReplay::differenceCount))
                .orElseGet(() -> notEnabled(prefix, recorded.event()));
    }

    private Reason.AnotherState stateMismatch(Trace.Transition step, TraceTree.Moment recorded) {
        return new Reason.AnotherState(
                serialized(step.step()),
                StateDifference.between(serialized(step), recorded.after()));
    }

    private static int differenceCount(Reason reason) {
        return reason instanceof Reason.AnotherState(var _, var changes) ? changes.size() : 0;
    }

    /// Returns whether two events have the same host, action and parameters.
    private static boolean sameAction(TraceEvent one, TraceEvent other) {
        return switch (one) {
            case TraceEvent.Taken actionEvent ->
                    other instanceof TraceEvent.Taken recorded
                            && actionEvent.host().equals(recorded.host())
                            && actionEvent.action().equals(recorded.action())
                            && actionEvent.parameters().equals(recorded.parameters());
            case TraceEvent.Dropped(var packet, var _) ->
                    other instanceof TraceEvent.Dropped(var recorded, var _)
                            && packet.equals(recorded);
            case TraceEvent.Happened environmentEvent -> environmentEvent.equals(other);
            case TraceEvent.Untold() -> true;
        };
    }

    private Reason notEnabled(Trace prefix, TraceEvent event) {
        if (!(event instanceof TraceEvent.Taken(var host, var action, var _, var _, var _))) {
            return new Reason.Unknown();
        }
        var disabled =
                stepper.disabled(prefix.last()).stream()
                        .filter(each -> each.action().getClass().getSimpleName().equals(action))
                        .toList();
        var disabledOnHostStream =
                disabled.stream().filter(each -> host.equals(each.host().map(Object::toString)));
        var disabledOnHost = disabledOnHostStream.toList();
        if (disabled.isEmpty()) {
            return new Reason.Unknown();
        }
        return new Reason.NotEnabled(disabledOnHost.isEmpty() ? disabled : disabledOnHost);
    }

    private Snapshot serialized(Trace trace) {
        return serialized(trace.last());
    }

    private Snapshot serialized(Trace.Transition transition) {
        return serialized(transition.after());
    }

    private Snapshot serialized(GlobalState state) {
        return ItfFile.jsonRoundTrip(Snapshot.of(state, instance.setup().network()));
    }

    private TraceEvent serialized(Step step) {
        return ItfFile.jsonRoundTrip(TraceEvent.of(step, instance));
    }
}
