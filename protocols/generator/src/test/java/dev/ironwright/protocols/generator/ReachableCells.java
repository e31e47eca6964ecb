package dev.ironwright.protocols.generator;

import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.model.Cell;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Instance.BoundAction;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Computes conformance test cases without the model checker. It overapproximates the reachable
/// host states by allowing any sent packet to arrive at any time.
final class ReachableCells {

    private record HostState(int host, Object state) {}

    private record Input(BoundAction action, HostState state) {}

    private final Instance instance;
    private final int limit;
    private final Set<HostState> states = new LinkedHashSet<>();
    private final Set<Packet<?>> packets = new LinkedHashSet<>();
    private final Set<Cell> cells = new LinkedHashSet<>();

    /// The number of packets that each action has already received in each state.
    private final Map<Input, Integer> receivedCounts = new HashMap<>();

    private ReachableCells(Instance instance, int limit) {
        this.instance = instance;
        this.limit = limit;
    }

    /// @param limit the number of cells at which to stop
    static List<Cell> cells(Instance instance, int limit) {
        var closure = new ReachableCells(instance, limit);
        closure.start();
        int before;
        do {
            before = closure.cells.size();
            for (var state : List.copyOf(closure.states)) {
                instance.actions().forEach(action -> closure.evaluate(action, state));
            }
        } while (closure.cells.size() > before && before < limit);
        return List.copyOf(closure.cells);
    }

    private void start() {
        for (int host = 0; host < instance.hosts().size(); host++) {
            addSuccessors(host, instance.role(host).start().apply(instance.local(host)));
        }
    }

    private void addSuccessors(int host, Outcome<?> outcome) {
        switch (outcome) {
            case Outcome.Move<?> move -> addSuccessors(host, move);
            case Outcome.OneOf<?>(var moves) -> moves.forEach(move -> addSuccessors(host, move));
            case Outcome.Skip<?> _, Outcome.Stay<?> _ -> {}
        }
    }

    private void addSuccessors(int host, Outcome.Move<?> move) {
        states.add(new HostState(host, move.next()));
        for (var send : move.sent()) {
            packets.add(new Packet<>(instance.hosts().get(host), send.to(), send.message()));
        }
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private void evaluate(BoundAction bound, HostState hostState) {
        if (!bound.type().state().isInstance(hostState.state()) || cells.size() >= limit) {
            return;
        }
        var local = instance.local(hostState.host());
        switch (bound.action()) {
            case HostAction action ->
                    addCell(
                            bound,
                            hostState,
                            Optional.empty(),
                            action.step(hostState.state(), local));
            case Receive action -> {
                var input = new Input(bound, hostState);
                var receivable = packetsFor(hostState, bound);
                int receivedCount = receivedCounts.getOrDefault(input, 0);
                receivedCounts.put(input, receivable.size());
                for (var packet : receivable.subList(receivedCount, receivable.size())) {
                    addCell(
                            bound,
                            hostState,
                            Optional.of(packet),
                            action.step(hostState.state(), packet, local));
                }
            }
            case ReadInbox action -> {
                for (var inbox : inboxes(hostState, bound, action)) {
                    addCell(
                            bound,
                            hostState,
                            Optional.of(inbox),
                            action.step(hostState.state(), inbox, local));
                }
            }
            default -> throw new IllegalArgumentException("not of a host: " + bound);
        }
    }

    private List<Packet<?>> packetsFor(HostState hostState, BoundAction action) {
        var type = action.type().message().orElseThrow();
        return List.copyOf(packets).stream()
                .filter(packet -> packet.destination().equals(id(hostState)))
                .filter(packet -> type.isInstance(packet.message()))
                .toList();
    }

    private HostId id(HostState hostState) {
        return instance.hosts().get(hostState.host());
    }

    /// Returns the inboxes with which to test the action: one with no packets, one with the
    /// first packet that the action can read, one with the first two, and so on.
    @SuppressWarnings({"unchecked", "rawtypes"})
    private List<Inbox> inboxes(HostState hostState, BoundAction action, ReadInbox inboxAction) {
        var read = new ArrayList<Packet<Message>>();
        var prefixes = new ArrayList<Inbox>(List.of(new Inbox<>(id(hostState), List.of())));
        for (var packet : packetsFor(hostState, action)) {
            if (inboxAction.reads((Message) packet.message())) {
                read.add((Packet<Message>) packet);
                prefixes.add(new Inbox<>(id(hostState), read));
            }
        }
        return prefixes;
    }

    private void addCell(
            BoundAction bound, HostState hostState, Optional<Object> read, Outcome<?> outcome) {
        cells.add(
                new Cell(
                        Optional.of(id(hostState)),
                        bound.action(),
                        hostState.state(),
                        read,
                        outcome));
        addSuccessors(hostState.host(), outcome);
    }
}
