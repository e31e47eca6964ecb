package dev.ironwright.invariants.scenario;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.search.Stepper;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Resolves a step written in a scenario file to an enabled transition of the model.
final class StepResolver {

    private static final int MAX_SUGGESTIONS = 12;

    private final Instance instance;
    private final Stepper stepper;
    private final StepPatternWriter writer;

    StepResolver(Instance instance, Stepper stepper) {
        this.instance = instance;
        this.stepper = stepper;
        writer = new StepPatternWriter(instance);
    }

    /// The result of matching a scenario's step against the enabled transitions.
    sealed interface Choice {

        record One(Trace.Transition transition) implements Choice {}

        /// A scenario's step matches no enabled transition, or more than one.
        ///
        /// @param why the error message
        /// @param instead suggested steps, in scenario syntax
        record None(String why, List<String> instead) implements Choice {

            static None of(String why) {
                return new None(why, List.of());
            }
        }
    }

    Choice choose(GlobalState state, StepPattern move) {
        var nameError = findUnknownName(move);
        if (nameError.isPresent()) {
            return Choice.None.of(nameError.get());
        }
        var enabled = stepper.successors(state);
        var matching = enabled.stream().filter(each -> matches(move, each)).distinct().toList();
        if (matching.size() == 1) {
            return new Choice.One(matching.getFirst());
        }
        return matching.isEmpty()
                ? new Choice.None(describeNoMatch(state, move), suggestions(move, enabled))
                : new Choice.None(
                        "the line matches %d steps, so it needs more detail"
                                .formatted(matching.size()),
                        format(matching, enabled));
    }

    /// Returns the reasons why the steps that match a pattern are disabled.
    List<String> reasons(GlobalState state, StepPattern move) {
        if (!(move instanceof StepPattern.Act act)) {
            return List.of(whyFaultIsDisabled(state, move));
        }
        var reasons =
                stepper.disabled(state).stream()
                        .filter(each -> matches(act, each))
                        .map(Disabled::reason)
                        .distinct()
                        .toList();
        return reasons.isEmpty() && lacksPacket(state, act)
                ? List.of("no such packet is in the network")
                : reasons;
    }

    private static String whyFaultIsDisabled(GlobalState state, StepPattern move) {
        var budgets = state.environment().map(Environment::left);
        return switch (move) {
            case StepPattern.Lose _ ->
                    budgets.filter(it -> it.drops() == 0).isPresent()
                            ? "the packet cannot be lost, because the drops budget is exhausted"
                            : "no matching packet can be lost in this state";
            case StepPattern.Doubled _ ->
                    budgets.filter(it -> it.duplicates() == 0).isPresent()
                            ? "the packet cannot be duplicated, because the duplicates"
                                    + " budget is exhausted"
                            : "no matching packet can be duplicated in this state";
            case StepPattern.Happens _, StepPattern.Act _ ->
                    "the event is not enabled in this state: "
                            + state.environment()
                                    .map(Environment::toString)
                                    .orElse("the model has no faults");
        };
    }

    /// Returns whether a step that matches the pattern is enabled.
    boolean enabled(GlobalState state, StepPattern move) {
        return stepper.successors(state).stream().anyMatch(each -> matches(move, each));
    }

    /// Returns an error message if the pattern names a host, action, parameter or fault that
    /// the model does not have.
    Optional<String> findUnknownName(StepPattern move) {
        return switch (move) {
            case StepPattern.Doubled(var packet, var _) -> unknownHostIn(packet);
            case StepPattern.Happens _ -> Optional.empty();
            case StepPattern.Lose(var packet, var _) ->
                    instance.setup().network().loses() || mayBeLost()
                            ? unknownHostIn(packet)
                            : Optional.of(
                                    ("the %s network does not lose packets; select a"
                                                            + " lossy network")
                                                    .formatted(instance.setup().network().label())
                                            + " with a `network:` line");
            case StepPattern.Act act ->
                    act.host()
                            .flatMap(this::unknownHost)
                            .or(() -> act.received().flatMap(this::unknownHostIn))
                            .or(() -> unknownAction(act));
        };
    }

    private boolean mayBeLost() {
        var faults = instance.setup().faults();
        return faults.drops() + faults.partitions() > 0;
    }

    private Optional<String> unknownHostIn(PacketPattern pattern) {
        return pattern.source()
                .flatMap(this::unknownHost)
                .or(() -> pattern.destination().flatMap(this::unknownHost));
    }

    private Optional<String> unknownHost(String name) {
        return instance.hosts().stream().anyMatch(host -> host.toString().equals(name))
                ? Optional.empty()
                : Optional.of("unknown host %s; use one of %s".formatted(name, instance.hosts()));
    }

    private Optional<String> unknownAction(StepPattern.Act act) {
        var type = instance.model().action(act.action());
        if (type.isEmpty()) {
            return Optional.of(
                    "unknown action %s; use one of %s"
                            .formatted(
                                    act.action(),
                                    instance.model().actions().stream()
                                            .map(ActionType::name)
                                            .toList()));
        }
        return act.parameters().stream()
                .map(ValuePattern.Field::name)
                .filter(name ->
                        type.get().parameters().stream().noneMatch(p -> p.name().equals(name)))
                .findFirst()
                .map(name -> "action %s has no parameter named %s".formatted(act.action(), name));
    }

    private String describeNoMatch(GlobalState state, StepPattern move) {
        var reasons = reasons(state, move);
        return reasons.isEmpty()
                ? "no enabled step matches the line"
                : "the step is not enabled: " + String.join("; ", reasons);
    }

    /// Returns whether the step must receive a packet that is not in the network.
    private static boolean lacksPacket(GlobalState state, StepPattern.Act act) {
        return act.received().stream()
                .anyMatch(pattern ->
                        state.network().stream()
                                .filter(p -> isReceiver(act, p.destination()))
                                .noneMatch(pattern::matches));
    }

    private static boolean isReceiver(StepPattern.Act act, HostId destination) {
        return act.host().stream().allMatch(destination.toString()::equals);
    }

    /// Suggests the enabled steps that the author probably meant: those with the same host
    /// and action, or else all steps of the host.
    private List<String> suggestions(StepPattern move, List<Trace.Transition> all) {
        return switch (move) {
            case StepPattern.Lose _ ->
                    format(all.stream().filter(t -> t.step() instanceof Step.Drop).toList(), all);
            case StepPattern.Doubled _, StepPattern.Happens _ ->
                    format(
                            all.stream()
                                    .filter(t -> t.step() instanceof Step.Environmental)
                                    .toList(),
                            all);
            case StepPattern.Act act -> {
                var ofHost = all.stream().filter(t -> hostIs(act, t.step())).toList();
                var ofAction =
                        ofHost.stream().filter(t -> nameOf(t.step()).equals(act.action())).toList();
                yield format(ofAction.isEmpty() ? ofHost : ofAction, all);
            }
        };
    }

    private List<String> format(List<Trace.Transition> transitions, List<Trace.Transition> all) {
        var lines = new ArrayList<String>();
        for (var each : transitions) {
            if (lines.size() == MAX_SUGGESTIONS) {
                lines.add("and %d more".formatted(transitions.size() - MAX_SUGGESTIONS));
                return lines;
            }
            lines.add(writer.write(each, all).toString());
        }
        return lines;
    }

    static boolean matches(StepPattern move, Trace.Transition transition) {
        return switch (move) {
            case StepPattern.Lose(var packet, var queuePosition) ->
                    transition.step() instanceof Step.Drop(var lost, var position)
                            && packet.matches(lost)
                            && queuePosition.stream().allMatch(at -> at == position);
            case StepPattern.Doubled(var packet, var queuePosition) ->
                    transition.step() instanceof Step.Duplicate(var doubled, var position)
                            && packet.matches(doubled)
                            && queuePosition.stream().allMatch(at -> at == position);
            case StepPattern.Happens(var kind, var about, var effects) ->
                    transition.step() instanceof Step.Environmental step
                            && StepPattern.Happens.of(step)
                                    .equals(Optional.of(new StepPattern.Happens(kind, about)))
                            && effects.stream().allMatch(e -> satisfies(e, transition));
            case StepPattern.Act act ->
                    hostIs(act, transition.step())
                            && actionIs(act, transition.step())
                            && act.effects().stream().allMatch(e -> satisfies(e, transition));
        };
    }

    private static boolean hostIs(StepPattern.Act act, Step step) {
        return switch (step) {
            case Step.Taken taken -> act.host().stream().anyMatch(taken.host().toString()::equals);
            case Step.Shared _ -> act.host().isEmpty();
            case Step.Environmental _ -> false;
        };
    }

    private static String nameOf(Step step) {
        return switch (step) {
            case Step.Taken taken -> taken.action().getClass().getSimpleName();
            case Step.Shared(var action) -> action.getClass().getSimpleName();
            case Step.Environmental _ -> "";
        };
    }

    private static boolean actionIs(StepPattern.Act act, Step step) {
        return switch (step) {
            case Step.Taken(var _, var action, var received, var _) ->
                    matchesAction(act, action)
                            && act.received().stream()
                                    .allMatch(pattern ->
                                            received.filter(pattern::matches).isPresent());
            case Step.Shared(var action) -> matchesAction(act, action);
            case Step.Environmental _ -> false;
        };
    }

    private static boolean matchesAction(StepPattern.Act act, Action<?> action) {
        return action.getClass().getSimpleName().equals(act.action())
                && action instanceof Record record
                && Matching.LOOSE.matchesFields(record, act.parameters());
    }

    private static boolean satisfies(StepPattern.Effect effect, Trace.Transition transition) {
        return switch (effect) {
            case StepPattern.Effect.Then(var condition) ->
                    condition.failure(transition.after()).isEmpty();
            case StepPattern.Effect.Sends(var to, var message) ->
                    transition.step() instanceof Step.Taken taken
                            && taken.sent().stream()
                                    .anyMatch(
                                            new PacketPattern(Optional.empty(), to, message)
                                                    ::matches);
            case StepPattern.Effect.SendsInAll(int packets) ->
                    transition.step() instanceof Step.Taken taken && taken.sent().size() == packets;
        };
    }

    private static boolean matches(StepPattern.Act act, Disabled disabled) {
        return act.host().equals(disabled.host().map(Object::toString))
                && matchesAction(act, disabled.action())
                && act.received().stream()
                        .allMatch(pattern ->
                                disabled.packet().stream().allMatch(p -> pattern.matches(p)));
    }
}
