package dev.ironwright.explorer.partialorder;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.equivalence.StateEquivalence;
import dev.ironwright.explorer.ids.StableHash;
import dev.ironwright.explorer.steps.ModelInvoker;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Ghosts;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Instance.BoundAction;
import dev.ironwright.protocols.model.StepRunner;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Builds the hosts' local state graphs by evaluating the actions on every combination of known
/// host state and known packet.
///
/// Some combinations are unreachable, so results and failures are kept out of the search's
/// transition tables.
final class LocalGraphBuilder {

    private final Instance instance;

    /// Not the invoker of the tables, because a hang on an unreachable input is no model error.
    private final ModelInvoker invoker;

    private final int maxEvaluations;
    private final SendCanonicalizer sendCanonicalizer;
    private final List<HostGraphData> hostDataByIndex = new ArrayList<>();
    private final StateEquivalence equivalence;
    private final Map<Object, Integer> packetIds = new HashMap<>();
    private final List<Packet<?>> knownPackets = new ArrayList<>();
    private int evaluationCount;

    /// Thrown when building the local state graphs exceeds the limit on action evaluations.
    static final class EvaluationLimitException extends RuntimeException {
        private static final long serialVersionUID = 1;

        EvaluationLimitException(String reason) {
            super(reason);
        }
    }

    /// The states, steps and outcomes discovered so far for one host.
    private static final class HostGraphData {
        final Map<Object, Integer> idsByState = new HashMap<>();
        final List<Object> hostStates = new ArrayList<>();
        final List<HostStepGroup> localActions = new ArrayList<>();
        final Map<Integer, HostStepGroup> deliveriesByPacketId = new HashMap<>();

        /// The outcomes by state id and element key. The key of a delivery is its packet id,
        /// and local actions have the keys -1, -2 and so on.
        final List<Map<Integer, LocalStepOutcomes>> outcomesByStateAndStep = new ArrayList<>();

        /// Whether each element is enabled, even without an effect, indexed like
        /// `outcomesByStateAndStep`.
        final List<Map<Integer, Boolean>> isEnabledByStateAndStep = new ArrayList<>();
    }

    /// Signals that a step produced a state or packet that the search has not reached yet.
    private static final class UnreachedValueException extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    LocalGraphBuilder(Instance instance, int maxEvaluations) {
        this.instance = instance;
        equivalence = StateEquivalence.of(instance.model());
        this.maxEvaluations = maxEvaluations;
        invoker = new ModelInvoker(instance);
        sendCanonicalizer =
                new SendCanonicalizer(
                        instance.setup().network(),
                        packetId -> instance.indexOf(knownPackets.get(packetId).destination()));
        for (int hostIndex = 0; hostIndex < instance.hosts().size(); hostIndex++) {
            var hostData = new HostGraphData();
            for (var action : instance.actions()) {
                if (action.action() instanceof HostAction<?> && appliesToHost(action, hostIndex)) {
                    hostData.localActions.add(new HostStepGroup(List.of(action), Optional.empty()));
                }
            }
            hostDataByIndex.add(hostData);
        }
    }

    private boolean appliesToHost(BoundAction action, int hostIndex) {
        return action.type().state().isAssignableFrom(instance.role(hostIndex).state());
    }

    /// Returns the local graphs of these host states and packets.
    ///
    /// @param statesByHost the states of each host; those of the previous call must be a prefix
    /// @throws EvaluationLimitException if the limit on action evaluations is exceeded
    LocalGraph buildGraph(List<List<Object>> statesByHost, List<Packet<?>> sentPackets) {
        for (int hostIndex = 0; hostIndex < hostDataByIndex.size(); hostIndex++) {
            var hostStates = statesByHost.get(hostIndex);
            for (int stateId = hostDataByIndex.get(hostIndex).hostStates.size();
                    stateId < hostStates.size();
                    stateId++) {
                addState(hostDataByIndex.get(hostIndex), hostStates.get(stateId));
            }
        }
        sentPackets.forEach(this::addPacket);
        var hostGraphs = new ArrayList<HostStateGraph>();
        for (int hostIndex = 0; hostIndex < hostDataByIndex.size(); hostIndex++) {
            evaluateMissingSteps(hostIndex);
            hostGraphs.add(buildHostGraph(hostDataByIndex.get(hostIndex)));
        }
        return new LocalGraph(instance, sendCanonicalizer, hostGraphs, knownPackets);
    }

    private void addState(HostGraphData hostData, Object state) {
        hostData.idsByState.put(equivalence.wrap(state), hostData.hostStates.size());
        hostData.hostStates.add(state);
        hostData.outcomesByStateAndStep.add(new HashMap<>());
        hostData.isEnabledByStateAndStep.add(new HashMap<>());
    }

    private void addPacket(Packet<?> packet) {
        if (packetIds.putIfAbsent(equivalence.wrap(packet), knownPackets.size()) != null) {
            return;
        }
        knownPackets.add(packet);
        int receiverIndex = instance.indexOf(packet.destination());
        var receiveActions =
                instance.actions().stream()
                        .filter(action -> action.action() instanceof Receive<?, ?>)
                        .filter(action -> appliesToHost(action, receiverIndex))
                        .filter(action ->
                                action.type().message().orElseThrow().isInstance(packet.message()))
                        .toList();
        hostDataByIndex
                .get(receiverIndex)
                .deliveriesByPacketId
                .put(
                        knownPackets.size() - 1,
                        new HostStepGroup(receiveActions, Optional.of(packet)));
    }

    private void evaluateMissingSteps(int hostIndex) {
        var hostData = hostDataByIndex.get(hostIndex);
        for (int stateId = 0; stateId < hostData.hostStates.size(); stateId++) {
            for (int i = 0; i < hostData.localActions.size(); i++) {
                evaluateStepIfMissing(hostIndex, stateId, -1 - i, hostData.localActions.get(i));
            }
            for (var deliveryEntry : hostData.deliveriesByPacketId.entrySet()) {
                evaluateStepIfMissing(
                        hostIndex, stateId, deliveryEntry.getKey(), deliveryEntry.getValue());
            }
        }
    }

    private void evaluateStepIfMissing(
            int hostIndex, int stateId, int stepKey, HostStepGroup hostStep) {
        var hostData = hostDataByIndex.get(hostIndex);
        var cachedOutcomes = hostData.outcomesByStateAndStep.get(stateId).get(stepKey);
        if (cachedOutcomes != null
                ? cachedOutcomes.evaluationFailed()
                : !hostData.isEnabledByStateAndStep.get(stateId).containsKey(stepKey)) {
            var actionEnabledFlag = new BitSet();
            var stepOutcomes =
                    evaluateStep(
                            hostIndex,
                            hostData.hostStates.get(stateId),
                            hostStep,
                            actionEnabledFlag);
            hostData.isEnabledByStateAndStep
                    .get(stateId)
                    .put(stepKey, stepOutcomes.evaluationFailed() || !actionEnabledFlag.isEmpty());
            if (stepOutcomes.evaluationFailed() || !stepOutcomes.transitions().isEmpty()) {
                hostData.outcomesByStateAndStep.get(stateId).put(stepKey, stepOutcomes);
            }
        }
    }

    /// Builds a host's local state graph. Deliveries are sorted by message hash and sender, so
    /// that the graph does not depend on the order in which packets were discovered.
    private HostStateGraph buildHostGraph(HostGraphData hostData) {
        var stepKeys = new ArrayList<Integer>();
        IntStream.range(0, hostData.localActions.size()).forEach(i -> stepKeys.add(-1 - i));
        hostData.deliveriesByPacketId.keySet().stream()
                .sorted(
                        Comparator.<Integer>comparingLong(
                                        p -> StableHash.of(knownPackets.get(p).message()))
                                .thenComparing(p -> knownPackets.get(p).source()))
                .forEach(stepKeys::add);
        var hostSteps =
                Stream.concat(
                                hostData.localActions.stream(),
                                stepKeys.stream()
                                        .skip(hostData.localActions.size())
                                        .map(hostData.deliveriesByPacketId::get))
                        .toList();
        var outcomesByState = new ArrayList<Map<Integer, LocalStepOutcomes>>();
        var enabledByState = new ArrayList<BitSet>();
        for (int stateId = 0; stateId < hostData.hostStates.size(); stateId++) {
            var outcomesByStep = new HashMap<Integer, LocalStepOutcomes>();
            var enabledSteps = new BitSet();
            for (int stepIndex = 0; stepIndex < stepKeys.size(); stepIndex++) {
                var stepOutcomes =
                        hostData.outcomesByStateAndStep.get(stateId).get(stepKeys.get(stepIndex));
                if (stepOutcomes != null) {
                    outcomesByStep.put(stepIndex, stepOutcomes);
                }
                enabledSteps.set(
                        stepIndex,
                        hostData.isEnabledByStateAndStep
                                .get(stateId)
                                .getOrDefault(stepKeys.get(stepIndex), false));
            }
            outcomesByState.add(outcomesByStep);
            enabledByState.add(enabledSteps);
        }
        return new HostStateGraph(hostData.hostStates, hostSteps, outcomesByState, enabledByState);
    }

    /// Returns the outcomes of one local action or packet delivery in a host state. Returns
    /// `FAILING` if an action throws, or produces a state or packet that is not yet known.
    ///
    /// @param actionEnabledFlag an output parameter whose bit 0 is set if any action is
    /// enabled
    private LocalStepOutcomes evaluateStep(
            int hostIndex, Object state, HostStepGroup hostStep, BitSet actionEnabledFlag) {
        var transitions = new ArrayList<LocalStepOutcomes.LocalTransition>();
        try {
            for (var action : hostStep.actions()) {
                for (var transition : transitionsOf(action.action(), state, hostStep, hostIndex)) {
                    actionEnabledFlag.set(0);
                    addTransition(
                            transitions,
                            hostIndex,
                            state,
                            new ActionTransition(action, transition, hostStep.deliveredPacket()));
                }
            }
        } catch (EvaluationLimitException e) {
            throw e;
        } catch (RuntimeException | StackOverflowError | AssertionError | LinkageError _) {
            return LocalStepOutcomes.FAILED_EVALUATION;
        }
        return new LocalStepOutcomes(List.copyOf(transitions), false);
    }

    private record ActionTransition(
            BoundAction action, Outcome.Move<?> transition, Optional<Packet<?>> receivedPacket) {}

    private void addTransition(
            List<LocalStepOutcomes.LocalTransition> transitions,
            int hostIndex,
            Object state,
            ActionTransition actionTransition) {
        if (actionTransition.transition.shared().isPresent()) {
            throw new UnreachedValueException();
        }
        var hostId = instance.hosts().get(hostIndex);
        var sentPackets = new ArrayList<Packet<?>>();
        for (var send : actionTransition.transition.sent()) {
            sentPackets.add(new Packet<>(hostId, send.to(), send.message()));
        }
        var sentPacketIds =
                sentPackets.stream()
                        .mapToInt(packet -> requireKnownId(packetIds, packet))
                        .toArray();
        var observedByGhost =
                isObservedByGhost(
                        new Step.Taken(
                                hostId,
                                actionTransition.action.action(),
                                actionTransition.receivedPacket,
                                sentPackets));
        var consumesPacket =
                actionTransition.receivedPacket.isPresent()
                        && instance.setup().network().consumes();
        if (!observedByGhost
                && !consumesPacket
                && sentPacketIds.length == 0
                && equivalence.equivalent(actionTransition.transition.next(), state)) {
            return; // Stuttering steps are not part of the graph.
        }
        int actionIndex = instance.actions().indexOf(actionTransition.action);
        var idsByState = hostDataByIndex.get(hostIndex).idsByState;
        int nextStateId = requireKnownId(idsByState, actionTransition.transition.next());
        var label = ImmutableIntArray.builder().add(actionIndex).addAll(sentPacketIds);
        if (observedByGhost && Ghosts.readHostState(instance.setup())) {
            // Another step of the host then changes what the ghost observes of this one.
            label.add(requireKnownId(idsByState, state)).add(nextStateId);
        }
        transitions.add(
                new LocalStepOutcomes.LocalTransition(
                        nextStateId,
                        sendCanonicalizer.canonicalize(IntStream.of(sentPacketIds)),
                        label.build(),
                        observedByGhost));
    }

    private int requireKnownId(Map<?, Integer> idsByValue, Object value) {
        var id = idsByValue.get(equivalence.wrap(value));
        if (id == null) {
            throw new UnreachedValueException();
        }
        return id;
    }

    private boolean isObservedByGhost(Step.Taken step) {
        return instance.setup().ghost().filter(ghost -> invoker.sees(ghost, step)).isPresent();
    }

    private List<? extends Outcome.Move<?>> transitionsOf(
            Action<?> action, Object state, HostStepGroup hostStep, int hostIndex) {
        if (evaluationCount++ >= maxEvaluations) {
            throw new EvaluationLimitException(
                    "the hosts have too many states for dependency analysis");
        }
        return StepRunner.movesOf(evaluateAction(action, state, hostStep, hostIndex), state);
    }

    private Outcome<?> evaluateAction(
            Action<?> action, Object state, HostStepGroup hostStep, int hostIndex) {
        var localContext = instance.local(hostIndex);
        var actionInput = hostStep.deliveredPacket().<Object>map(packet -> packet).orElse(state);
        var outcome = invoker.invoke(action, state, actionInput, localContext);
        return invoker.applyStepConstraints(action, state, actionInput, localContext, outcome);
    }
}
