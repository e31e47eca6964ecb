package dev.ironwright.reports.itf;

import static java.util.Comparator.comparingInt;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.explorer.tables.InitialChoices;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.StateDifference;
import dev.ironwright.reports.StateSnapshot;
import dev.ironwright.reports.TraceEvent;
import dev.ironwright.reports.TraceTree;

import java.util.List;
import java.util.Optional;

/// Checks that a stored trace is an execution of a model.
///
/// The model's states are serialized and compared with the stored ones, so model values never
/// need to be deserialized.
public final class ItfReplay {

    private final Instance instance;
    private final SuccessorGenerator stepper;

    public ItfReplay(Instance instance) {
        this(instance, new SuccessorGenerator(instance));
    }

    private ItfReplay(Instance instance, SuccessorGenerator stepper) {
        this.instance = instance;
        this.stepper = stepper;
    }

    /// The result of replaying a stored trace against a model.
    public sealed interface ReplayResult {

        /// The entire trace is an execution of the model.
        record Accepted(Trace trace) implements ReplayResult {}

        /// The trace's first state is not an initial state of the model.
        ///
        /// @param differencesFromNearest its differences from the most similar initial state
        record NoMatchingInitialState(List<StateDifference> differencesFromNearest)
                implements ReplayResult {}

        /// The model accepts a prefix of the trace, but rejects the next step.
        record Rejected(Trace acceptedPrefix, TraceEvent event, RejectionReason reason)
                implements ReplayResult {}
    }

    /// The reason why the model rejects a step of a stored trace.
    public sealed interface RejectionReason {

        /// The model reaches the recorded state, but only by a different step.
        record StepMismatch(List<TraceEvent> alternativeEvents) implements RejectionReason {}

        /// The recorded step is enabled, but leads to a different state.
        ///
        /// @param differences the differences between the model's state and the recorded state
        record StateMismatch(TraceEvent nearestEvent, List<StateDifference> differences)
                implements RejectionReason {}

        /// The recorded action is disabled in the model.
        ///
        /// @param disabledReasons the reason for each host
        record NotEnabled(List<Disabled> disabledReasons) implements RejectionReason {}

        /// The model does not have the recorded action or host.
        record UnknownActionOrHost() implements RejectionReason {}
    }

    /// Replays a stored trace until the model rejects a step.
    public ReplayResult replay(TraceTree storedTrace) {
        boolean hasAllEvents =
                storedTrace.steps().stream()
                        .noneMatch(it -> it.event() instanceof TraceEvent.UnrecordedStep);
        return SuccessorGenerator.withPartitions(instance, storedTrace.partitions())
                .filter(_ -> hasAllEvents)
                .map(it -> new ItfReplay(instance, it))
                .orElse(this)
                .replaySteps(storedTrace);
    }

    private ReplayResult replaySteps(TraceTree storedTrace) {
        var initialTrace = matchingInitialState(storedTrace.initialState());
        if (initialTrace.isEmpty()) {
            return new ReplayResult.NoMatchingInitialState(
                    differencesFromNearestStart(storedTrace.initialState()));
        }
        var trace = initialTrace.get();
        for (var recordedStep : storedTrace.steps()) {
            var successors = stepper.successors(trace.last());
            var matchingStep =
                    successors.stream()
                            .filter(transition -> matchesRecordedStep(transition, recordedStep))
                            .findFirst();
            if (matchingStep.isEmpty()) {
                return new ReplayResult.Rejected(
                        trace,
                        recordedStep.event(),
                        rejectionReason(trace, successors, recordedStep));
            }
            trace = trace.then(matchingStep.get());
        }
        return new ReplayResult.Accepted(trace);
    }

    /// Returns whether a state of the model equals a stored one.
    public boolean isRecordedState(GlobalState state, StateSnapshot recordedState) {
        return serialized(state).equals(recordedState);
    }

    /// Returns whether a step delivers the recorded packet, or is the recorded action or fault.
    /// Its outcome matters only if the trace does not record the event.
    public boolean hasRecordedInput(Trace.Transition step, TraceTree.TraceStep recordedStep) {
        var event = serialized(step.step());
        return switch (recordedStep.event()) {
            case TraceEvent.UnrecordedStep() -> matchesRecordedStep(step, recordedStep);
            case TraceEvent.ActionStep(var _, var _, var _, var recordedPacket, var _) ->
                    event instanceof TraceEvent.ActionStep(var _, var _, var _, var packet, var _)
                            && packet.equals(recordedPacket)
                            && (packet.isPresent() || isSameAction(event, recordedStep.event()));
            default -> event.equals(recordedStep.event());
        };
    }

    private Optional<Trace> matchingInitialState(StateSnapshot recordedState) {
        return stepper.initialCandidates(part -> recordedState.hasPart(serialized(part)))
                .map(state -> new Trace(state, List.of()))
                .filter(trace -> serialized(trace).equals(recordedState))
                .findFirst();
    }

    private List<StateDifference> differencesFromNearestStart(StateSnapshot recordedState) {
        return stepper.initialCandidates(_ -> true)
                .limit(InitialChoices.MAX_LISTED)
                .map(state ->
                        StateDifference.between(
                                serialized(new Trace(state, List.of())), recordedState))
                .min(comparingInt(List::size))
                .orElse(List.of());
    }

    private boolean matchesRecordedStep(Trace.Transition step, TraceTree.TraceStep recordedStep) {
        return isSameEvent(step, recordedStep.event())
                && serialized(step).equals(recordedStep.stateAfter());
    }

    private boolean isSameEvent(Trace.Transition step, TraceEvent recordedEvent) {
        return recordedEvent instanceof TraceEvent.UnrecordedStep
                || serialized(step.step()).equals(recordedEvent);
    }

    private RejectionReason rejectionReason(
            Trace acceptedPrefix,
            List<Trace.Transition> successors,
            TraceTree.TraceStep recordedStep) {
        var alternativeEvents =
                successors.stream()
                        .filter(transition ->
                                serialized(transition).equals(recordedStep.stateAfter()))
                        .map(transition -> serialized(transition.step()))
                        .toList();
        if (!alternativeEvents.isEmpty()) {
            return new RejectionReason.StepMismatch(alternativeEvents);
        }
        return successors.stream()
                .filter(transition ->
                        isSameAction(serialized(transition.step()), recordedStep.event()))
                .<RejectionReason>map(transition -> stateMismatch(transition, recordedStep))
                .min(comparingInt(ItfReplay::differenceCount))
                .orElseGet(() -> explainDisabledAction(acceptedPrefix, recordedStep.event()));
    }

    private RejectionReason.StateMismatch stateMismatch(
            Trace.Transition step, TraceTree.TraceStep recordedStep) {
        return new RejectionReason.StateMismatch(
                serialized(step.step()),
                StateDifference.between(serialized(step), recordedStep.stateAfter()));
    }

    private static int differenceCount(RejectionReason reason) {
        return reason instanceof RejectionReason.StateMismatch(var _, var differences)
                ? differences.size()
                : 0;
    }

    /// Returns whether two events have the same host, action and parameters.
    private static boolean isSameAction(TraceEvent modelEvent, TraceEvent recordedEvent) {
        return switch (modelEvent) {
            case TraceEvent.ActionStep actionEvent ->
                    recordedEvent instanceof TraceEvent.ActionStep recordedValue
                            && actionEvent.hostName().equals(recordedValue.hostName())
                            && actionEvent.actionName().equals(recordedValue.actionName())
                            && actionEvent.parameters().equals(recordedValue.parameters());
            case TraceEvent.PacketDrop(var packet, var _) ->
                    recordedEvent instanceof TraceEvent.PacketDrop(var recordedValue, var _)
                            && packet.equals(recordedValue);
            case TraceEvent.EnvironmentEvent environmentEvent ->
                    environmentEvent.equals(recordedEvent);
            case TraceEvent.UnrecordedStep() -> true;
        };
    }

    private RejectionReason explainDisabledAction(Trace acceptedPrefix, TraceEvent event) {
        if (!(event
                instanceof TraceEvent.ActionStep(var host, var actionName, var _, var _, var _))) {
            return new RejectionReason.UnknownActionOrHost();
        }
        var disabledActions =
                stepper.disabledActions(acceptedPrefix.last()).stream()
                        .filter(disabledAction ->
                                disabledAction
                                        .action()
                                        .getClass()
                                        .getSimpleName()
                                        .equals(actionName))
                        .toList();
        var disabledOnHostStream =
                disabledActions.stream()
                        .filter(disabledAction ->
                                host.equals(disabledAction.host().map(Object::toString)));
        var disabledOnHost = disabledOnHostStream.toList();
        if (disabledActions.isEmpty()) {
            return new RejectionReason.UnknownActionOrHost();
        }
        return new RejectionReason.NotEnabled(
                disabledOnHost.isEmpty() ? disabledActions : disabledOnHost);
    }

    private StateSnapshot serialized(Trace trace) {
        return serialized(trace.last());
    }

    private StateSnapshot serialized(Trace.Transition transition) {
        return serialized(transition.after());
    }

    private StateSnapshot serialized(GlobalState state) {
        return ItfFile.jsonRoundTrip(StateSnapshot.of(state, instance.setup().network()));
    }

    private TraceEvent serialized(Step step) {
        return ItfFile.jsonRoundTrip(TraceEvent.of(step, instance));
    }
}
