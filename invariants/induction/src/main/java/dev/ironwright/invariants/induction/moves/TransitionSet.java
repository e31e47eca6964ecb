package dev.ironwright.invariants.induction.moves;

import com.google.common.primitives.ImmutableIntArray;
import com.google.common.primitives.Ints;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.steps.ModelInvoker;
import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.HostSharedAction;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.PairAction;
import dev.ironwright.protocols.ReadHosts;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.SharedAction;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// All transitions from type-correct states, found by running each action on every input.
///
/// The possible packets are computed as a fixed point: once a step sends a message from one
/// host to another, every message of that type between those hosts becomes an input. The order of
/// packets and the capacity of channels are ignored, which only adds transitions.
public final class TransitionSet {
    /// The name of packet loss among the actions.
    public static final String PACKET_LOSS_LABEL = "(packet lost)";

    /// The cost of storing and encoding a move, in evaluations of an action.
    static final int TRANSITION_STORAGE_COST = 12;

    private final StateSpace space;
    private final Instance instance;
    private final ModelInvoker invoker;
    private final WorkLimit workLimit;
    private final Deque<ActionTransitions> pendingEvaluations = new ArrayDeque<>();
    private final Map<TransitionSignature, List<LocalTransition>> transitionsBySignature =
            new LinkedHashMap<>();
    private final Map<Integer, List<LocalTransition>> transitionsByRequiredFact = new HashMap<>();
    private final GhostUpdates ghostUpdates;

    /// @param maxEvaluations the maximum number of evaluations of actions
    public TransitionSet(StateSpace space, long maxEvaluations) {
        this.space = space;
        instance = space.instance();
        invoker = new ModelInvoker(instance);
        workLimit = new WorkLimit(space, maxEvaluations);
        space.openInitialRoutes().forEach(this::scheduleReceiveActions);
        instance.actions().forEach(this::scheduleEvaluation);
        var inboxTransitions = new ArrayList<LocalTransition>();
        int knownFactCount;
        do {
            while (!pendingEvaluations.isEmpty()) {
                pendingEvaluations
                        .remove()
                        .generateTransitions(workLimit, this::addPacketRoute, this::add);
            }
            knownFactCount = space.size();
            inboxTransitions.clear();
            generateInboxTransitions(inboxTransitions::add);
        } while (space.size() > knownFactCount);
        inboxTransitions.forEach(this::add);
        new FaultTransitions(space, workLimit, this::add).generateTransitions();
        ghostUpdates = new GhostUpdates(space, transitionsBySignature.keySet(), workLimit);
    }

    /// Returns the names of the model's actions, and of the faults that its setup allows.
    public static List<String> actionNames(Instance instance) {
        return Stream.concat(
                        instance.model().actions().stream().map(ActionType::name),
                        FaultTransitions.faultActionNames(instance.setup()).stream())
                .toList();
    }

    private IntStream hostsWithStateType(Class<?> stateType) {
        return IntStream.range(0, space.hostCount())
                .filter(hostIndex -> stateType.isAssignableFrom(instance.role(hostIndex).state()));
    }

    private void scheduleEvaluation(Instance.BoundAction action) {
        var actingHostIndices = hostsWithStateType(action.type().state());
        var otherHostIndices =
                action.type()
                        .other()
                        .map(type -> hostsWithStateType(type).toArray())
                        .orElse(new int[0]);
        int sharedSlot = space.sharedSlot();
        switch (action.action()) {
            case HostAction<?> _ ->
                    actingHostIndices.forEach(
                            hostIndex -> scheduleEvaluation(action, -1, hostIndex));
            case HostSharedAction<?, ?> _ ->
                    actingHostIndices.forEach(
                            hostIndex -> scheduleEvaluation(action, -1, hostIndex, sharedSlot));
            case PairAction<?, ?> _ ->
                    actingHostIndices.forEach(hostIndex ->
                            Arrays.stream(otherHostIndices)
                                    .filter(otherHostIndex -> otherHostIndex != hostIndex)
                                    .forEach(otherHostIndex ->
                                            scheduleEvaluation(
                                                    action, -1, hostIndex, otherHostIndex)));
            case SharedAction<?> _ -> scheduleEvaluation(action, -1, sharedSlot);
            case ReadHosts<?, ?> _ ->
                    scheduleEvaluation(
                            action, -1, Ints.concat(new int[] {sharedSlot}, otherHostIndices));
            case Receive<?, ?> _, ReadInbox<?, ?> _ -> {}
        }
    }

    private void scheduleEvaluation(Instance.BoundAction action, int receivedFactId, int... slots) {
        var actionTransitions =
                new ActionTransitions(
                        space, invoker, action, ImmutableIntArray.copyOf(slots), receivedFactId);
        workLimit.chargeEvaluations(actionTransitions.evaluationCount());
        workLimit.expectEvaluations(actionTransitions.estimateElementEvaluations());
        pendingEvaluations.add(actionTransitions);
    }

    private void scheduleReceiveActions(int factId) {
        var packet = space.packetOfFact(factId);
        int hostIndex = instance.indexOf(packet.destination());
        var roleStateType = instance.role(hostIndex).state();
        for (var action : instance.actions()) {
            if (action.action() instanceof Receive<?, ?>
                    && action.type().state().isAssignableFrom(roleStateType)
                    && action.type().message().orElseThrow().isInstance(packet.message())) {
                scheduleEvaluation(action, factId, receiverSlots(action, hostIndex));
            }
        }
    }

    /// Returns the slots that a receiving action of a host reads.
    private int[] receiverSlots(Instance.BoundAction action, int hostIndex) {
        return action.type().hasSharedComponent()
                ? new int[] {hostIndex, space.sharedSlot()}
                : new int[] {hostIndex};
    }

    private void addPacketRoute(Packet<?> packet) {
        space.openRoute(packet).forEach(this::scheduleReceiveActions);
    }

    private void generateInboxTransitions(Consumer<LocalTransition> transitionSink) {
        var inboxReaders = new ArrayList<ActionTransitions>();
        for (var action : instance.actions()) {
            if (action.action() instanceof ReadInbox<?, ?>) {
                hostsWithStateType(action.type().state())
                        .forEach(hostIndex ->
                                inboxReaders.add(
                                        new ActionTransitions(
                                                space,
                                                invoker,
                                                action,
                                                ImmutableIntArray.copyOf(
                                                        receiverSlots(action, hostIndex)),
                                                -1)));
            }
        }
        inboxReaders.forEach(actionTransitions ->
                workLimit.chargeEvaluations(actionTransitions.evaluationCount()));
        inboxReaders.forEach(actionTransitions ->
                actionTransitions.generateTransitions(
                        workLimit, this::addPacketRoute, transitionSink));
    }

    private void add(LocalTransition transition) {
        workLimit.chargeEvaluations(TRANSITION_STORAGE_COST);
        var sameSignatureTransitions =
                transitionsBySignature.computeIfAbsent(
                        transition.signature(), _ -> new ArrayList<>());
        var signature =
                sameSignatureTransitions.isEmpty()
                        ? transition.signature()
                        : sameSignatureTransitions.getFirst().signature();
        var internedTransition =
                new LocalTransition(
                        signature,
                        transition.factsBefore(),
                        transition.factsAfter(),
                        transition.guard(),
                        transition.domainViolation());
        sameSignatureTransitions.add(internedTransition);
        // Elements come last, and are more selective than the unsplit components.
        int position = space.elementReads().isPresent() ? transition.factsBefore().length() - 1 : 0;
        int requiredFactId =
                transition.factsBefore().isEmpty()
                        ? signature.receivedFactId()
                        : transition.factsBefore().get(position);
        transitionsByRequiredFact
                .computeIfAbsent(requiredFactId, _ -> new ArrayList<>())
                .add(internedTransition);
    }

    public Map<TransitionSignature, List<LocalTransition>> transitionsBySignature() {
        return transitionsBySignature;
    }

    public GhostUpdates ghostUpdates() {
        return ghostUpdates;
    }

    /// Returns the number of moves of an action.
    public long transitionCount(String actionName) {
        return transitionsBySignature.entrySet().stream()
                .filter(signatureEntry -> signatureEntry.getKey().actionName().equals(actionName))
                .mapToLong(signatureEntry -> signatureEntry.getValue().size())
                .sum();
    }

    /// Returns the steps of some actions from a state, or without actions the state itself.
    public Stream<FactStep> stepsOrState(BitSet state, Optional<Set<String>> actionNames) {
        return actionNames
                .map(selectedActions -> stepsFrom(state, selectedActions))
                .orElseGet(() -> Stream.of(FactStep.ofState(state)));
    }

    /// Returns the steps that some actions can take from a state.
    public Stream<FactStep> stepsFrom(BitSet state, Set<String> actionNames) {
        return state.stream()
                .boxed()
                .flatMap(factId ->
                        transitionsByRequiredFact.getOrDefault(factId, List.of()).stream())
                .filter(transition ->
                        transition.isEnabled(state)
                                && actionNames.contains(transition.signature().actionName()))
                .map(transition -> applyTransition(transition, state));
    }

    private FactStep applyTransition(LocalTransition transition, BitSet stateBefore) {
        var signature = transition.signature();
        var stateAfter = (BitSet) stateBefore.clone();
        transition.factsBefore().forEach(stateAfter::clear);
        transition.factsAfter().forEach(stateAfter::set);
        if (signature.consumesPacket()) {
            stateAfter.clear(
                    stateAfter.get(signature.receivedFactId() + 1)
                            ? signature.receivedFactId() + 1
                            : signature.receivedFactId());
        }
        boolean countsPacketCopies = instance.setup().network().consumes();
        signature
                .sentFactIds()
                .forEach(packet ->
                        stateAfter.set(
                                countsPacketCopies && stateAfter.get(packet)
                                        ? packet + 1
                                        : packet));
        var domainViolation =
                transition
                        .domainViolation()
                        .or(() -> ghostUpdates.applyUpdate(signature, stateAfter));
        return new FactStep(
                stateBefore,
                Optional.of(transition),
                domainViolation.isEmpty() ? Optional.of(stateAfter) : Optional.empty(),
                domainViolation);
    }

    /// Returns the name of the action that takes a step.
    public static String actionNameOf(Step step) {
        return switch (step) {
            case Step.Taken hostStep -> hostStep.action().getClass().getSimpleName();
            case Step.Shared(var action) -> action.getClass().getSimpleName();
            case Step.Drop _ -> PACKET_LOSS_LABEL;
            case Step.Duplicate _ -> FaultTransitions.DUPLICATION_LABEL;
            case Step.Crash _ -> FaultTransitions.CRASH_LABEL;
            case Step.Environmental _ -> FaultTransitions.ENVIRONMENT_LABEL;
        };
    }
}
