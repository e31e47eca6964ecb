package dev.ironwright.invariants.scenario;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Resolves a step written in a scenario file to an enabled transition of the model.
final class StepPatternResolver {

    private static final int MAX_SUGGESTIONS = 12;

    private final Instance modelInstance;
    private final SuccessorGenerator stepper;
    private final StepPatternWriter stepPatternWriter;
    private final ConditionChecker conditions;

    StepPatternResolver(Instance modelInstance, SuccessorGenerator stepper) {
        this.modelInstance = modelInstance;
        this.stepper = stepper;
        stepPatternWriter = new StepPatternWriter(modelInstance);
        conditions = new ConditionChecker(modelInstance);
    }

    ConditionChecker conditions() {
        return conditions;
    }

    /// The result of matching a scenario's step against the enabled transitions.
    sealed interface StepResolution {

        record UniqueMatch(Trace.Transition transition) implements StepResolution {}

        /// A scenario's step matches no enabled transition, or more than one.
        ///
        /// @param errorMessage the error message
        /// @param suggestedSteps suggested steps, in scenario syntax
        record NoUniqueMatch(String errorMessage, List<String> suggestedSteps)
                implements StepResolution {

            static NoUniqueMatch withoutSuggestions(String errorMessage) {
                return new NoUniqueMatch(errorMessage, List.of());
            }
        }
    }

    StepResolution resolve(GlobalState state, StepPattern stepPattern) {
        var unknownNameError = unknownNameError(stepPattern);
        if (unknownNameError.isPresent()) {
            return StepResolution.NoUniqueMatch.withoutSuggestions(unknownNameError.get());
        }
        var enabledTransitions = stepper.successors(state);
        var matchingTransitions =
                enabledTransitions.stream()
                        .filter(candidateTransition -> matches(stepPattern, candidateTransition))
                        .distinct()
                        .toList();
        if (matchingTransitions.size() == 1) {
            var transition = matchingTransitions.getFirst();
            return findProblemInPostconditions(stepPattern, transition.after())
                    .<StepResolution>map(StepResolution.NoUniqueMatch::withoutSuggestions)
                    .orElseGet(() -> new StepResolution.UniqueMatch(transition));
        }
        return matchingTransitions.isEmpty()
                ? new StepResolution.NoUniqueMatch(
                        describeNoMatch(state, stepPattern),
                        suggestSteps(stepPattern, enabledTransitions))
                : new StepResolution.NoUniqueMatch(
                        "the line matches %s steps, so it needs more detail"
                                .formatted(matchingTransitions.size()),
                        formatSuggestions(matchingTransitions, enabledTransitions));
    }

    /// A negated postcondition that does not fit the model's types is true of every step.
    private Optional<String> findProblemInPostconditions(StepPattern step, GlobalState after) {
        if (step instanceof StepPattern.ActionStep action) {
            for (var postcondition : action.postconditions()) {
                if (postcondition instanceof StepPattern.Postcondition.StateCondition(var it)) {
                    var problem = conditions.findProblem(new Assertion.FieldComparison(it), after);
                    if (problem.isPresent()) {
                        return problem;
                    }
                }
            }
        }
        return Optional.empty();
    }

    /// Returns the reasons why the steps that match a pattern are disabled.
    List<String> disabledReasons(GlobalState state, StepPattern stepPattern) {
        if (!(stepPattern instanceof StepPattern.ActionStep actionPattern)) {
            return List.of(faultDisabledReason(state, stepPattern));
        }
        var disabledReasons =
                stepper.disabledActions(state).stream()
                        .filter(disabledAction -> matches(actionPattern, disabledAction))
                        .map(Disabled::reason)
                        .distinct()
                        .toList();
        return disabledReasons.isEmpty() && lacksPacket(state, actionPattern)
                ? List.of("no such packet is in the network")
                : disabledReasons;
    }

    private String faultDisabledReason(GlobalState state, StepPattern stepPattern) {
        var remainingFaultBudgets = state.environment().map(Environment::left);
        return switch (stepPattern) {
            case StepPattern.PacketLoss _ when hasConnections() ->
                    "a connection loses only the packet that directly precedes a reset";
            case StepPattern.PacketLoss _ ->
                    remainingFaultBudgets.filter(it -> it.drops() == 0).isPresent()
                            ? "the packet cannot be lost, because the drops budget is exhausted"
                            : "no matching packet can be lost in this state";
            case StepPattern.PacketDuplication _ ->
                    remainingFaultBudgets.filter(it -> it.duplicates() == 0).isPresent()
                            ? "the packet cannot be duplicated, because the duplicates"
                                    + " budget is exhausted"
                            : "no matching packet can be duplicated in this state";
            case StepPattern.EnvironmentEvent _, StepPattern.ActionStep _ ->
                    "the event is not enabled in this state: "
                            + state.environment()
                                    .map(Environment::toString)
                                    .orElse("the model has no faults");
        };
    }

    /// Returns whether a step that matches the pattern is enabled.
    boolean isAnyMatchEnabled(GlobalState state, StepPattern stepPattern) {
        return stepper.successors(state).stream()
                .anyMatch(candidateTransition -> matches(stepPattern, candidateTransition));
    }

    /// Returns an error message if the pattern names a host, action, parameter or fault that
    /// the model does not have.
    Optional<String> unknownNameError(StepPattern stepPattern) {
        return switch (stepPattern) {
            case StepPattern.PacketDuplication(var packet, var _) -> unknownHostErrorIn(packet);
            case StepPattern.EnvironmentEvent _ -> Optional.empty();
            case StepPattern.PacketLoss(var packet, var _) ->
                    modelInstance.setup().network().loses() || faultsCanDropPackets()
                            ? unknownHostErrorIn(packet)
                            : Optional.of(
                                    ("the %s network does not lose packets; select a"
                                                            + " lossy network")
                                                    .formatted(
                                                            modelInstance.setup().network().label())
                                            + " with a `network:` line");
            case StepPattern.ActionStep actionPattern ->
                    actionPattern
                            .hostName()
                            .flatMap(this::unknownHostError)
                            .or(() ->
                                    actionPattern
                                            .receivedPacket()
                                            .flatMap(this::unknownHostErrorIn))
                            .or(() -> unknownActionError(actionPattern));
        };
    }

    private boolean faultsCanDropPackets() {
        var faults = modelInstance.setup().faults();
        return hasConnections() || faults.drops() + faults.partitions() > 0;
    }

    private boolean hasConnections() {
        return modelInstance.setup().network() == Network.CONNECTIONS;
    }

    private Optional<String> unknownHostErrorIn(PacketPattern pattern) {
        return pattern.source()
                .flatMap(this::unknownHostError)
                .or(() -> pattern.destination().flatMap(this::unknownHostError));
    }

    private Optional<String> unknownHostError(String hostName) {
        return modelInstance.hosts().stream().anyMatch(host -> host.toString().equals(hostName))
                ? Optional.empty()
                : Optional.of(
                        "unknown host %s; use one of %s"
                                .formatted(hostName, modelInstance.hosts()));
    }

    private Optional<String> unknownActionError(StepPattern.ActionStep actionPattern) {
        var actionType = modelInstance.model().action(actionPattern.actionName());
        if (actionType.isEmpty()) {
            return Optional.of(
                    "unknown action %s; use one of %s"
                            .formatted(
                                    actionPattern.actionName(),
                                    modelInstance.model().actions().stream()
                                            .map(ActionType::name)
                                            .toList()));
        }
        return actionPattern.parameters().stream()
                .map(ValuePattern.FieldPattern::name)
                .filter(parameterName ->
                        actionType.get().parameters().stream()
                                .noneMatch(parameter -> parameter.name().equals(parameterName)))
                .findFirst()
                .map(parameterName ->
                        "action %s has no parameter named %s"
                                .formatted(actionPattern.actionName(), parameterName));
    }

    private String describeNoMatch(GlobalState state, StepPattern stepPattern) {
        var disabledReasons = disabledReasons(state, stepPattern);
        return disabledReasons.isEmpty()
                ? "no enabled step matches the line"
                : "the step is not enabled: " + String.join("; ", disabledReasons);
    }

    /// Returns true if the scenario step names a packet to receive, but the network holds no
    /// such packet for the step's host.
    private static boolean lacksPacket(GlobalState state, StepPattern.ActionStep actionPattern) {
        return actionPattern.receivedPacket().stream()
                .anyMatch(pattern ->
                        state.network().stream()
                                .filter(candidatePacket ->
                                        isReceiver(actionPattern, candidatePacket.destination()))
                                .noneMatch(pattern::matches));
    }

    private static boolean isReceiver(StepPattern.ActionStep actionPattern, HostId destination) {
        return actionPattern.hostName().stream().allMatch(destination.toString()::equals);
    }

    /// Suggests the enabled steps that the author probably meant: those with the same host
    /// and action, or else all steps of the host.
    private List<String> suggestSteps(
            StepPattern stepPattern, List<Trace.Transition> enabledTransitions) {
        return switch (stepPattern) {
            case StepPattern.PacketLoss _ ->
                    formatSuggestions(
                            enabledTransitions.stream()
                                    .filter(transition -> transition.step() instanceof Step.Drop)
                                    .toList(),
                            enabledTransitions);
            case StepPattern.PacketDuplication _, StepPattern.EnvironmentEvent _ ->
                    formatSuggestions(
                            enabledTransitions.stream()
                                    .filter(transition ->
                                            transition.step() instanceof Step.Environmental)
                                    .toList(),
                            enabledTransitions);
            case StepPattern.ActionStep actionPattern -> {
                var stepsOfHost =
                        enabledTransitions.stream()
                                .filter(transition -> matchesHost(actionPattern, transition.step()))
                                .toList();
                var stepsOfAction =
                        stepsOfHost.stream()
                                .filter(transition ->
                                        actionName(transition.step())
                                                .equals(actionPattern.actionName()))
                                .toList();
                yield formatSuggestions(
                        stepsOfAction.isEmpty() ? stepsOfHost : stepsOfAction, enabledTransitions);
            }
        };
    }

    private List<String> formatSuggestions(
            List<Trace.Transition> transitions, List<Trace.Transition> enabledTransitions) {
        var lines = new ArrayList<String>();
        for (var candidateTransition : transitions) {
            if (lines.size() == MAX_SUGGESTIONS) {
                lines.add("and %s more".formatted(transitions.size() - MAX_SUGGESTIONS));
                return lines;
            }
            lines.add(
                    stepPatternWriter
                            .patternFor(candidateTransition, enabledTransitions)
                            .toString());
        }
        return lines;
    }

    static boolean matches(StepPattern stepPattern, Trace.Transition transition) {
        return switch (stepPattern) {
            case StepPattern.PacketLoss(var packet, var queuePosition) ->
                    transition.step() instanceof Step.Drop(var lostPacket, var position)
                            && packet.matches(lostPacket)
                            && queuePosition.stream()
                                    .allMatch(expectedPosition -> expectedPosition == position);
            case StepPattern.PacketDuplication(var packet, var queuePosition) ->
                    transition.step() instanceof Step.Duplicate(var duplicatedPacket, var position)
                            && packet.matches(duplicatedPacket)
                            && queuePosition.stream()
                                    .allMatch(expectedPosition -> expectedPosition == position);
            case StepPattern.EnvironmentEvent event ->
                    transition.step() instanceof Step.Environmental step
                            && event.names(step)
                            && event.postconditions().stream()
                                    .allMatch(postcondition ->
                                            satisfiesPostcondition(postcondition, transition));
            case StepPattern.ActionStep actionPattern ->
                    matchesHost(actionPattern, transition.step())
                            && matchesActionAndPacket(actionPattern, transition.step())
                            && actionPattern.postconditions().stream()
                                    .allMatch(postcondition ->
                                            satisfiesPostcondition(postcondition, transition));
        };
    }

    private static boolean matchesHost(StepPattern.ActionStep actionPattern, Step step) {
        return switch (step) {
            case Step.Taken takenStep ->
                    actionPattern.hostName().stream().anyMatch(takenStep.host().toString()::equals);
            case Step.Shared _ -> actionPattern.hostName().isEmpty();
            case Step.Environmental _ -> false;
        };
    }

    private static String actionName(Step step) {
        return switch (step) {
            case Step.Taken takenStep -> takenStep.action().getClass().getSimpleName();
            case Step.Shared(var action) -> action.getClass().getSimpleName();
            case Step.Environmental _ -> "";
        };
    }

    private static boolean matchesActionAndPacket(StepPattern.ActionStep actionPattern, Step step) {
        return switch (step) {
            case Step.Taken(var _, var action, var receivedPacket, var _) ->
                    matchesAction(actionPattern, action)
                            && actionPattern.receivedPacket().stream()
                                    .allMatch(pattern ->
                                            receivedPacket.filter(pattern::matches).isPresent());
            case Step.Shared(var action) -> matchesAction(actionPattern, action);
            case Step.Environmental _ -> false;
        };
    }

    private static boolean matchesAction(StepPattern.ActionStep actionPattern, Action<?> action) {
        return action.getClass().getSimpleName().equals(actionPattern.actionName())
                && action instanceof Record record
                && ValuePatternMatcher.PARTIAL_MATCHER.matchesFields(
                        record, actionPattern.parameters());
    }

    private static boolean satisfiesPostcondition(
            StepPattern.Postcondition postcondition, Trace.Transition transition) {
        return switch (postcondition) {
            case StepPattern.Postcondition.StateCondition(var condition) ->
                    condition.failureMessage(transition.after()).isEmpty();
            case StepPattern.Postcondition.SendsPacket(var destination, var message) ->
                    transition.step() instanceof Step.Taken takenStep
                            && takenStep.sent().stream()
                                    .anyMatch(
                                            new PacketPattern(
                                                            Optional.empty(), destination, message)
                                                    ::matches);
            case StepPattern.Postcondition.SendsPacketCount(int packetCount) ->
                    transition.step() instanceof Step.Taken takenStep
                            && takenStep.sent().size() == packetCount;
        };
    }

    private static boolean matches(StepPattern.ActionStep actionPattern, Disabled disabledAction) {
        return actionPattern.hostName().equals(disabledAction.host().map(Object::toString))
                && matchesAction(actionPattern, disabledAction.action())
                && actionPattern.receivedPacket().stream()
                        .allMatch(pattern ->
                                disabledAction.packet().stream()
                                        .allMatch(candidatePacket ->
                                                pattern.matches(candidatePacket)));
    }
}
