package dev.ironwright.invariants.induction.sample;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.internal.simulation.RandomSteps;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.StateVectorCodec;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.monitor.ClaimMonitor;
import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.budget.Work;
import dev.ironwright.invariants.induction.formula.FactTable;
import dev.ironwright.invariants.induction.formula.SecondCopy;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/// Steps through the reachable states of an instance, and numbers the facts that occur in them.
public final class StateWalker implements FactTable {
    private final Tables transitionTables;
    private final ClaimMonitor claims;
    private final RandomSteps steps;
    private final List<Object> facts = new ArrayList<>();
    private final Map<Object, Integer> idsByFact = new HashMap<>();
    private final Map<Long, int[]> factIdsBySlotValue = new HashMap<>();
    private @Nullable Mistake firstError;

    /// A reachable state, linked to the state from which it was reached.
    public static final class StateNode {
        private final int[] stateVector;
        private final @Nullable StateNode parent;
        private final @Nullable Step incomingStep;

        private StateNode(
                int[] stateVector, @Nullable StateNode parent, @Nullable Step incomingStep) {
            this.stateVector = stateVector;
            this.parent = parent;
            this.incomingStep = incomingStep;
        }

        Optional<StateNode> parent() {
            return Optional.ofNullable(parent);
        }

        /// Returns the step that led to this state, which must not be initial.
        Step incomingStep() {
            return Objects.requireNonNull(incomingStep);
        }
    }

    public StateWalker(Instance instance) {
        transitionTables = new Tables(instance);
        claims = new ClaimMonitor(transitionTables);
        steps = new RandomSteps(transitionTables);
    }

    public List<StateNode> initialStates() {
        return transitionTables.initial().stream()
                .map(stateVector -> new StateNode(stateVector, null, null))
                .toList();
    }

    /// Returns the successors of a state: none if a constraint prunes it, or if model code fails.
    public List<StateNode> successors(StateNode sourceState) {
        return tryModelCode(() -> expand(sourceState)).orElse(List.of());
    }

    private List<StateNode> expand(StateNode sourceState) {
        if (isPruned(sourceState)) {
            return List.of();
        }
        var successors = steps.changesOf(sourceState.stateVector);
        Work.SAMPLED_SUCCESSOR.charge(successors.size());
        return Values.map(successors, it -> new StateNode(it.state(), sourceState, it.step()));
    }

    /// Returns the one of the [#successors] that a chooser selects.
    Optional<StateNode> successor(StateNode sourceState, RandomSteps.Chooser chooser) {
        return tryModelCode(() ->
                        isPruned(sourceState)
                                ? Optional.<RandomSteps.Successor>empty()
                                : steps.take(sourceState.stateVector, chooser))
                .flatMap(it -> it)
                .map(it -> new StateNode(it.state(), sourceState, it.step()));
    }

    private boolean isPruned(StateNode state) {
        return !claims.admits(Arrival.at(state.stateVector));
    }

    /// Returns whether a state violates an invariant of the instance.
    boolean violatesInvariant(StateNode state) {
        return tryModelCode(() ->
                        claims.firstViolatedInvariant(Arrival.at(state.stateVector))
                                != Monitor.NONE)
                .orElse(true);
    }

    private <T> Optional<T> tryModelCode(Supplier<T> modelCode) {
        try {
            return Optional.of(
                    HangGuard.invokeModelCode(
                            () -> Mistake.Site.of(instance().model().type(), "step"), modelCode));
        } catch (MistakeException e) {
            firstError = Objects.requireNonNullElse(firstError, e.mistake());
            return Optional.empty();
        }
    }

    /// Returns whether model code failed in a visited state, so that successors may be missing.
    public boolean modelCodeFailed() {
        return firstError != null;
    }

    /// Returns the first error of model code in a visited state.
    Optional<Mistake> firstError() {
        return Optional.ofNullable(firstError);
    }

    public long fingerprint(StateNode state) {
        return transitionTables.fingerprint(state.stateVector);
    }

    /// Returns the ids of the facts that hold in a state.
    public int[] factIdsOf(StateNode state) {
        var factIds = ImmutableIntArray.builder();
        for (int hostIndex = 0; hostIndex < transitionTables.hosts(); hostIndex++) {
            int slot = hostIndex;
            addFactsOfSlot(factIds, state, slot, valueId -> hostFacts(slot, valueId));
        }
        if (transitionTables.hasShared()) {
            addFactsOfSlot(
                    factIds,
                    state,
                    transitionTables.sharedSlot(),
                    valueId -> List.of(transitionTables.shared(valueId)));
        }
        if (transitionTables.hasGhost()) {
            addFactsOfSlot(
                    factIds,
                    state,
                    transitionTables.ghostSlot(),
                    valueId -> List.of(transitionTables.ghost(valueId)));
        }
        if (transitionTables.hasEnvironment()) {
            addFactsOfSlot(
                    factIds,
                    state,
                    transitionTables.environmentSlot(),
                    valueId -> List.of(transitionTables.environment(valueId)));
        }
        for (var channel : transitionTables.channels()) {
            addFactsOfSlot(
                    factIds,
                    state,
                    channel.slot(),
                    valueId -> withSecondCopyFacts(channel.packets(valueId)));
        }
        return factIds.build().toArray();
    }

    private void addFactsOfSlot(
            ImmutableIntArray.Builder collectedIds,
            StateNode state,
            int slot,
            IntFunction<List<?>> decodeFacts) {
        int valueId = state.stateVector[slot];
        collectedIds.addAll(
                factIdsBySlotValue.computeIfAbsent(
                        (long) valueId * transitionTables.width() + slot,
                        _ ->
                                decodeFacts.apply(valueId).stream()
                                        .mapToInt(this::internFact)
                                        .toArray()));
    }

    private List<?> hostFacts(int hostIndex, int stateId) {
        return List.of(
                new At<>(
                        transitionTables.hostId(hostIndex),
                        transitionTables.state(hostIndex, stateId)));
    }

    private static List<?> withSecondCopyFacts(List<Packet<?>> packets) {
        var packetFacts = new LinkedHashSet<>();
        for (var packet : packets) {
            if (!packetFacts.add(packet)) {
                packetFacts.add(new SecondCopy(packet));
            }
        }
        return List.copyOf(packetFacts);
    }

    private int internFact(Object fact) {
        return idsByFact.computeIfAbsent(
                fact,
                _ -> {
                    facts.add(fact);
                    return facts.size() - 1;
                });
    }

    /// Returns the execution that led to a state.
    public Trace traceTo(StateNode lastState) {
        var stateDecoder = new StateVectorCodec(transitionTables);
        var transitions = new ArrayList<Trace.Transition>();
        var node = lastState;
        while (node.parent != null) {
            transitions.add(
                    new Trace.Transition(
                            node.incomingStep(), stateDecoder.decode(node.stateVector)));
            node = node.parent;
        }
        return new Trace(stateDecoder.decode(node.stateVector), transitions.reversed());
    }

    @Override
    public Instance instance() {
        return transitionTables.instance();
    }

    @Override
    public int size() {
        return facts.size();
    }

    @Override
    public Object factAt(int id) {
        return facts.get(id);
    }
}
