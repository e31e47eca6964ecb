package dev.ironwright.diagrams.picture;

import com.google.common.collect.Sets;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.StateVectorCodec;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.reports.Inboxes;

import org.jspecify.annotations.Nullable;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/// Selects the packets worth drawing. A duplicating network retains every packet ever sent, and
/// most of them are obsolete. A packet is pending if its delivery would change the state, or if
/// it waits in an inbox that no step has been able to read since it was sent.
final class PendingPackets {

    private final Instance instance;
    private final Tables transitionTables;
    private final StateVectorCodec stateCodec;
    private final Row[] transitionRows;
    private final Set<Packet<?>> unreadPackets = new HashSet<>();
    private @Nullable Set<Packet<?>> previousNetwork;

    PendingPackets(Instance instance) {
        this.instance = instance;
        transitionTables = new Tables(instance);
        stateCodec = new StateVectorCodec(transitionTables);
        transitionRows = new Row[transitionTables.rowsAtMost()];
    }

    /// Returns the pending packets of the next state of a trace. Packets of the first state count
    /// as read, since their history is unknown.
    Set<Packet<?>> advanceTo(GlobalState state) {
        var packetsInFlight = Set.copyOf(state.network());
        if (previousNetwork != null) {
            Sets.difference(packetsInFlight, previousNetwork).stream()
                    .filter(this::staysInInbox)
                    .forEach(unreadPackets::add);
        }
        previousNetwork = packetsInFlight;
        var deliverablePackets = pendingPacketsIn(state);
        unreadPackets.retainAll(packetsInFlight);
        unreadPackets.removeAll(deliverablePackets);
        return Sets.union(deliverablePackets, unreadPackets).immutableCopy();
    }

    /// Returns true if no `Receive` action handles the packet's message type, so that the
    /// packet is never delivered individually. For example, votes may only be read together
    /// from the inbox, and replies may only be read by invariants.
    private boolean staysInInbox(Packet<?> packet) {
        return instance.model().actions().stream()
                .filter(action -> Receive.class.isAssignableFrom(action.record()))
                .flatMap(action -> action.message().stream())
                .noneMatch(messageType -> messageType.isInstance(packet.message()));
    }

    /// Returns the pending packets of a state. All packets count as pending on a
    /// non-duplicating network, and if a step of the model fails.
    Set<Packet<?>> pendingPacketsIn(GlobalState state) {
        if (instance.setup().network().consumes()) {
            return Set.copyOf(state.network());
        }
        try {
            return deliverablePackets(withoutFaults(state));
        } catch (MistakeException _) {
            return Set.copyOf(state.network());
        }
    }

    /// Returns the state with all hosts up and no partition, so that packets to a crashed or
    /// unreachable host still count as deliverable.
    private static GlobalState withoutFaults(GlobalState state) {
        return new GlobalState(
                state.hosts(),
                state.network(),
                state.shared(),
                state.ghost(),
                state.environment()
                        .map(it -> new Environment(it.left(), Set.of(), Set.of(), it.clocks())));
    }

    private Set<Packet<?>> deliverablePackets(GlobalState state) {
        var stateVector = stateCodec.encode(state);
        var successor = new Arrival(transitionTables.width());
        var pendingPackets = new HashSet<Packet<?>>();
        int rowCount = transitionTables.rowsOf(stateVector, transitionRows);
        for (int rowIndex = 0; rowIndex < rowCount; rowIndex++) {
            for (int i = 0; i < transitionRows[rowIndex].moving(); i++) {
                int transitionIndex = transitionRows[rowIndex].moving(i);
                if (transitionRows[rowIndex].event(transitionIndex).step()
                        instanceof Step.Taken(var host, var action, var receivedPacket, var _)) {
                    transitionTables.apply(
                            stateVector, transitionRows[rowIndex], transitionIndex, successor);
                    if (changesNonGhostState(successor)) {
                        pendingPackets.addAll(packetsReadBy(host, action, receivedPacket, state));
                    }
                }
            }
        }
        return pendingPackets;
    }

    /// Returns whether a step changes anything other than the ghost variables.
    private boolean changesNonGhostState(Arrival successor) {
        return IntStream.range(0, successor.changes())
                .map(successor::changed)
                .anyMatch(slot -> slot != transitionTables.ghostSlot());
    }

    /// Returns the packets that a step reads: the one it receives, or its whole inbox.
    private List<Packet<?>> packetsReadBy(
            HostId host, Action<?> action, Optional<Packet<?>> receivedPacket, GlobalState state) {
        return action instanceof ReadInbox<?, ?>
                ? state.network().stream()
                        .filter(packet -> packet.destination().equals(host))
                        .filter(packet ->
                                Inboxes.actionReadsMessage(instance, action, packet.message()))
                        .toList()
                : receivedPacket.stream().<Packet<?>>map(packet -> packet).toList();
    }
}
