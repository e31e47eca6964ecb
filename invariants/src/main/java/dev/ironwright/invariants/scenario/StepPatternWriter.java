package dev.ironwright.invariants.scenario;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.scenario.ValuePattern.Field;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.Instance;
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

    private final Class<? extends Record> bounds;

    public StepPatternWriter(Instance instance) {
        bounds = instance.bounds().getClass();
    }

    /// Returns the pattern that identifies a transition.
    ///
    /// @param enabledTransitions all transitions that are enabled in the preceding state
    public StepPattern write(
            Trace.Transition transition, List<Trace.Transition> enabledTransitions) {
        return switch (transition.step()) {
            case Step.Drop(var packet, var position) ->
                    packetFault(
                            packet,
                            position,
                            transition,
                            enabledTransitions,
                            StepPattern.Lose::new);
            case Step.Duplicate(var packet, var position) ->
                    packetFault(
                            packet,
                            position,
                            transition,
                            enabledTransitions,
                            StepPattern.Doubled::new);
            case Step.Crash(var host) ->
                    withDistinguishingEffects(
                            effects -> new StepPattern.Happens("crash", host.toString(), effects),
                            transition,
                            enabledTransitions);
            case Step.Environmental step -> StepPattern.Happens.of(step).orElseThrow();
            case Step.Shared(var action) ->
                    actionStep(
                            Optional.empty(),
                            action,
                            Optional.empty(),
                            transition,
                            enabledTransitions);
            case Step.Taken(var host, var action, var received, var _) ->
                    actionStep(
                            Optional.of(host.toString()),
                            action,
                            received,
                            transition,
                            enabledTransitions);
        };
    }

    private static StepPattern packetFault(
            Packet<?> packet,
            int position,
            Trace.Transition transition,
            List<Trace.Transition> enabledTransitions,
            BiFunction<PacketPattern, Optional<Integer>, StepPattern> patternFactory) {
        var pattern = PacketPattern.of(packet);
        var withoutPosition = patternFactory.apply(pattern, Optional.empty());
        return isUnique(withoutPosition, transition, enabledTransitions)
                ? withoutPosition
                : patternFactory.apply(pattern, Optional.of(position));
    }

    private StepPattern actionStep(
            Optional<String> host,
            Action<?> action,
            Optional<Packet<?>> received,
            Trace.Transition transition,
            List<Trace.Transition> enabledTransitions) {
        var name = action.getClass().getSimpleName();
        var parameters = parameters(action);
        var candidatePatterns =
                packetPatterns(received).stream()
                        .map(packetPattern ->
                                new StepPattern.Act(
                                        host, name, parameters, packetPattern, List.of()))
                        .toList();
        var mostSpecific =
                candidatePatterns.stream()
                        .min(
                                Comparator.comparingLong(stepPattern ->
                                        countMatches(stepPattern, enabledTransitions)));
        return withDistinguishingEffects(
                effects -> replaceEffects(mostSpecific.orElseThrow(), effects),
                transition,
                enabledTransitions);
    }

    /// Returns the parameters of an action, omitting the model's bounds.
    private List<Field> parameters(Action<?> action) {
        return Records.components(action.getClass()).stream()
                .filter(component -> !BoundsType.isPart(bounds, component.getType()))
                .map(c -> new Field(c.getName(), ValuePattern.of(Records.get(c, action))))
                .toList();
    }

    /// Returns the patterns that could identify a received packet in a scenario file, from the
    /// shortest (sender and message type) to the longest (with all message fields).
    private static List<Optional<PacketPattern>> packetPatterns(Optional<Packet<?>> received) {
        if (received.isEmpty()) {
            return List.of(Optional.empty());
        }
        var packet = received.get();
        var name = packet.message().getClass().getSimpleName();
        var fields =
                packet.message() instanceof Record record
                        ? ValueWriter.fields(record)
                        : List.<Field>of();
        var patterns = new ArrayList<Optional<PacketPattern>>();
        patterns.add(packetPattern(packet, new ValuePattern.Word(name)));
        fields.forEach(field ->
                patterns.add(
                        packetPattern(
                                packet,
                                new ValuePattern.Fields(Optional.of(name), List.of(field)))));
        for (int count = 2; count <= fields.size(); count++) {
            patterns.add(
                    packetPattern(
                            packet,
                            new ValuePattern.Fields(Optional.of(name), fields.subList(0, count))));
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

    private static StepPattern withDistinguishingEffects(
            Function<List<StepPattern.Effect>, StepPattern> patternFactory,
            Trace.Transition transition,
            List<Trace.Transition> enabledTransitions) {
        if (isUnique(patternFactory.apply(List.of()), transition, enabledTransitions)) {
            return patternFactory.apply(List.of());
        }
        var effects = new ArrayList<StepPattern.Effect>();
        for (var effect : effects(transition)) {
            long matchesBefore = countMatches(patternFactory.apply(effects), enabledTransitions);
            effects.add(effect);
            long matchesAfter = countMatches(patternFactory.apply(effects), enabledTransitions);
            if (matchesAfter == matchesBefore) {
                effects.removeLast();
            } else if (matchesAfter == 1) {
                break;
            }
        }
        return patternFactory.apply(effects);
    }

    private static StepPattern.Act replaceEffects(
            StepPattern.Act stepPattern, List<StepPattern.Effect> effects) {
        return new StepPattern.Act(
                stepPattern.host(),
                stepPattern.action(),
                stepPattern.parameters(),
                stepPattern.received(),
                effects);
    }

    /// Returns all postconditions that could distinguish a transition from other outcomes of
    /// the same action.
    private static List<StepPattern.Effect> effects(Trace.Transition transition) {
        var effects = new ArrayList<StepPattern.Effect>();
        var nextState = transition.after();
        if (transition.step() instanceof Step.Crash(var host)) {
            effects.addAll(hostFieldEffects(host, nextState));
        }
        if (transition.step() instanceof Step.Taken taken) {
            effects.addAll(hostFieldEffects(taken.host(), nextState));
            taken.sent().forEach(packet -> effects.add(sendEffect(packet)));
            effects.add(new StepPattern.Effect.SendsInAll(taken.sent().size()));
        }
        nextState.shared().ifPresent(shared -> effects.addAll(fields("shared", shared)));
        return effects;
    }

    private static List<StepPattern.Effect> hostFieldEffects(HostId host, GlobalState state) {
        return state.hosts().stream()
                .filter(at -> at.id().equals(host))
                .flatMap(at -> fields(host.toString(), at.state()).stream())
                .toList();
    }

    private static StepPattern.Effect sendEffect(Packet<?> packet) {
        return new StepPattern.Effect.Sends(
                Optional.of(packet.destination().toString()),
                Optional.of(ValuePattern.of(packet.message())));
    }

    private static List<StepPattern.Effect> fields(String path, Object state) {
        if (!(state instanceof Record record)) {
            return List.of(equalityEffect(path, ValuePattern.of(state)));
        }
        return Records.components(record.getClass()).stream()
                .map(c ->
                        equalityEffect(
                                path + "." + c.getName(), ValuePattern.of(Records.get(c, record))))
                .toList();
    }

    private static StepPattern.Effect equalityEffect(String path, ValuePattern pattern) {
        return new StepPattern.Effect.Then(new Condition(path, Condition.Comparison.IS, pattern));
    }

    private static boolean isUnique(
            StepPattern stepPattern,
            Trace.Transition transition,
            List<Trace.Transition> enabledTransitions) {
        return enabledTransitions.stream()
                .filter(each -> StepResolver.matches(stepPattern, each))
                .allMatch(transition::equals);
    }

    private static long countMatches(
            StepPattern stepPattern, List<Trace.Transition> enabledTransitions) {
        return enabledTransitions.stream()
                .filter(each -> StepResolver.matches(stepPattern, each))
                .distinct()
                .count();
    }
}
