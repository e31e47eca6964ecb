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
    /// @param enabled all transitions that are enabled in the preceding state
    public StepPattern write(Trace.Transition transition, List<Trace.Transition> enabled) {
        return switch (transition.step()) {
            case Step.Drop(var packet, var position) ->
                    packetFault(packet, position, transition, enabled, StepPattern.Lose::new);
            case Step.Duplicate(var packet, var position) ->
                    packetFault(packet, position, transition, enabled, StepPattern.Doubled::new);
            case Step.Crash(var host) ->
                    withEffects(
                            effects -> new StepPattern.Happens("crash", host.toString(), effects),
                            transition,
                            enabled);
            case Step.Environmental step -> StepPattern.Happens.of(step).orElseThrow();
            case Step.Shared(var action) ->
                    actionStep(Optional.empty(), action, Optional.empty(), transition, enabled);
            case Step.Taken(var host, var action, var received, var _) ->
                    actionStep(Optional.of(host.toString()), action, received, transition, enabled);
        };
    }

    private static StepPattern packetFault(
            Packet<?> packet,
            int position,
            Trace.Transition transition,
            List<Trace.Transition> enabled,
            BiFunction<PacketPattern, Optional<Integer>, StepPattern> move) {
        var pattern = PacketPattern.of(packet);
        var withoutPosition = move.apply(pattern, Optional.empty());
        return isUnique(withoutPosition, transition, enabled)
                ? withoutPosition
                : move.apply(pattern, Optional.of(position));
    }

    private StepPattern actionStep(
            Optional<String> host,
            Action<?> action,
            Optional<Packet<?>> received,
            Trace.Transition transition,
            List<Trace.Transition> enabled) {
        var name = action.getClass().getSimpleName();
        var parameters = parameters(action);
        var moves =
                packetPatterns(received).stream()
                        .map(packetPattern ->
                                new StepPattern.Act(
                                        host, name, parameters, packetPattern, List.of()))
                        .toList();
        var mostSpecific =
                moves.stream().min(Comparator.comparingLong(move -> countMatches(move, enabled)));
        return withEffects(
                effects -> replaceEffects(mostSpecific.orElseThrow(), effects),
                transition,
                enabled);
    }

    /// Returns the parameters of an action, omitting the model's bounds.
    private List<Field> parameters(Action<?> action) {
        return Records.components(action.getClass()).stream()
                .filter(component -> !BoundsType.isPart(bounds, component.getType()))
                .map(c -> new Field(c.getName(), ValuePattern.of(Records.get(c, action))))
                .toList();
    }

    /// Returns the candidate patterns for a received packet, shortest first.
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

    private static StepPattern withEffects(
            Function<List<StepPattern.Effect>, StepPattern> move,
            Trace.Transition transition,
            List<Trace.Transition> enabled) {
        if (isUnique(move.apply(List.of()), transition, enabled)) {
            return move.apply(List.of());
        }
        var effects = new ArrayList<StepPattern.Effect>();
        for (var effect : effects(transition)) {
            long before = countMatches(move.apply(effects), enabled);
            effects.add(effect);
            long after = countMatches(move.apply(effects), enabled);
            if (after == before) {
                effects.removeLast();
            } else if (after == 1) {
                break;
            }
        }
        return move.apply(effects);
    }

    private static StepPattern.Act replaceEffects(
            StepPattern.Act move, List<StepPattern.Effect> effects) {
        return new StepPattern.Act(
                move.host(), move.action(), move.parameters(), move.received(), effects);
    }

    /// Returns all postconditions that could distinguish a transition from other outcomes of
    /// the same action.
    private static List<StepPattern.Effect> effects(Trace.Transition transition) {
        var effects = new ArrayList<StepPattern.Effect>();
        var after = transition.after();
        if (transition.step() instanceof Step.Crash(var host)) {
            effects.addAll(fieldsOf(host, after));
        }
        if (transition.step() instanceof Step.Taken taken) {
            effects.addAll(fieldsOf(taken.host(), after));
            taken.sent().forEach(packet -> effects.add(sends(packet)));
            effects.add(new StepPattern.Effect.SendsInAll(taken.sent().size()));
        }
        after.shared().ifPresent(shared -> effects.addAll(fields("shared", shared)));
        return effects;
    }

    private static List<StepPattern.Effect> fieldsOf(HostId host, GlobalState state) {
        return state.hosts().stream()
                .filter(at -> at.id().equals(host))
                .flatMap(at -> fields(host.toString(), at.state()).stream())
                .toList();
    }

    private static StepPattern.Effect sends(Packet<?> packet) {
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
            StepPattern move, Trace.Transition transition, List<Trace.Transition> enabled) {
        return enabled.stream()
                .filter(each -> StepResolver.matches(move, each))
                .allMatch(transition::equals);
    }

    private static long countMatches(StepPattern move, List<Trace.Transition> enabled) {
        return enabled.stream().filter(each -> StepResolver.matches(move, each)).distinct().count();
    }
}
