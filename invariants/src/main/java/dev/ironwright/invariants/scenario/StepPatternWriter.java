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

    /// What a scenario says of a step.
    ///
    /// @param among every step that is enabled in the state before it, as a stepper gives them
    public StepPattern write(Trace.Transition transition, List<Trace.Transition> among) {
        return switch (transition.step()) {
            case Step.Drop(var packet, var position) ->
                    letter(packet, position, transition, among, StepPattern.Lose::new);
            case Step.Duplicate(var packet, var position) ->
                    letter(packet, position, transition, among, StepPattern.Doubled::new);
            case Step.Crash(var host) ->
                    withEffects(
                            effects -> new StepPattern.Happens("crash", host.toString(), effects),
                            transition,
                            among);
            case Step.Environmental step -> StepPattern.Happens.of(step).orElseThrow();
            case Step.Shared(var action) ->
                    plain(Optional.empty(), action, Optional.empty(), transition, among);
            case Step.Taken(var host, var action, var received, var _) ->
                    plain(Optional.of(host.toString()), action, received, transition, among);
        };
    }

    private static StepPattern letter(
            Packet<?> packet,
            int position,
            Trace.Transition transition,
            List<Trace.Transition> among,
            BiFunction<PacketPattern, Optional<Integer>, StepPattern> move) {
        var pattern = PacketPattern.of(packet);
        var brief = move.apply(pattern, Optional.empty());
        return isUnique(brief, transition, among)
                ? brief
                : move.apply(pattern, Optional.of(position));
    }

    private StepPattern plain(
            Optional<String> host,
            Action<?> action,
            Optional<Packet<?>> received,
            Trace.Transition transition,
            List<Trace.Transition> among) {
        var name = action.getClass().getSimpleName();
        var parameters = parameters(action);
        var moves =
                letters(received).stream()
                        .map(letter -> new StepPattern.Act(host, name, parameters, letter, List.of()))
                        .toList();
        var clearest = moves.stream().min(Comparator.comparingLong(move -> fitting(move, among)));
        return withEffects(effects -> with(clearest.orElseThrow(), effects), transition, among);
    }

    /// The parameters but for the bounds, of which there is one.
    private List<Field> parameters(Action<?> action) {
        return Records.components(action.getClass()).stream()
                .filter(component -> !BoundsType.isPart(bounds, component.getType()))
                .map(c -> new Field(c.getName(), ValuePattern.of(Records.get(c, action))))
                .toList();
    }

    /// What may be said of a received packet, the shortest first.
    private static List<Optional<PacketPattern>> letters(Optional<Packet<?>> received) {
        if (received.isEmpty()) {
            return List.of(Optional.empty());
        }
        var packet = received.get();
        var name = packet.message().getClass().getSimpleName();
        var fields =
                packet.message() instanceof Record row ? ValueWriter.fields(row) : List.<Field>of();
        var letters = new ArrayList<Optional<PacketPattern>>();
        letters.add(letter(packet, new ValuePattern.Word(name)));
        fields.forEach(field ->
                letters.add(
                        letter(
                                packet,
                                new ValuePattern.Fields(Optional.of(name), List.of(field)))));
        for (int count = 2; count <= fields.size(); count++) {
            letters.add(
                    letter(
                            packet,
                            new ValuePattern.Fields(Optional.of(name), fields.subList(0, count))));
        }
        return letters;
    }

    private static Optional<PacketPattern> letter(Packet<?> packet, ValuePattern message) {
        return Optional.of(
                new PacketPattern(
                        Optional.of(packet.source().toString()),
                        Optional.empty(),
                        Optional.of(message)));
    }

    private static StepPattern withEffects(
            Function<List<StepPattern.Effect>, StepPattern> move,
            Trace.Transition transition,
            List<Trace.Transition> among) {
        if (isUnique(move.apply(List.of()), transition, among)) {
            return move.apply(List.of());
        }
        var effects = new ArrayList<StepPattern.Effect>();
        for (var effect : effects(transition)) {
            long before = fitting(move.apply(effects), among);
            effects.add(effect);
            long after = fitting(move.apply(effects), among);
            if (after == before) {
                effects.removeLast();
            } else if (after == 1) {
                break;
            }
        }
        return move.apply(effects);
    }

    private static StepPattern.Act with(StepPattern.Act move, List<StepPattern.Effect> effects) {
        return new StepPattern.Act(
                move.host(), move.action(), move.parameters(), move.received(), effects);
    }

    /// Everything that could tell one answer from another.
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
        if (!(state instanceof Record row)) {
            return List.of(then(path, ValuePattern.of(state)));
        }
        return Records.components(row.getClass()).stream()
                .map(c -> then(path + "." + c.getName(), ValuePattern.of(Records.get(c, row))))
                .toList();
    }

    private static StepPattern.Effect then(String path, ValuePattern pattern) {
        return new StepPattern.Effect.Then(new Condition(path, Condition.Comparison.IS, pattern));
    }

    private static boolean isUnique(
            StepPattern move, Trace.Transition transition, List<Trace.Transition> among) {
        return among.stream()
                .filter(each -> StepResolver.fits(move, each))
                .allMatch(transition::equals);
    }

    private static long fitting(StepPattern move, List<Trace.Transition> among) {
        return among.stream().filter(each -> StepResolver.fits(move, each)).distinct().count();
    }
}
