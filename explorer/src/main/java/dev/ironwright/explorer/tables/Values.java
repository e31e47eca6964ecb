package dev.ironwright.explorer.tables;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.ids.StableHash;
import dev.ironwright.explorer.rows.Channel;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Packet;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/// Converts between the search's state vectors of interned ids and [GlobalState] objects.
public final class Values {

    /// A deterministic order, even for packets with the same string form.
    private static final Comparator<Packet<?>> BY_TEXT =
            Comparator.<Packet<?>, String>comparing(Packet::toString)
                    .thenComparingLong(packet -> StableHash.of(packet.message()));

    private final Tables tables;

    public Values(Tables tables) {
        this.tables = tables;
    }

    /// Decodes a state vector.
    public GlobalState of(int[] state) {
        var hosts = new ArrayList<At<?>>();
        for (int host = 0; host < tables.hosts(); host++) {
            var id = tables.instance().hosts().get(host);
            hosts.add(new At<>(id, tables.state(host, state[host])));
        }
        return new GlobalState(
                hosts,
                packets(state),
                tables.hasShared()
                        ? Optional.of(tables.shared(state[tables.sharedSlot()]))
                        : Optional.empty(),
                tables.hasGhost()
                        ? Optional.of(tables.ghost(state[tables.ghostSlot()]))
                        : Optional.empty(),
                tables.hasEnvironment()
                        ? Optional.of(tables.environment(state[tables.environmentSlot()]))
                        : Optional.empty());
    }

    /// Returns the packets in flight, sorted by source and destination, then by send order on
    /// an ordered network or by string form otherwise.
    private List<Packet<?>> packets(int[] state) {
        synchronized (tables) {
            var inFlight = new ArrayList<Packet<?>>();
            boolean ordered = tables.instance().setup().network().ordered();
            Arrays.stream(tables.channels())
                    .sorted(Comparator.comparingInt(Channel::from).thenComparingInt(Channel::to))
                    .forEach(channel -> {
                        var packets = new ArrayList<>(channel.packets(state[channel.slot()]));
                        if (!ordered) {
                            packets.sort(BY_TEXT);
                        }
                        inFlight.addAll(packets);
                    });
            return inFlight;
        }
    }

    /// Encodes a state as a vector.
    ///
    /// @throws IllegalArgumentException if the state does not belong to this instance
    public int[] idsOf(GlobalState state) {
        check(state);
        synchronized (tables) {
            var ids = new int[tables.width()];
            for (int host = 0; host < tables.hosts(); host++) {
                ids[host] = tables.states(host).id(state.hosts().get(host).state());
            }
            state.shared()
                    .ifPresent(value -> ids[tables.sharedSlot()] = tables.sharedValues().id(value));
            state.ghost().ifPresent(value -> ids[tables.ghostSlot()] = tables.ghostId(value));
            state.environment()
                    .ifPresent(value ->
                            ids[tables.environmentSlot()] = tables.environments().id(value));
            var messagesByChannel = new LinkedHashMap<Channel, List<Message>>();
            for (var packet : state.network()) {
                var channel =
                        tables.channel(
                                tables.instance().indexOf(packet.source()),
                                tables.instance().indexOf(packet.destination()));
                messagesByChannel
                        .computeIfAbsent(channel, _ -> new ArrayList<>())
                        .add(packet.message());
            }
            messagesByChannel.forEach(
                    (channel, all) -> ids[channel.slot()] = channel.contentOf(all));
            return ids;
        }
    }

    private void check(GlobalState state) {
        var hosts = state.hosts().stream().<HostId>map(At::id).toList();
        require("hosts", hosts, tables.instance().hosts());
        require("shared", state.shared().isPresent(), tables.hasShared());
        require("ghost", state.ghost().isPresent(), tables.hasGhost());
        require("environment", state.environment().isPresent(), tables.hasEnvironment());
        for (int host = 0; host < tables.hosts(); host++) {
            var role = tables.instance().role(host).state();
            var value = state.hosts().get(host).state();
            if (!role.isInstance(value)) {
                throw new IllegalArgumentException(
                        "%s has the state %s, but its role requires a %s"
                                .formatted(hosts.get(host), value, role.getSimpleName()));
            }
        }
        for (var packet : state.network()) {
            if (!hosts.contains(packet.source()) || !hosts.contains(packet.destination())) {
                throw new IllegalArgumentException(
                        "the packet %s has an unknown source or destination; the hosts are %s"
                                .formatted(packet, hosts));
            }
        }
    }

    private static void require(String partName, Object actual, Object expected) {
        if (!actual.equals(expected)) {
            throw new IllegalArgumentException(
                    ("the state belongs to a different model instance: '%s' is %s, but"
                                    + " should be %s")
                            .formatted(partName, actual, expected));
        }
    }
}
