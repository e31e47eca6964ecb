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
    public static final String LOSS = "(packet lost)";

    /// The cost of storing and encoding a move, in evaluations of an action.
    static final int COST_OF_A_MOVE = 12;

    private final StateSpace space;
    private final Instance instance;
    private final ModelInvoker invoker;
    private final WorkLimit workLimit;
    private final Deque<ActionMoves> pendingEvaluations = new ArrayDeque<>();
    private final Map<TransitionSignature, List<LocalTransition>> transitionsByLabel =
            new LinkedHashMap<>();
    private final Map<Integer, List<LocalTransition>> transitionsByFirstFact = new HashMap<>();
    private final GhostUpdates ghostUpdates;

    /// @param limit the maximum number of evaluations of actions
    public TransitionSet(StateSpace space, long limit) {
        this.space = space;
        instance = space.instance();
        invoker = new ModelInvoker(instance);
        workLimit = new WorkLimit(space, limit);
        space.openInitial().forEach(this::scheduleReceiveActions);
        instance.actions().forEach(this::schedule);
        var inboxTransitions = new ArrayList<LocalTransition>();
        int knownFacts;
        do {
            while (!pendingEvaluations.isEmpty()) {
                pendingEvaluations.remove().generate(this::addPacketRoute, this::add);
            }
            knownFacts = space.size();
            inboxTransitions.clear();
            readInboxes(inboxTransitions::add);
        } while (space.size() > knownFacts);
        inboxTransitions.forEach(this::add);
        new FaultMoves(space, workLimit, this::add).generate();
        ghostUpdates = new GhostUpdates(space, transitionsByLabel.keySet(), workLimit);
    }

    /// Returns the names of the model's actions, and of the faults that its setup allows.
    public static List<String> actions(Instance instance) {
        return Stream.concat(
                        instance.model().actions().stream().map(ActionType::name),
                        FaultMoves.names(instance.setup()).stream())
                .toList();
    }

    private IntStream hosts(Class<?> state) {
        return IntStream.range(0, space.hosts())
                .filter(host -> state.isAssignableFrom(instance.role(host).state()));
    }

    private void schedule(Instance.BoundAction action) {
        var actingHosts = hosts(action.type().state());
        var otherHosts =
                action.type().other().map(type -> hosts(type).toArray()).orElse(new int[0]);
        int shared = space.sharedSlot();
        switch (action.action()) {
            case HostAction<?> _ -> actingHosts.forEach(host -> schedule(action, -1, host));
            case HostSharedAction<?, ?> _ ->
                    actingHosts.forEach(host -> schedule(action, -1, host, shared));
            case PairAction<?, ?> _ ->
                    actingHosts.forEach(host ->
                            Arrays.stream(otherHosts)
                                    .filter(other -> other != host)
                                    .forEach(other -> schedule(action, -1, host, other)));
            case SharedAction<?> _ -> schedule(action, -1, shared);
            case ReadHosts<?, ?> _ ->
                    schedule(action, -1, Ints.concat(new int[] {shared}, otherHosts));
            case Receive<?, ?> _, ReadInbox<?, ?> _ -> {}
        }
    }

    private void schedule(Instance.BoundAction action, int receivedFact, int... slots) {
        var moves =
                new ActionMoves(
                        space, invoker, action, ImmutableIntArray.copyOf(slots), receivedFact);
        workLimit.charge(moves.cost());
        pendingEvaluations.add(moves);
    }

    private void scheduleReceiveActions(int fact) {
        var packet = space.packet(fact);
        int host = instance.indexOf(packet.destination());
        var role = instance.role(host).state();
        for (var action : instance.actions()) {
            if (action.action() instanceof Receive<?, ?>
                    && action.type().state().isAssignableFrom(role)
                    && action.type().message().orElseThrow().isInstance(packet.message())) {
                schedule(action, fact, host);
            }
        }
    }

    private void addPacketRoute(Packet<?> packet) {
        space.open(packet).forEach(this::scheduleReceiveActions);
    }

    private void readInboxes(Consumer<LocalTransition> out) {
        var readers = new ArrayList<ActionMoves>();
        for (var action : instance.actions()) {
            if (action.action() instanceof ReadInbox<?, ?>) {
                hosts(action.type().state())
                        .forEach(host ->
                                readers.add(
                                        new ActionMoves(
                                                space,
                                                invoker,
                                                action,
                                                ImmutableIntArray.of(host),
                                                -1)));
            }
        }
        readers.forEach(moves -> workLimit.charge(moves.cost()));
        readers.forEach(moves -> moves.generate(this::addPacketRoute, out));
    }

    private void add(LocalTransition move) {
        workLimit.charge(COST_OF_A_MOVE);
        var withSameLabel =
                transitionsByLabel.computeIfAbsent(move.label(), _ -> new ArrayList<>());
        var label = withSameLabel.isEmpty() ? move.label() : withSameLabel.getFirst().label();
        var sharedLabelTransition =
                new LocalTransition(
                        label, move.before(), move.after(), move.guard(), move.escape());
        withSameLabel.add(sharedLabelTransition);
        int key = move.before().isEmpty() ? label.received() : move.before().get(0);
        transitionsByFirstFact
                .computeIfAbsent(key, _ -> new ArrayList<>())
                .add(sharedLabelTransition);
    }

    public Map<TransitionSignature, List<LocalTransition>> byLabel() {
        return transitionsByLabel;
    }

    public GhostUpdates ghost() {
        return ghostUpdates;
    }

    /// Returns the number of moves of an action.
    public long count(String action) {
        return transitionsByLabel.entrySet().stream()
                .filter(each -> each.getKey().action().equals(action))
                .mapToLong(each -> each.getValue().size())
                .sum();
    }

    /// Returns the steps of some actions from a state, or without actions the state itself.
    public Stream<FactStep> stepsOrState(BitSet state, Optional<Set<String>> actions) {
        return actions.map(names -> from(state, names))
                .orElseGet(() -> Stream.of(FactStep.at(state)));
    }

    /// Returns the steps that some actions can take from a state.
    public Stream<FactStep> from(BitSet state, Set<String> actions) {
        return state.stream()
                .boxed()
                .flatMap(fact -> transitionsByFirstFact.getOrDefault(fact, List.of()).stream())
                .filter(move -> move.isEnabled(state) && actions.contains(move.label().action()))
                .map(move -> apply(move, state));
    }

    private FactStep apply(LocalTransition move, BitSet before) {
        var label = move.label();
        var after = (BitSet) before.clone();
        move.before().forEach(after::clear);
        move.after().forEach(after::set);
        if (label.consumes()) {
            after.clear(after.get(label.received() + 1) ? label.received() + 1 : label.received());
        }
        boolean countsCopies = instance.setup().network().consumes();
        label.sent()
                .forEach(packet ->
                        after.set(countsCopies && after.get(packet) ? packet + 1 : packet));
        var escape = move.escape().or(() -> ghostUpdates.apply(label, after));
        return new FactStep(
                before,
                Optional.of(move),
                escape.isEmpty() ? Optional.of(after) : Optional.empty(),
                escape);
    }

    /// Returns the name of the action that takes a step.
    public static String actionOf(Step step) {
        return switch (step) {
            case Step.Taken taken -> taken.action().getClass().getSimpleName();
            case Step.Shared(var action) -> action.getClass().getSimpleName();
            case Step.Drop _ -> LOSS;
            case Step.Duplicate _ -> FaultMoves.DUPLICATION;
            case Step.Crash _ -> FaultMoves.CRASH;
            case Step.Environmental _ -> FaultMoves.ENVIRONMENT;
        };
    }
}
