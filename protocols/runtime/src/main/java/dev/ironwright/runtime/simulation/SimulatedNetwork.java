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

    private static final long DELAY = 2;
    private static final long RECONNECT = 30;

    /// A server or client attached to the simulated network.
    interface Port extends Transport.Listener {
        HostName name();

        boolean isUp();
    }

    /// One direction of a connection.
    private static final class Line {
        /// Another number for each connection.
        private int life;

        private boolean up;
        private long lastArrival;
    }

    private record Way(HostName from, HostName to) {}

    private final Schedule schedule;
    private final Predicate<HostName> isServer;
    private final Map<HostName, Port> ports = new LinkedHashMap<>();
    private final Map<Way, Line> lines = new LinkedHashMap<>();
    private final Set<HostName> apart = new HashSet<>();
    private Set<HostName> isolated = Set.of();
    private Faults faults;

    SimulatedNetwork(Schedule schedule, Faults faults, Predicate<HostName> isServer) {
        this.schedule = schedule;
        this.faults = faults;
        this.isServer = isServer;
    }

    void add(Port port) {
        ports.put(port.name(), port);
    }

    private Line line(HostName from, HostName to) {
        return lines.computeIfAbsent(new Way(from, to), _ -> new Line());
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
                && apart.contains(a) == apart.contains(b)
                && !isolated.contains(a)
                && !isolated.contains(b);
    }

    /// Connects two servers as soon as that is possible.
    void connect(HostName a, HostName b) {
        schedule.around(
                RECONNECT,
                () -> {
                    if (line(a, b).up) {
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
        line(from, to).up = true;
        arrive(from, port(to), false, there -> there.connected(from));
    }

    /// Breaks the connection between two servers, which begin anew.
    void cut(HostName a, HostName b) {
        if (line(a, b).up) {
            for (var line : List.of(line(a, b), line(b, a))) {
                line.life++;
                line.up = false;
            }
            connect(a, b);
        }
    }

    /// A host has lost all its connections.
    void down(HostName host) {
        for (var other : ports.keySet()) {
            if (!other.equals(host) && isServer.test(other)) {
                cut(host, other);
            }
        }
    }

    /// These hosts reach only each other, and the rest only each other.
    void partition(Set<HostName> some) {
        apart.clear();
        apart.addAll(some);
        for (var way : List.copyOf(lines.keySet())) {
            if (!canReach(way.from, way.to)) {
                cut(way.from, way.to);
            }
        }
    }

    /// Cuts these hosts off from all others until the next call, regardless of [#heal].
    void isolate(Set<HostName> hosts) {
        isolated = Set.copyOf(hosts);
        partition(Set.copyOf(apart));
    }

    /// From now on all goes well.
    void heal() {
        apart.clear();
        faults = Faults.NONE;
    }

    void send(HostName from, HostName to, byte[] frame) {
        var port = ports.get(to);
        if (port == null || schedule.chance(faults.loss())) {
            return;
        }
        boolean servers = isServer.test(from) && isServer.test(to);
        if (servers ? !line(from, to).up : !canReach(from, to)) {
            return;
        }
        arrive(from, port, faults.disorder(), there -> there.received(from, frame));
        if (schedule.chance(faults.repetition())) {
            arrive(from, port, true, there -> there.received(from, frame));
        }
    }

    private void arrive(HostName from, Port to, boolean disorder, Consumer<Port> event) {
        var line = line(from, to.name());
        int life = line.life;
        long arrival = schedule.now() + schedule.random.nextLong(2 * DELAY + 1);
        if (!disorder) {
            arrival = Math.max(arrival, line.lastArrival);
            line.lastArrival = arrival;
        }
        schedule.after(
                arrival - schedule.now(),
                () -> {
                    if (line.life == life && to.isUp()) {
                        event.accept(to);
                    }
                });
    }
}
