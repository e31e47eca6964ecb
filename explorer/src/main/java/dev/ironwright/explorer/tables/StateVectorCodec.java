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
public final class StateVectorCodec {

    /// A deterministic order, even for packets with the same string form.
    private static final Comparator<Packet<?>> PACKETS_BY_TEXT =
            Comparator.<Packet<?>, String>comparing(Packet::toString)
                    .thenComparingLong(packet -> StableHash.of(packet.message()));

    private final Tables transitionTables;

    public StateVectorCodec(Tables transitionTables) {
        this.transitionTables = transitionTables;
    }

    /// Decodes a state vector.
    public GlobalState decode(int[] state) {
        var hostStates = new ArrayList<At<?>>();
        for (int hostIndex = 0; hostIndex < transitionTables.hosts(); hostIndex++) {
            var hostId = transitionTables.instance().hosts().get(hostIndex);
            hostStates.add(new At<>(hostId, transitionTables.state(hostIndex, state[hostIndex])));
        }
        return new GlobalState(
                hostStates,
                packetsInFlight(state),
                transitionTables.hasShared()
                        ? Optional.of(transitionTables.shared(state[transitionTables.sharedSlot()]))
                        : Optional.empty(),
                transitionTables.hasGhost()
                        ? Optional.of(transitionTables.ghost(state[transitionTables.ghostSlot()]))
                        : Optional.empty(),
                transitionTables.hasEnvironment()
                        ? Optional.of(
                                transitionTables.environment(
                                        state[transitionTables.environmentSlot()]))
                        : Optional.empty());
    }

    /// Returns the packets in flight, sorted by source and destination, then by send order on
    /// an ordered network or by string form otherwise.
    private List<Packet<?>> packetsInFlight(int[] state) {
        synchronized (transitionTables) {
            var packetsInFlight = new ArrayList<Packet<?>>();
            boolean isNetworkOrdered = transitionTables.instance().setup().network().ordered();
            Arrays.stream(transitionTables.channels())
                    .sorted(Comparator.comparingInt(Channel::from).thenComparingInt(Channel::to))
                    .forEach(channel -> {
                        var packets = new ArrayList<>(channel.packets(state[channel.slot()]));
                        if (!isNetworkOrdered) {
                            packets.sort(PACKETS_BY_TEXT);
                        }
                        packetsInFlight.addAll(packets);
                    });
            return packetsInFlight;
        }
    }

    /// Encodes a state as a vector.
    ///
    /// @throws IllegalArgumentException if the state does not belong to this instance
    public int[] encode(GlobalState state) {
        requireSameInstance(state);
        synchronized (transitionTables) {
            var stateVector = new int[transitionTables.width()];
            for (int hostIndex = 0; hostIndex < transitionTables.hosts(); hostIndex++) {
                stateVector[hostIndex] =
                        transitionTables.states(hostIndex).id(state.hosts().get(hostIndex).state());
            }
            state.shared()
                    .ifPresent(value ->
                            stateVector[transitionTables.sharedSlot()] =
                                    transitionTables.sharedValues().id(value));
            state.ghost()
                    .ifPresent(value ->
                            stateVector[transitionTables.ghostSlot()] =
                                    transitionTables.ghostId(value));
            state.environment()
                    .ifPresent(value ->
                            stateVector[transitionTables.environmentSlot()] =
                                    transitionTables.environments().id(value));
            var messagesByChannel = new LinkedHashMap<Channel, List<Message>>();
            for (var packet : state.network()) {
                var channel =
                        transitionTables.channel(
                                transitionTables.instance().indexOf(packet.source()),
                                transitionTables.instance().indexOf(packet.destination()));
                messagesByChannel
                        .computeIfAbsent(channel, _ -> new ArrayList<>())
                        .add(packet.message());
            }
            messagesByChannel.forEach((channel, messages) ->
                    stateVector[channel.slot()] = channel.contentOf(messages));
            return stateVector;
        }
    }

    private void requireSameInstance(GlobalState state) {
        var hostIds = state.hosts().stream().<HostId>map(At::id).toList();
        requireEqual("hosts", hostIds, transitionTables.instance().hosts());
        requireEqual("shared", state.shared().isPresent(), transitionTables.hasShared());
        requireEqual("ghost", state.ghost().isPresent(), transitionTables.hasGhost());
        requireEqual(
                "environment", state.environment().isPresent(), transitionTables.hasEnvironment());
        for (int hostIndex = 0; hostIndex < transitionTables.hosts(); hostIndex++) {
            var stateClass = transitionTables.instance().role(hostIndex).state();
            var hostState = state.hosts().get(hostIndex).state();
            if (!stateClass.isInstance(hostState)) {
                throw new IllegalArgumentException(
                        "%s has the state %s, but its role requires a %s"
                                .formatted(
                                        hostIds.get(hostIndex),
                                        hostState,
                                        stateClass.getSimpleName()));
            }
        }
        for (var packet : state.network()) {
            if (!hostIds.contains(packet.source()) || !hostIds.contains(packet.destination())) {
                throw new IllegalArgumentException(
                        "the packet %s has an unknown source or destination; the hosts are %s"
                                .formatted(packet, hostIds));
            }
        }
    }

    private static void requireEqual(String componentName, Object actual, Object expected) {
        if (!actual.equals(expected)) {
            throw new IllegalArgumentException(
                    ("the state belongs to a different model instance: '%s' is %s, but"
                                    + " should be %s")
                            .formatted(componentName, actual, expected));
        }
    }
}
