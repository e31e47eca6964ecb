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

    Choice choose(GlobalState state, StepPattern stepPattern) {
        var nameError = findUnknownName(stepPattern);
        if (nameError.isPresent()) {
            return Choice.None.of(nameError.get());
        }
        var enabled = stepper.successors(state);
        var matchingTransitions =
                enabled.stream().filter(each -> matches(stepPattern, each)).distinct().toList();
        if (matchingTransitions.size() == 1) {
            return new Choice.One(matchingTransitions.getFirst());
        }
        return matchingTransitions.isEmpty()
                ? new Choice.None(
                        describeNoMatch(state, stepPattern), suggestions(stepPattern, enabled))
                : new Choice.None(
                        "the line matches %d steps, so it needs more detail"
                                .formatted(matchingTransitions.size()),
                        format(matchingTransitions, enabled));
    }

    /// Returns the reasons why the steps that match a pattern are disabled.
    List<String> reasons(GlobalState state, StepPattern stepPattern) {
        if (!(stepPattern instanceof StepPattern.Act actionPattern)) {
            return List.of(whyFaultIsDisabled(state, stepPattern));
        }
        var reasons =
                stepper.disabled(state).stream()
                        .filter(each -> matches(actionPattern, each))
                        .map(Disabled::reason)
                        .distinct()
                        .toList();
        return reasons.isEmpty() && lacksPacket(state, actionPattern)
                ? List.of("no such packet is in the network")
                : reasons;
    }

    private static String whyFaultIsDisabled(GlobalState state, StepPattern stepPattern) {
        var budgets = state.environment().map(Environment::left);
        return switch (stepPattern) {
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
    boolean enabled(GlobalState state, StepPattern stepPattern) {
        return stepper.successors(state).stream().anyMatch(each -> matches(stepPattern, each));
    }

    /// Returns an error message if the pattern names a host, action, parameter or fault that
    /// the model does not have.
    Optional<String> findUnknownName(StepPattern stepPattern) {
        return switch (stepPattern) {
            case StepPattern.Doubled(var packet, var _) -> unknownHostErrorIn(packet);
            case StepPattern.Happens _ -> Optional.empty();
            case StepPattern.Lose(var packet, var _) ->
                    instance.setup().network().loses() || faultsCanDropPackets()
                            ? unknownHostErrorIn(packet)
                            : Optional.of(
                                    ("the %s network does not lose packets; select a"
                                                            + " lossy network")
                                                    .formatted(instance.setup().network().label())
                                            + " with a `network:` line");
            case StepPattern.Act actionPattern ->
                    actionPattern
                            .host()
                            .flatMap(this::unknownHostError)
                            .or(() -> actionPattern.received().flatMap(this::unknownHostErrorIn))
                            .or(() -> unknownActionError(actionPattern));
        };
    }

    private boolean faultsCanDropPackets() {
        var faults = instance.setup().faults();
        return faults.drops() + faults.partitions() > 0;
    }

    private Optional<String> unknownHostErrorIn(PacketPattern pattern) {
        return pattern.source()
                .flatMap(this::unknownHostError)
                .or(() -> pattern.destination().flatMap(this::unknownHostError));
    }

    private Optional<String> unknownHostError(String name) {
        return instance.hosts().stream().anyMatch(host -> host.toString().equals(name))
                ? Optional.empty()
                : Optional.of("unknown host %s; use one of %s".formatted(name, instance.hosts()));
    }

    private Optional<String> unknownActionError(StepPattern.Act actionPattern) {
        var type = instance.model().action(actionPattern.action());
        if (type.isEmpty()) {
            return Optional.of(
                    "unknown action %s; use one of %s"
                            .formatted(
                                    actionPattern.action(),
                                    instance.model().actions().stream()
                                            .map(ActionType::name)
                                            .toList()));
        }
        return actionPattern.parameters().stream()
                .map(ValuePattern.Field::name)
                .filter(name ->
                        type.get().parameters().stream().noneMatch(p -> p.name().equals(name)))
                .findFirst()
                .map(name ->
                        "action %s has no parameter named %s"
                                .formatted(actionPattern.action(), name));
    }

    private String describeNoMatch(GlobalState state, StepPattern stepPattern) {
        var reasons = reasons(state, stepPattern);
        return reasons.isEmpty()
                ? "no enabled step matches the line"
                : "the step is not enabled: " + String.join("; ", reasons);
    }

    /// Returns true if the scenario step names a packet to receive, but the network holds no
    /// such packet for the step's host.
    private static boolean lacksPacket(GlobalState state, StepPattern.Act actionPattern) {
        return actionPattern.received().stream()
                .anyMatch(pattern ->
                        state.network().stream()
                                .filter(p -> isReceiver(actionPattern, p.destination()))
                                .noneMatch(pattern::matches));
    }

    private static boolean isReceiver(StepPattern.Act actionPattern, HostId destination) {
        return actionPattern.host().stream().allMatch(destination.toString()::equals);
    }

    /// Suggests the enabled steps that the author probably meant: those with the same host
    /// and action, or else all steps of the host.
    private List<String> suggestions(
            StepPattern stepPattern, List<Trace.Transition> enabledTransitions) {
        return switch (stepPattern) {
            case StepPattern.Lose _ ->
                    format(
                            enabledTransitions.stream()
                                    .filter(t -> t.step() instanceof Step.Drop)
                                    .toList(),
                            enabledTransitions);
            case StepPattern.Doubled _, StepPattern.Happens _ ->
                    format(
                            enabledTransitions.stream()
                                    .filter(t -> t.step() instanceof Step.Environmental)
                                    .toList(),
                            enabledTransitions);
            case StepPattern.Act actionPattern -> {
                var stepsOfHost =
                        enabledTransitions.stream()
                                .filter(t -> matchesHost(actionPattern, t.step()))
                                .toList();
                var stepsOfAction =
                        stepsOfHost.stream()
                                .filter(t -> actionName(t.step()).equals(actionPattern.action()))
                                .toList();
                yield format(
                        stepsOfAction.isEmpty() ? stepsOfHost : stepsOfAction, enabledTransitions);
            }
        };
    }

    private List<String> format(
            List<Trace.Transition> transitions, List<Trace.Transition> enabledTransitions) {
        var lines = new ArrayList<String>();
        for (var each : transitions) {
            if (lines.size() == MAX_SUGGESTIONS) {
                lines.add("and %d more".formatted(transitions.size() - MAX_SUGGESTIONS));
                return lines;
            }
            lines.add(writer.write(each, enabledTransitions).toString());
        }
        return lines;
    }

    static boolean matches(StepPattern stepPattern, Trace.Transition transition) {
        return switch (stepPattern) {
            case StepPattern.Lose(var packet, var queuePosition) ->
                    transition.step() instanceof Step.Drop(var lostPacket, var position)
                            && packet.matches(lostPacket)
                            && queuePosition.stream().allMatch(at -> at == position);
            case StepPattern.Doubled(var packet, var queuePosition) ->
                    transition.step() instanceof Step.Duplicate(var duplicatedPacket, var position)
                            && packet.matches(duplicatedPacket)
                            && queuePosition.stream().allMatch(at -> at == position);
            case StepPattern.Happens(var kind, var affectedHosts, var effects) ->
                    transition.step() instanceof Step.Environmental step
                            && StepPattern.Happens.of(step)
                                    .equals(
                                            Optional.of(
                                                    new StepPattern.Happens(kind, affectedHosts)))
                            && effects.stream().allMatch(e -> satisfies(e, transition));
            case StepPattern.Act actionPattern ->
                    matchesHost(actionPattern, transition.step())
                            && matchesActionAndPacket(actionPattern, transition.step())
                            && actionPattern.effects().stream()
                                    .allMatch(e -> satisfies(e, transition));
        };
    }

    private static boolean matchesHost(StepPattern.Act actionPattern, Step step) {
        return switch (step) {
            case Step.Taken taken ->
                    actionPattern.host().stream().anyMatch(taken.host().toString()::equals);
            case Step.Shared _ -> actionPattern.host().isEmpty();
            case Step.Environmental _ -> false;
        };
    }

    private static String actionName(Step step) {
        return switch (step) {
            case Step.Taken taken -> taken.action().getClass().getSimpleName();
            case Step.Shared(var action) -> action.getClass().getSimpleName();
            case Step.Environmental _ -> "";
        };
    }

    private static boolean matchesActionAndPacket(StepPattern.Act actionPattern, Step step) {
        return switch (step) {
            case Step.Taken(var _, var action, var received, var _) ->
                    matchesAction(actionPattern, action)
                            && actionPattern.received().stream()
                                    .allMatch(pattern ->
                                            received.filter(pattern::matches).isPresent());
            case Step.Shared(var action) -> matchesAction(actionPattern, action);
            case Step.Environmental _ -> false;
        };
    }

    private static boolean matchesAction(StepPattern.Act actionPattern, Action<?> action) {
        return action.getClass().getSimpleName().equals(actionPattern.action())
                && action instanceof Record record
                && Matching.LOOSE.matchesFields(record, actionPattern.parameters());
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

    private static boolean matches(StepPattern.Act actionPattern, Disabled disabled) {
        return actionPattern.host().equals(disabled.host().map(Object::toString))
                && matchesAction(actionPattern, disabled.action())
                && actionPattern.received().stream()
                        .allMatch(pattern ->
                                disabled.packet().stream().allMatch(p -> pattern.matches(p)));
    }
}
