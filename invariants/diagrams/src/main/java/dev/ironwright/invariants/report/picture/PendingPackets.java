package dev.ironwright.invariants.report.picture;

import com.google.common.collect.Sets;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.explorer.tables.Values;
import dev.ironwright.invariants.report.Inboxes;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;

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
    private final Tables tables;
    private final Values values;
    private final Row[] transitionRows;
    private final Set<Packet<?>> unreadPackets = new HashSet<>();
    private @Nullable Set<Packet<?>> previousNetwork;

    PendingPackets(Instance instance) {
        this.instance = instance;
        tables = new Tables(instance);
        values = new Values(tables);
        transitionRows = new Row[tables.rowsAtMost()];
    }

    /// Returns the pending packets of the next state of a trace. Packets of the first state count
    /// as read, since their history is unknown.
    Set<Packet<?>> next(GlobalState state) {
        var network = Set.copyOf(state.network());
        if (previousNetwork != null) {
            Sets.difference(network, previousNetwork).stream()
                    .filter(this::staysInInbox)
                    .forEach(unreadPackets::add);
        }
        previousNetwork = network;
        var deliverable = of(state);
        unreadPackets.retainAll(network);
        unreadPackets.removeAll(deliverable);
        return Sets.union(deliverable, unreadPackets).immutableCopy();
    }

    /// Returns whether no `Receive` action handles the packet's message type. Examples are
    /// votes that are read together from an inbox, and replies that only invariants inspect.
    private boolean staysInInbox(Packet<?> packet) {
        return instance.model().actions().stream()
                .filter(action -> Receive.class.isAssignableFrom(action.record()))
                .flatMap(action -> action.message().stream())
                .noneMatch(type -> type.isInstance(packet.message()));
    }

    /// Returns the pending packets of a state. All packets count as pending on a
    /// non-duplicating network, and if a step of the model fails.
    Set<Packet<?>> of(GlobalState state) {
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
        var stateVector = values.idsOf(state);
        var after = new Arrival(tables.width());
        var pending = new HashSet<Packet<?>>();
        int rowCount = tables.rowsOf(stateVector, transitionRows);
        for (int r = 0; r < rowCount; r++) {
            for (int i = 0; i < transitionRows[r].moving(); i++) {
                int transition = transitionRows[r].moving(i);
                if (transitionRows[r].event(transition).step()
                        instanceof Step.Taken(var host, var action, var received, var _)) {
                    tables.apply(stateVector, transitionRows[r], transition, after);
                    if (changesNonGhostState(after)) {
                        pending.addAll(packetsReadBy(host, action, received, state));
                    }
                }
            }
        }
        return pending;
    }

    /// Returns whether a step changes anything other than the ghost variables.
    private boolean changesNonGhostState(Arrival after) {
        return IntStream.range(0, after.changes())
                .map(after::changed)
                .anyMatch(slot -> slot != tables.ghostSlot());
    }

    /// Returns the packets that a step reads: the one it receives, or its whole inbox.
    private List<Packet<?>> packetsReadBy(
            HostId host, Action<?> action, Optional<Packet<?>> received, GlobalState state) {
        return action instanceof ReadInbox<?, ?>
                ? state.network().stream()
                        .filter(packet -> packet.destination().equals(host))
                        .filter(packet -> Inboxes.reads(instance, action, packet.message()))
                        .toList()
                : received.stream().<Packet<?>>map(packet -> packet).toList();
    }
}
