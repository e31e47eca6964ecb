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

    private static final long DELAY_MILLIS = 2;
    private static final long RECONNECT_MILLIS = 30;

    /// A server or client attached to the simulated network.
    interface Port extends Transport.Listener {
        HostName name();

        boolean isUp();
    }

    /// One direction of a connection.
    private static final class Channel {
        /// Incremented on each disconnection, to drop the frames in flight.
        private int generation;

        private boolean up;
        private long lastArrival;
    }

    private record Direction(HostName from, HostName to) {}

    private final Schedule schedule;
    private final Predicate<HostName> isServer;
    private final Map<HostName, Port> ports = new LinkedHashMap<>();
    private final Map<Direction, Channel> channels = new LinkedHashMap<>();
    private final Set<HostName> partitionSide = new HashSet<>();
    private Set<HostName> isolatedHosts = Set.of();
    private Faults faults;

    SimulatedNetwork(Schedule schedule, Faults faults, Predicate<HostName> isServer) {
        this.schedule = schedule;
        this.faults = faults;
        this.isServer = isServer;
    }

    void add(Port port) {
        ports.put(port.name(), port);
    }

    private Channel channel(HostName from, HostName to) {
        return channels.computeIfAbsent(new Direction(from, to), _ -> new Channel());
    }

    private Port port(HostName host) {
        return Objects.requireNonNull(ports.get(host));
    }

    private boolean isUp(HostName host) {
        var port = ports.get(host);
        return port != null && port.isUp();
    }

    boolean canReach(HostName a, HostName b) {
        return isUp(a)
                && isUp(b)
                && partitionSide.contains(a) == partitionSide.contains(b)
                && !isolatedHosts.contains(a)
                && !isolatedHosts.contains(b);
    }

    /// Connects two servers as soon as that is possible.
    void connect(HostName a, HostName b) {
        schedule.afterRandomDelay(
                RECONNECT_MILLIS,
                () -> {
                    if (channel(a, b).up) {
                        return;
                    }
                    if (canReach(a, b)) {
                        open(a, b);
                        open(b, a);
                    } else {
                        connect(a, b);
                    }
                });
    }

    private void open(HostName from, HostName to) {
        channel(from, to).up = true;
        scheduleDelivery(from, port(to), false, receiver -> receiver.connected(from));
    }

    /// Breaks the connection between two servers, which then reconnect.
    void disconnect(HostName a, HostName b) {
        if (channel(a, b).up) {
            for (var channel : List.of(channel(a, b), channel(b, a))) {
                channel.generation++;
                channel.up = false;
            }
            connect(a, b);
        }
    }

    /// Breaks all connections of a crashed server.
    void disconnectAll(HostName host) {
        for (var other : ports.keySet()) {
            if (!other.equals(host) && isServer.test(other)) {
                disconnect(host, other);
            }
        }
    }

    /// Partitions the network between the given hosts and all others.
    void partition(Set<HostName> hosts) {
        partitionSide.clear();
        partitionSide.addAll(hosts);
        for (var direction : List.copyOf(channels.keySet())) {
            if (!canReach(direction.from, direction.to)) {
                disconnect(direction.from, direction.to);
            }
        }
    }

    /// Cuts these hosts off from all others until the next call, regardless of [#heal].
    void isolate(Set<HostName> hosts) {
        isolatedHosts = Set.copyOf(hosts);
        partition(Set.copyOf(partitionSide));
    }

    /// Removes the partition and stops injecting faults.
    void heal() {
        partitionSide.clear();
        faults = Faults.NONE;
    }

    void send(HostName from, HostName to, byte[] frame) {
        var port = ports.get(to);
        if (port == null || schedule.chance(faults.loss())) {
            return;
        }
        boolean servers = isServer.test(from) && isServer.test(to);
        if (servers ? !channel(from, to).up : !canReach(from, to)) {
            return;
        }
        scheduleDelivery(from, port, faults.disorder(), receiver -> receiver.received(from, frame));
        if (schedule.chance(faults.repetition())) {
            scheduleDelivery(from, port, true, receiver -> receiver.received(from, frame));
        }
    }

    private void scheduleDelivery(
            HostName from, Port to, boolean mayReorder, Consumer<Port> event) {
        var channel = channel(from, to.name());
        int generation = channel.generation;
        long arrival = schedule.now() + schedule.random.nextLong(2 * DELAY_MILLIS + 1);
        if (!mayReorder) {
            arrival = Math.max(arrival, channel.lastArrival);
            channel.lastArrival = arrival;
        }
        schedule.after(
                arrival - schedule.now(),
                () -> {
                    if (channel.generation == generation && to.isUp()) {
                        event.accept(to);
                    }
                });
    }
}
