package dev.ironwright.invariants.scenario;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.scenario.ValuePattern.FieldPattern;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Labels;
import dev.ironwright.protocols.model.Records;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/// Writes a transition as a short, unambiguous scenario step.
///
/// The host, the action, its parameters, and the sender and type of a received packet are
/// always included. Message fields and postconditions are added only to exclude other enabled
/// transitions.
public final class StepPatternWriter {

    private final Class<? extends Record> boundsClass;

    public StepPatternWriter(Instance modelInstance) {
        boundsClass = modelInstance.bounds().getClass();
    }

    /// Returns the pattern that identifies a transition.
    ///
    /// @param enabledTransitions all transitions that are enabled in the preceding state
    public StepPattern patternFor(
            Trace.Transition transition, List<Trace.Transition> enabledTransitions) {
        return switch (transition.step()) {
            case Step.Drop(var packet, var queuePosition) ->
                    packetFaultPattern(
                            packet,
                            queuePosition,
                            transition,
                            enabledTransitions,
                            StepPattern.PacketLoss::new);
            case Step.Duplicate(var packet, var queuePosition) ->
                    packetFaultPattern(
                            packet,
                            queuePosition,
                            transition,
                            enabledTransitions,
                            StepPattern.PacketDuplication::new);
            case Step.Crash(var host) ->
                    withDistinguishingConditions(
                            postconditions ->
                                    new StepPattern.EnvironmentEvent(
                                            "crash", host.toString(), postconditions),
                            transition,
                            enabledTransitions);
            case Step.Environmental step -> StepPattern.EnvironmentEvent.of(step).orElseThrow();
            case Step.Shared(var action) ->
                    actionStepPattern(
                            Optional.empty(),
                            action,
                            Optional.empty(),
                            transition,
                            enabledTransitions);
            case Step.Taken(var host, var action, var receivedPacket, var _) ->
                    actionStepPattern(
                            Optional.of(host.toString()),
                            action,
                            receivedPacket,
                            transition,
                            enabledTransitions);
        };
    }

    private static StepPattern packetFaultPattern(
            Packet<?> packet,
            int queuePosition,
            Trace.Transition transition,
            List<Trace.Transition> enabledTransitions,
            BiFunction<PacketPattern, Optional<Integer>, StepPattern> patternFactory) {
        var pattern = PacketPattern.exactPatternOf(packet);
        var patternWithoutPosition = patternFactory.apply(pattern, Optional.empty());
        return matchesOnlyTransition(patternWithoutPosition, transition, enabledTransitions)
                ? patternWithoutPosition
                : patternFactory.apply(pattern, Optional.of(queuePosition));
    }

    private StepPattern actionStepPattern(
            Optional<String> host,
            Action<?> action,
            Optional<Packet<?>> receivedPacket,
            Trace.Transition transition,
            List<Trace.Transition> enabledTransitions) {
        var actionName = action.getClass().getSimpleName();
        var parameters = parameterPatterns(action);
        var candidatePatterns =
                candidatePacketPatterns(receivedPacket).stream()
                        .map(packetPattern ->
                                new StepPattern.ActionStep(
                                        host, actionName, parameters, packetPattern, List.of()))
                        .toList();
        var mostSpecificPattern =
                candidatePatterns.stream()
                        .min(
                                Comparator.comparingLong(stepPattern ->
                                        countMatches(stepPattern, enabledTransitions)));
        return withDistinguishingConditions(
                postconditions ->
                        withPostconditions(mostSpecificPattern.orElseThrow(), postconditions),
                transition,
                enabledTransitions);
    }

    /// Returns a pattern that exactly matches each argument of an action, except arguments
    /// that only hold the model's configuration (its bounds) or the shared variables.
    private List<FieldPattern> parameterPatterns(Action<?> action) {
        return Records.components(action.getClass()).stream()
                .filter(new Labels(boundsClass)::isArgument)
                .map(component ->
                        new FieldPattern(
                                component.getName(),
                                ValuePattern.exactPatternOf(Records.get(component, action))))
                .toList();
    }

    /// Returns the patterns that could identify a received packet in a scenario file, from the
    /// shortest (sender and message type) to the longest (with all message fields).
    private static List<Optional<PacketPattern>> candidatePacketPatterns(
            Optional<Packet<?>> receivedPacket) {
        if (receivedPacket.isEmpty()) {
            return List.of(Optional.empty());
        }
        var packet = receivedPacket.get();
        var messageTypeName = packet.message().getClass().getSimpleName();
        var fields =
                packet.message() instanceof Record record
                        ? ValuePatternBuilder.fieldPatterns(record)
                        : List.<FieldPattern>of();
        var patterns = new ArrayList<Optional<PacketPattern>>();
        patterns.add(packetPattern(packet, new ValuePattern.WordPattern(messageTypeName)));
        fields.forEach(field ->
                patterns.add(
                        packetPattern(
                                packet,
                                new ValuePattern.RecordPattern(
                                        Optional.of(messageTypeName), List.of(field)))));
        for (int fieldCount = 2; fieldCount <= fields.size(); fieldCount++) {
            patterns.add(
                    packetPattern(
                            packet,
                            new ValuePattern.RecordPattern(
                                    Optional.of(messageTypeName), fields.subList(0, fieldCount))));
        }
        return patterns;
    }

    private static Optional<PacketPattern> packetPattern(Packet<?> packet, ValuePattern message) {
        return Optional.of(
                new PacketPattern(
                        Optional.of(packet.source().toString()),
                        Optional.empty(),
                        Optional.of(message)));
    }

    private static StepPattern withDistinguishingConditions(
            Function<List<StepPattern.Postcondition>, StepPattern> patternFactory,
            Trace.Transition transition,
            List<Trace.Transition> enabledTransitions) {
        if (matchesOnlyTransition(
                patternFactory.apply(List.of()), transition, enabledTransitions)) {
            return patternFactory.apply(List.of());
        }
        var postconditions = new ArrayList<StepPattern.Postcondition>();
        for (var postcondition : candidatePostconditions(transition)) {
            long matchCountBefore =
                    countMatches(patternFactory.apply(postconditions), enabledTransitions);
            postconditions.add(postcondition);
            long matchCountAfter =
                    countMatches(patternFactory.apply(postconditions), enabledTransitions);
            if (matchCountAfter == matchCountBefore) {
                postconditions.removeLast();
            } else if (matchCountAfter == 1) {
                break;
            }
        }
        return patternFactory.apply(postconditions);
    }

    private static StepPattern.ActionStep withPostconditions(
            StepPattern.ActionStep stepPattern, List<StepPattern.Postcondition> postconditions) {
        return new StepPattern.ActionStep(
                stepPattern.hostName(),
                stepPattern.actionName(),
                stepPattern.parameters(),
                stepPattern.receivedPacket(),
                postconditions);
    }

    /// Returns all postconditions that could distinguish a transition from other outcomes of
    /// the same action.
    private static List<StepPattern.Postcondition> candidatePostconditions(
            Trace.Transition transition) {
        var postconditions = new ArrayList<StepPattern.Postcondition>();
        var nextState = transition.after();
        if (transition.step() instanceof Step.Crash(var host)) {
            postconditions.addAll(hostFieldPostconditions(host, nextState));
        }
        if (transition.step() instanceof Step.Taken takenStep) {
            postconditions.addAll(hostFieldPostconditions(takenStep.host(), nextState));
            takenStep.sent().forEach(packet -> postconditions.add(sendPostcondition(packet)));
            postconditions.add(
                    new StepPattern.Postcondition.SendsPacketCount(takenStep.sent().size()));
        }
        nextState
                .shared()
                .ifPresent(sharedState ->
                        postconditions.addAll(fieldPostconditions("shared", sharedState)));
        return postconditions;
    }

    private static List<StepPattern.Postcondition> hostFieldPostconditions(
            HostId host, GlobalState state) {
        return state.hosts().stream()
                .filter(hostState -> hostState.id().equals(host))
                .flatMap(hostState ->
                        fieldPostconditions(host.toString(), hostState.state()).stream())
                .toList();
    }

    private static StepPattern.Postcondition sendPostcondition(Packet<?> packet) {
        return new StepPattern.Postcondition.SendsPacket(
                Optional.of(packet.destination().toString()),
                Optional.of(ValuePattern.exactPatternOf(packet.message())));
    }

    private static List<StepPattern.Postcondition> fieldPostconditions(String path, Object state) {
        if (!(state instanceof Record record)) {
            return List.of(equalityPostcondition(path, ValuePattern.exactPatternOf(state)));
        }
        return Records.components(record.getClass()).stream()
                .map(component ->
                        equalityPostcondition(
                                path + "." + component.getName(),
                                ValuePattern.exactPatternOf(Records.get(component, record))))
                .toList();
    }

    private static StepPattern.Postcondition equalityPostcondition(
            String path, ValuePattern pattern) {
        return new StepPattern.Postcondition.StateCondition(
                new FieldCondition(path, FieldCondition.ComparisonOperator.IS, pattern));
    }

    private static boolean matchesOnlyTransition(
            StepPattern stepPattern,
            Trace.Transition transition,
            List<Trace.Transition> enabledTransitions) {
        return enabledTransitions.stream()
                .filter(enabledTransition ->
                        StepPatternResolver.matches(stepPattern, enabledTransition))
                .allMatch(transition::equals);
    }

    private static long countMatches(
            StepPattern stepPattern, List<Trace.Transition> enabledTransitions) {
        return enabledTransitions.stream()
                .filter(enabledTransition ->
                        StepPatternResolver.matches(stepPattern, enabledTransition))
                .distinct()
                .count();
    }
}
