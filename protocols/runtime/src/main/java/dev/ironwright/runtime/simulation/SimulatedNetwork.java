package dev.ironwright.runtime.simulation;

import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.Transport;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// A simulated network with delay, loss, duplication, reordering, disconnections and
/// partitions.
final class SimulatedNetwork {

    private static final long MEAN_DELAY_MILLIS = 2;
    private static final long RECONNECT_MILLIS = 30;

    /// A server or client attached to the simulated network.
    interface Node extends Transport.Listener {
        HostName name();

        boolean isUp();
    }

    /// One direction of a connection.
    private static final class Channel {
        /// Incremented on each disconnection, to drop the frames in flight.
        private int connectionGeneration;

        private boolean isConnected;
        private long lastArrivalMillis;
    }

    private record Direction(HostName sender, HostName recipient) {}

    private final EventScheduler scheduler;
    private final Predicate<HostName> isServer;
    private final Map<HostName, Node> nodesByName = new LinkedHashMap<>();
    private final Map<Direction, Channel> channels = new LinkedHashMap<>();
    private final Set<HostName> hostsOnOneSide = new HashSet<>();
    private Set<HostName> isolatedHosts = Set.of();
    private Faults faults;

    SimulatedNetwork(EventScheduler scheduler, Faults faults, Predicate<HostName> isServer) {
        this.scheduler = scheduler;
        this.faults = faults;
        this.isServer = isServer;
    }

    void addNode(Node node) {
        nodesByName.put(node.name(), node);
    }

    private Channel channel(HostName sender, HostName recipient) {
        return channels.computeIfAbsent(new Direction(sender, recipient), _ -> new Channel());
    }

    private Node nodeOf(HostName host) {
        return Objects.requireNonNull(nodesByName.get(host));
    }

    private boolean isUp(HostName host) {
        var node = nodesByName.get(host);
        return node != null && node.isUp();
    }

    boolean canReach(HostName firstHost, HostName secondHost) {
        return isUp(firstHost)
                && isUp(secondHost)
                && hostsOnOneSide.contains(firstHost) == hostsOnOneSide.contains(secondHost)
                && !isolatedHosts.contains(firstHost)
                && !isolatedHosts.contains(secondHost);
    }

    /// Connects two servers as soon as that is possible.
    void connect(HostName firstHost, HostName secondHost) {
        scheduler.scheduleAfterRandomDelay(
                RECONNECT_MILLIS,
                () -> {
                    if (channel(firstHost, secondHost).isConnected) {
                        return;
                    }
                    if (canReach(firstHost, secondHost)) {
                        openChannel(firstHost, secondHost);
                        openChannel(secondHost, firstHost);
                    } else {
                        connect(firstHost, secondHost);
                    }
                });
    }

    private void openChannel(HostName sender, HostName recipient) {
        channel(sender, recipient).isConnected = true;
        scheduleDelivery(sender, nodeOf(recipient), false, receiver -> receiver.connected(sender));
    }

    /// Breaks the connection between two servers, which then reconnect.
    void disconnect(HostName firstHost, HostName secondHost) {
        if (channel(firstHost, secondHost).isConnected) {
            for (var channel :
                    List.of(channel(firstHost, secondHost), channel(secondHost, firstHost))) {
                channel.connectionGeneration++;
                channel.isConnected = false;
            }
            for (var end :
                    List.of(
                            new Direction(firstHost, secondHost),
                            new Direction(secondHost, firstHost))) {
                if (isUp(end.recipient)) {
                    nodeOf(end.recipient).disconnected(end.sender);
                }
            }
            connect(firstHost, secondHost);
        }
    }

    /// Breaks all connections of a crashed server.
    void disconnectAll(HostName host) {
        for (var otherHost : nodesByName.keySet()) {
            if (!otherHost.equals(host) && isServer.test(otherHost)) {
                disconnect(host, otherHost);
            }
        }
    }

    /// Partitions the network between the given hosts and all others.
    void partition(Set<HostName> hosts) {
        hostsOnOneSide.clear();
        hostsOnOneSide.addAll(hosts);
        for (var direction : List.copyOf(channels.keySet())) {
            if (!canReach(direction.sender, direction.recipient)) {
                disconnect(direction.sender, direction.recipient);
            }
        }
    }

    /// Cuts these hosts off from all others until the next call, regardless of [#heal].
    void isolate(Set<HostName> hosts) {
        isolatedHosts = Set.copyOf(hosts);
        partition(Set.copyOf(hostsOnOneSide));
    }

    /// Removes the partition and stops injecting faults.
    void heal() {
        hostsOnOneSide.clear();
        faults = Faults.NONE;
    }

    void send(HostName sender, HostName recipient, byte[] frame) {
        var node = nodesByName.get(recipient);
        if (node == null || scheduler.occursWithChance(faults.loss())) {
            return;
        }
        boolean isBetweenServers = isServer.test(sender) && isServer.test(recipient);
        if (isBetweenServers
                ? !channel(sender, recipient).isConnected
                : !canReach(sender, recipient)) {
            return;
        }
        scheduleDelivery(
                sender, node, faults.disorder(), receiver -> receiver.received(sender, frame));
        if (scheduler.occursWithChance(faults.repetition())) {
            scheduleDelivery(sender, node, true, receiver -> receiver.received(sender, frame));
        }
    }

    private void scheduleDelivery(
            HostName sender, Node recipient, boolean mayReorder, Consumer<Node> deliveryEvent) {
        var channel = channel(sender, recipient.name());
        int connectionGeneration = channel.connectionGeneration;
        long arrivalMillis =
                scheduler.nowMillis() + scheduler.random.nextLong(2 * MEAN_DELAY_MILLIS + 1);
        if (!mayReorder) {
            arrivalMillis = Math.max(arrivalMillis, channel.lastArrivalMillis);
            channel.lastArrivalMillis = arrivalMillis;
        }
        scheduler.scheduleAfter(
                arrivalMillis - scheduler.nowMillis(),
                () -> {
                    if (channel.connectionGeneration == connectionGeneration && recipient.isUp()) {
                        deliveryEvent.accept(recipient);
                    }
                });
    }
}
