package dev.ironwright.explorer.partialorder;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.equivalence.StateEquivalence;
import dev.ironwright.explorer.ids.StableHash;
import dev.ironwright.explorer.steps.ModelInvoker;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Instance.BoundAction;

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
final class KnownLocalSteps {

    private final Instance instance;

    /// Not the invoker of the tables, because a hang on an unreachable input is no model error.
    private final ModelInvoker invoker;

    private final int maxEvaluations;
    private final SentPackets sends;
    private final List<Host> hosts = new ArrayList<>();
    private final StateEquivalence equivalence;
    private final Map<Object, Integer> packetIds = new HashMap<>();
    private final List<Packet<?>> packets = new ArrayList<>();
    private int evaluations;

    /// Thrown when building the local state graphs exceeds the limit on action evaluations.
    static final class EvaluationLimitException extends RuntimeException {
        private static final long serialVersionUID = 1;

        EvaluationLimitException(String reason) {
            super(reason);
        }
    }

    /// The states, steps and outcomes discovered so far for one host.
    private static final class Host {
        final Map<Object, Integer> ids = new HashMap<>();
        final List<Object> states = new ArrayList<>();
        final List<Element> localActions = new ArrayList<>();
        final Map<Integer, Element> received = new HashMap<>();

        /// The outcomes by state id and element key. The key of a delivery is its packet id,
        /// and local actions have the keys -1, -2 and so on.
        final List<Map<Integer, LocalOutcomes>> outcomeTable = new ArrayList<>();

        /// Whether each element is enabled, even without an effect, indexed like `outcomeTable`.
        final List<Map<Integer, Boolean>> accepted = new ArrayList<>();
    }

    /// Signals that a step produced a state or packet that the search has not reached yet.
    private static final class UnknownException extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    KnownLocalSteps(Instance instance, int maxEvaluations) {
        this.instance = instance;
        equivalence = StateEquivalence.of(instance.model());
        this.maxEvaluations = maxEvaluations;
        invoker = new ModelInvoker(instance);
        sends =
                new SentPackets(
                        instance.setup().network(),
                        id -> instance.indexOf(packets.get(id).destination()));
        for (int host = 0; host < instance.hosts().size(); host++) {
            var hostData = new Host();
            for (var action : instance.actions()) {
                if (action.action() instanceof HostAction<?> && appliesTo(action, host)) {
                    hostData.localActions.add(new Element(List.of(action), Optional.empty()));
                }
            }
            hosts.add(hostData);
        }
    }

    private boolean appliesTo(BoundAction action, int host) {
        return action.type().state().isAssignableFrom(instance.role(host).state());
    }

    /// Returns the local graphs of these host states and packets.
    ///
    /// @param states the states of each host; those of the previous call must be a prefix
    /// @throws TooMuchException if the limit on action evaluations is exceeded
    LocalGraph of(List<List<Object>> states, List<Packet<?>> sentPackets) {
        for (int host = 0; host < hosts.size(); host++) {
            var hostStates = states.get(host);
            for (int id = hosts.get(host).states.size(); id < hostStates.size(); id++) {
                addState(hosts.get(host), hostStates.get(id));
            }
        }
        sentPackets.forEach(this::addPacket);
        var graphs = new ArrayList<HostGraph>();
        for (int host = 0; host < hosts.size(); host++) {
            evaluateMissing(host);
            graphs.add(graph(hosts.get(host)));
        }
        return new LocalGraph(instance, sends, graphs, packets);
    }

    private void addState(Host hostData, Object state) {
        hostData.ids.put(equivalence.wrap(state), hostData.states.size());
        hostData.states.add(state);
        hostData.outcomeTable.add(new HashMap<>());
        hostData.accepted.add(new HashMap<>());
    }

    private void addPacket(Packet<?> packet) {
        if (packetIds.putIfAbsent(equivalence.wrap(packet), packets.size()) != null) {
            return;
        }
        packets.add(packet);
        int to = instance.indexOf(packet.destination());
        var receiveActions =
                instance.actions().stream()
                        .filter(action -> action.action() instanceof Receive<?, ?>)
                        .filter(action -> appliesTo(action, to))
                        .filter(action ->
                                action.type().message().orElseThrow().isInstance(packet.message()))
                        .toList();
        hosts.get(to)
                .received
                .put(packets.size() - 1, new Element(receiveActions, Optional.of(packet)));
    }

    private void evaluateMissing(int host) {
        var hostData = hosts.get(host);
        for (int state = 0; state < hostData.states.size(); state++) {
            for (int i = 0; i < hostData.localActions.size(); i++) {
                evaluateMissing(host, state, -1 - i, hostData.localActions.get(i));
            }
            for (var entry : hostData.received.entrySet()) {
                evaluateMissing(host, state, entry.getKey(), entry.getValue());
            }
        }
    }

    private void evaluateMissing(int host, int state, int key, Element element) {
        var hostData = hosts.get(host);
        var cached = hostData.outcomeTable.get(state).get(key);
        if (cached != null ? cached.fails() : !hostData.accepted.get(state).containsKey(key)) {
            var anyEnabled = new BitSet();
            var elementOutcomes = cell(host, hostData.states.get(state), element, anyEnabled);
            hostData.accepted.get(state).put(key, elementOutcomes.fails() || !anyEnabled.isEmpty());
            if (elementOutcomes.fails() || !elementOutcomes.moves().isEmpty()) {
                hostData.outcomeTable.get(state).put(key, elementOutcomes);
            }
        }
    }

    /// Builds a host's local state graph. Deliveries are sorted by message hash and sender, so
    /// that the graph does not depend on the order in which packets were discovered.
    private HostGraph graph(Host hostData) {
        var keys = new ArrayList<Integer>();
        IntStream.range(0, hostData.localActions.size()).forEach(i -> keys.add(-1 - i));
        hostData.received.keySet().stream()
                .sorted(
                        Comparator.<Integer>comparingLong(
                                        p -> StableHash.of(packets.get(p).message()))
                                .thenComparing(p -> packets.get(p).source()))
                .forEach(keys::add);
        var elements =
                Stream.concat(
                                hostData.localActions.stream(),
                                keys.stream()
                                        .skip(hostData.localActions.size())
                                        .map(hostData.received::get))
                        .toList();
        var outcomesByState = new ArrayList<Map<Integer, LocalOutcomes>>();
        var enabledByState = new ArrayList<BitSet>();
        for (int state = 0; state < hostData.states.size(); state++) {
            var outcomes = new HashMap<Integer, LocalOutcomes>();
            var anyEnabled = new BitSet();
            for (int e = 0; e < keys.size(); e++) {
                var elementOutcomes = hostData.outcomeTable.get(state).get(keys.get(e));
                if (elementOutcomes != null) {
                    outcomes.put(e, elementOutcomes);
                }
                anyEnabled.set(e, hostData.accepted.get(state).getOrDefault(keys.get(e), false));
            }
            outcomesByState.add(outcomes);
            enabledByState.add(anyEnabled);
        }
        return new HostGraph(
                hostData.states, elements, outcomesByState, enabledByState, equivalence);
    }

    /// Evaluates one local action or packet delivery in a host state. Returns `FAILING` if an
    /// action throws, or produces a state or packet that is not yet known.
    ///
    /// @param anyEnabled its bit 0 is set if some action is enabled
    private LocalOutcomes cell(int host, Object state, Element element, BitSet anyEnabled) {
        var moves = new ArrayList<LocalOutcomes.Move>();
        try {
            for (var action : element.actions()) {
                for (var move : movesOf(action.action(), state, element, host)) {
                    anyEnabled.set(0);
                    add(moves, host, state, new ActionMove(action, move, element.packet()));
                }
            }
        } catch (EvaluationLimitException e) {
            throw e;
        } catch (RuntimeException | StackOverflowError | AssertionError | LinkageError _) {
            return LocalOutcomes.FAILING;
        }
        return new LocalOutcomes(List.copyOf(moves), false);
    }

    private record ActionMove(BoundAction action, Outcome.Move<?> move, Optional<Packet<?>> read) {}

    private void add(
            List<LocalOutcomes.Move> moves, int host, Object state, ActionMove actionMove) {
        if (actionMove.move.shared().isPresent()) {
            throw new UnknownException();
        }
        var hostId = instance.hosts().get(host);
        var sentPackets = new ArrayList<Packet<?>>();
        for (var send : actionMove.move.sent()) {
            sentPackets.add(new Packet<>(hostId, send.to(), send.message()));
        }
        var ids =
                sentPackets.stream()
                        .mapToInt(packet -> requireKnownId(packetIds, packet))
                        .toArray();
        var observed =
                isObservedByGhost(
                        new Step.Taken(
                                hostId, actionMove.action.action(), actionMove.read, sentPackets));
        var consumes = actionMove.read.isPresent() && instance.setup().network().consumes();
        if (!observed
                && !consumes
                && ids.length == 0
                && equivalence.equivalent(actionMove.move.next(), state)) {
            return; // Stuttering steps are not part of the graph.
        }
        int action = instance.actions().indexOf(actionMove.action);
        moves.add(
                new LocalOutcomes.Move(
                        requireKnownId(hosts.get(host).ids, actionMove.move.next()),
                        sends.of(IntStream.of(ids)),
                        ImmutableIntArray.copyOf(
                                IntStream.concat(IntStream.of(action), IntStream.of(ids))),
                        observed));
    }

    private int requireKnownId(Map<?, Integer> ids, Object value) {
        var id = ids.get(equivalence.wrap(value));
        if (id == null) {
            throw new UnknownException();
        }
        return id;
    }

    private boolean isObservedByGhost(Step.Taken step) {
        return instance.setup().ghost().filter(ghost -> invoker.sees(ghost, step)).isPresent();
    }

    private List<? extends Outcome.Move<?>> movesOf(
            Action<?> action, Object state, Element element, int host) {
        if (evaluations++ >= maxEvaluations) {
            throw new EvaluationLimitException(
                    "the hosts have too many states for dependency analysis");
        }
        return switch (evaluate(action, state, element, host)) {
            case Outcome.Skip<?> _ -> List.of();
            case Outcome.Stay<?> _ -> List.of(Outcome.to(state));
            case Outcome.Move<?> move -> List.of(move);
            case Outcome.OneOf<?>(var moves) -> moves;
        };
    }

    private Outcome<?> evaluate(Action<?> action, Object state, Element element, int host) {
        var localContext = instance.local(host);
        var actionInput = element.packet().<Object>map(packet -> packet).orElse(state);
        var outcome = invoker.invoke(action, state, actionInput, localContext);
        return invoker.applyStepConstraints(action, state, actionInput, localContext, outcome);
    }
}
