package dev.ironwright.invariants.conform;

import com.google.common.collect.Iterables;
import com.google.common.collect.Iterators;

import dev.ironwright.protocols.ConnectionReset;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Instance;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// The packets in flight during a replay. Logs do not record network faults, so a loss or
/// duplication is inferred when a receive needs it, and is charged to the model's budget.
final class ReplayedNetwork {

    /// One way to receive a packet.
    ///
    /// @param lostCount the number of packets ahead of it in an ordered channel
    record Delivery(Packet<?> packet, Origin origin, int lostCount) {}

    enum Origin {
        IN_FLIGHT,
        DUPLICATE,
        /// The send is unknown: the sender has no log, or the packet was evicted.
        ASSUMED
    }

    private record Route(HostId source, HostId destination) {
        Route(Packet<?> packet) {
            this(packet.source(), packet.destination());
        }
    }

    /// The number of packets since a reset by which their place in the stream is identified.
    private static final int MAX_PACKETS_SINCE_RESET = 64;

    private final Instance instance;
    private final Setup setup;
    private final Network kind;
    private final int maxPackets;
    private final UndoLog undoLog;
    private final Map<Packet<?>, Integer> copyCounts = new LinkedHashMap<>();
    private final Map<Route, Deque<Packet<?>>> queues = new LinkedHashMap<>();

    /// The received packets that may have been duplicated, by [#repeatKey].
    private final Map<Object, Packet<?>> repeatable = new LinkedHashMap<>();

    /// For each connection that was reset, the last packets that were received since. The log does
    /// not show how many packets the reset lost, and equal packets may leave that open for long.
    private final Map<Route, List<Packet<?>>> receivedSinceReset = new HashMap<>();

    /// The packets on connections that no reset can directly precede, because resets happen between
    /// steps. Equal packets may differ in that, so the keys are compared by identity.
    private final IdentityHashMap<Packet<?>, Boolean> midStepPackets = new IdentityHashMap<>();

    /// The hosts that log resets although they have no action for them.
    private final Set<HostId> hostsLoggingResets = new HashSet<>();

    private @Nullable PacketIndex index;
    private int dropsLeft;
    private int duplicatesLeft;
    private boolean hasEvictedPacket;

    /// @param maxPackets the number of packets to retain; beyond it, the oldest is evicted
    ReplayedNetwork(Instance instance, int maxPackets, UndoLog undoLog) {
        this.instance = instance;
        setup = instance.setup();
        this.maxPackets = maxPackets;
        this.undoLog = undoLog;
        kind = setup.network();
        dropsLeft = setup.faults().drops();
        duplicatesLeft = kind.consumes() ? setup.faults().duplicates() : 0;
    }

    ReplayedNetwork copy(UndoLog newUndoLog) {
        var copy = new ReplayedNetwork(instance, maxPackets, newUndoLog);
        copy.receivedSinceReset.putAll(receivedSinceReset);
        copy.midStepPackets.putAll(midStepPackets);
        copy.hostsLoggingResets.addAll(hostsLoggingResets);
        copy.copyCounts.putAll(copyCounts);
        queues.forEach((route, queue) -> copy.queues.put(route, new ArrayDeque<>(queue)));
        copy.repeatable.putAll(repeatable);
        copy.dropsLeft = dropsLeft;
        copy.duplicatesLeft = duplicatesLeft;
        return copy;
    }

    /// Returns the index of the packets, which is maintained from the first call on.
    PacketIndex index() {
        if (index == null) {
            assert copyCounts.isEmpty() : "the index would miss the packets in flight";
            index = new PacketIndex(undoLog);
        }
        return index;
    }

    void expectResetsAt(HostId host) {
        hostsLoggingResets.add(host);
    }

    void sendInitial(List<Packet<?>> packets) {
        for (var packet : packets) {
            if (kind == Network.CONNECTIONS) {
                undoLog.put(midStepPackets, packet, true);
            }
            send(packet);
        }
    }

    void sendInOneStep(List<Packet<?>> packets) {
        var destinations = new HashSet<HostId>();
        for (var packet : packets) {
            if (kind == Network.CONNECTIONS && !destinations.add(packet.destination())) {
                undoLog.put(midStepPackets, packet, true);
            }
            send(packet);
        }
    }

    /// A restart may undo the host's last resets, after which it continues within a step.
    void forgetPlacesOfResets(HostId host) {
        queues.forEach((route, queue) -> {
            if (route.destination.equals(host)
                    && !queue.isEmpty()
                    && receivedSinceReset.containsKey(route)) {
                undoLog.put(midStepPackets, queue.getFirst(), null);
            }
        });
    }

    private void send(Packet<?> packet) {
        add(packet, false);
        if (copyCounts.size() > maxPackets) {
            remove(copyCounts.keySet().iterator().next());
            hasEvictedPacket = true;
        }
    }

    /// Puts a received packet back at the head of its channel.
    void restore(Packet<?> packet) {
        add(packet, true);
    }

    private void add(Packet<?> packet, boolean atHead) {
        setCopyCount(packet, kind.consumes() ? copyCounts.getOrDefault(packet, 0) + 1 : 1);
        if (kind.ordered()) {
            var queue = atHead ? queueOf(packet).reversed() : queueOf(packet);
            queue.addLast(packet);
            undoLog.add(queue::removeLast);
        }
    }

    /// Removes a copy of the packet or, on an ordered network, the head of its channel.
    private void remove(Packet<?> packet) {
        Packet<?> removed = kind.ordered() ? queueOf(packet).removeFirst() : packet;
        if (kind.ordered()) {
            undoLog.add(() -> queueOf(removed).addFirst(removed));
        }
        if (midStepPackets.containsKey(removed)) {
            undoLog.put(midStepPackets, removed, null);
        }
        int count = copyCounts.getOrDefault(removed, 0);
        assert count > 0;
        setCopyCount(removed, count - 1);
    }

    private void setCopyCount(Packet<?> packet, int count) {
        if (index != null && count != copyCounts.getOrDefault(packet, 0)) {
            index.update(packet, count);
        }
        undoLog.put(copyCounts, packet, count == 0 ? null : count);
    }

    private Deque<Packet<?>> queueOf(Packet<?> packet) {
        return queues.computeIfAbsent(new Route(packet), _ -> new ArrayDeque<>());
    }

    /// On an ordered network a copy directly follows its original, so only the last packet of
    /// each channel can be repeated.
    private Object repeatKey(Packet<?> packet) {
        return kind.ordered() ? new Route(packet) : packet;
    }

    /// Returns whether the packet reports the reset of a connection, which can arrive at any time.
    private boolean isReset(Packet<?> packet) {
        return kind == Network.CONNECTIONS
                && packet.message() instanceof ConnectionReset
                && !packet.source().equals(packet.destination());
    }

    /// Returns the first place of a packet that leaves no gap since the last reset, or -1.
    private int positionSinceReset(Packet<?> packet, List<Packet<?>> received) {
        var window = new ArrayDeque<>(received);
        int position = 0;
        for (var queued : queueOf(packet)) {
            if (queued.equals(packet)
                    && Iterables.elementsEqual(window, received)
                    && !(received.isEmpty() && midStepPackets.containsKey(queued))) {
                return position;
            }
            window.addLast(queued);
            window.removeFirst();
            position++;
        }
        return -1;
    }

    private boolean losesFreely(HostId source, HostId destination) {
        if (kind == Network.CONNECTIONS) {
            // A host without an action for resets need not log them.
            return !source.equals(destination)
                    && (receivedSinceReset.containsKey(new Route(source, destination))
                            || instance.indexOf(destination) < 0
                            || !(instance.receivesResets(destination)
                                    || hostsLoggingResets.contains(destination)));
        }
        return kind.loses()
                || setup.handlesRetries()
                || (setup.faults().partitions() > 0 && !source.equals(destination));
    }

    /// Returns the ways to receive a packet now, except those that incur a needless fault.
    List<Delivery> deliveriesOf(Packet<?> packet) {
        if (isReset(packet)) {
            return List.of(new Delivery(packet, Origin.ASSUMED, 0));
        }
        var received = receivedSinceReset.get(new Route(packet));
        if (received != null) {
            int position = positionSinceReset(packet, received);
            return position < 0
                    ? List.of()
                    : List.of(new Delivery(packet, Origin.IN_FLIGHT, position));
        }
        var deliveries = new ArrayList<Delivery>();
        if (contains(packet)) {
            int position =
                    kind.ordered()
                            ? Iterators.indexOf(queueOf(packet).iterator(), packet::equals)
                            : 0;
            if (position <= dropsLeft || losesFreely(packet.source(), packet.destination())) {
                deliveries.add(new Delivery(packet, Origin.IN_FLIGHT, position));
            }
            if (position == 0) {
                return deliveries;
            }
        }
        if (duplicatesLeft > 0 && packet.equals(repeatable.get(repeatKey(packet)))) {
            deliveries.add(new Delivery(packet, Origin.DUPLICATE, 0));
        }
        return deliveries;
    }

    /// Returns whether the model allows duplicates or drops, but the replay has used them up.
    boolean hasExhaustedBudget() {
        return (kind.consumes() && setup.faults().duplicates() > 0 && duplicatesLeft == 0)
                || (setup.faults().drops() > 0 && dropsLeft == 0);
    }

    /// Explains why a packet has no delivery.
    String whyUndeliverable(Packet<?> packet) {
        if (contains(packet) && List.of().equals(receivedSinceReset.get(new Route(packet)))) {
            return "%s directly follows a ConnectionReset, but a reset cannot separate the packets of one step, or precede initial packets"
                    .formatted(packet);
        }
        boolean isBehindHead =
                contains(packet) || !mayDeliverLaterSend(packet.source(), packet.destination());
        if (isBehindHead && kind == Network.CONNECTIONS) {
            return "%s was received before %s, but no ConnectionReset marks that gap"
                    .formatted(packet, queueOf(packet).getFirst());
        }
        if (contains(packet)) {
            return "%s was received before %s, but the model's network is ordered and allows no further loss"
                    .formatted(packet, queueOf(packet).getFirst());
        }
        return "a packet was received but never sent"
                + (kind.consumes() ? ", or received more often than the model allows: " : ": ")
                + packet;
    }

    /// Returns the packets that a host might receive next, the likeliest first.
    List<Packet<?>> candidatesFor(HostId host) {
        Stream<Packet<?>> inFlight =
                kind.ordered()
                        ? queues.entrySet().stream()
                                .filter(channel -> channel.getKey().destination.equals(host))
                                .flatMap(channel ->
                                        channel.getValue().stream()
                                                .limit(reachableCount(channel.getKey())))
                        : copyCounts.keySet().stream();
        var packets =
                Stream.of(inFlight, repeatable.values().stream(), resetsFor(host))
                        .<Packet<?>>flatMap(it -> it)
                        .filter(packet -> packet.destination().equals(host))
                        .distinct()
                        .toList();
        return kind.consumes() ? packets : packets.reversed();
    }

    private Stream<Packet<?>> resetsFor(HostId host) {
        return instance.hosts().stream()
                .<Packet<?>>map(peer -> new Packet<>(peer, host, new ConnectionReset()))
                .filter(this::isReset);
    }

    private long reachableCount(Route route) {
        return losesFreely(route.source, route.destination) ? Long.MAX_VALUE : dropsLeft + 1L;
    }

    /// Returns whether a packet that is sent later could be the next one that is received.
    boolean mayDeliverLaterSend(HostId source, HostId destination) {
        var route = new Route(source, destination);
        var queue = queues.get(route);
        return queue == null || queue.size() < reachableCount(route);
    }

    /// Applies the faults of a delivery, after which its packet can be consumed.
    void prepare(Delivery delivery) {
        var packet = delivery.packet;
        for (int i = 0; i < delivery.lostCount && !queueOf(packet).isEmpty(); i++) {
            remove(packet);
            if (!losesFreely(packet.source(), packet.destination())) {
                dropsLeft--;
                undoLog.add(() -> dropsLeft++);
            }
        }
        if (delivery.origin == Origin.DUPLICATE) {
            duplicatesLeft--;
            undoLog.add(() -> duplicatesLeft++);
            restore(packet);
        } else if (kind.ordered() && !packet.equals(queueOf(packet).peekFirst())) {
            restore(packet);
        } else if (!contains(packet)) {
            send(packet);
        }
    }

    void consume(Packet<?> packet) {
        var received = receivedSinceReset.get(new Route(packet));
        if (isReset(packet)) {
            undoLog.put(receivedSinceReset, new Route(packet), List.of());
        } else if (received != null) {
            var kept = received.size() < MAX_PACKETS_SINCE_RESET ? received : Values.tail(received);
            undoLog.put(receivedSinceReset, new Route(packet), Values.append(kept, packet));
        }
        if (kind.consumes()) {
            remove(packet);
        }
        if (duplicatesLeft > 0) {
            undoLog.put(repeatable, repeatKey(packet), packet);
        }
    }

    boolean contains(Packet<?> packet) {
        return copyCounts.containsKey(packet);
    }

    boolean hasEvictedPacket() {
        return hasEvictedPacket;
    }

    int size() {
        return copyCounts.size() + repeatable.size();
    }

    List<Packet<?>> packets() {
        var packets = new ArrayList<Packet<?>>();
        if (kind.ordered()) {
            queues.values().forEach(packets::addAll);
        } else {
            copyCounts.forEach(
                    (packet, count) -> packets.addAll(Collections.nCopies(count, packet)));
        }
        return packets;
    }

    /// Returns a value that is equal only for networks with the same future deliveries.
    Object snapshot() {
        return List.of(
                kind.ordered() ? packets() : new HashMap<>(copyCounts),
                new HashMap<>(repeatable),
                new HashMap<>(receivedSinceReset),
                midStepPackets.isEmpty()
                        ? List.of()
                        : packets().stream().map(midStepPackets::containsKey).toList(),
                dropsLeft,
                duplicatesLeft);
    }
}
