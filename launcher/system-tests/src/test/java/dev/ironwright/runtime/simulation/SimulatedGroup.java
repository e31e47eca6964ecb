package dev.ironwright.runtime.simulation;

import dev.ironwright.runtime.Counters;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.HostLoop;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.HostSetup;
import dev.ironwright.runtime.LoopAccess;
import dev.ironwright.runtime.LoopOptions;
import dev.ironwright.runtime.Transport;
import dev.ironwright.runtime.disk.DiskJournal;
import dev.ironwright.runtime.internal.status.WarningSink;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// One cluster of a [ReconfigurationRun], with a network of its own. Its servers can restart with
/// other code.
final class SimulatedGroup {
    static final Map<String, String> PARAMETERS =
            Map.of(
                    "application",
                    "custom",
                    "baselineViewTimeoutPeriod",
                    "200",
                    "heartbeatPeriod",
                    "40",
                    "catchUpPause",
                    "15",
                    "maxLogLength",
                    "20");

    /// Small, so that a replica that lags loses messages, and needs a state transfer.
    private static final long BYTES_PER_PEER = 1 << 13;

    final SimulatedNetwork network;
    final List<HostName> names;
    final List<Server> servers = new ArrayList<>();
    private final EventScheduler scheduler;
    private final LoopOptions options;

    /// One server, across its restarts.
    final class Server implements ServerEnvironment {
        SimulatedHost host;
        HostCode code;

        /// Whether it may stop, because its code lacks a machine or its disk was lost.
        boolean isOutdated;

        /// How often it has stopped, or has refused to start.
        int stopCount;

        /// That of its directory, when it last ran.
        long incarnation;

        Server(HostName name, HostCode code) {
            replaceHost(name, code);
        }

        private void replaceHost(HostName name, HostCode newCode) {
            code = newCode;
            host =
                    new SimulatedHost(
                            setup(name), scheduler, network, Flaw.NONE, options, Optional.empty());
            host.environment = this;
            network.addNode(host);
        }

        HostSetup setup(HostName name) {
            return new HostSetup(code, name, names, PARAMETERS);
        }

        @Override
        public Transport.Listener onStarted(HostLoop loop, Transport transport, Counters counters) {
            incarnation = LoopAccess.incarnationOf(loop);
            return loop;
        }

        @Override
        public boolean mayStop() {
            stopCount++;
            return isOutdated;
        }

        Optional<HostLoop> loop() {
            return host.isUp() ? Optional.of(host.loop()) : Optional.empty();
        }

        /// Crashes the server, and starts it with other code.
        void restartWith(HostCode newCode) {
            var disk = host.powerOff();
            replaceHost(host.name(), newCode);
            var _ = host.powerOff();
            host.powerOn(disk);
        }

        /// Like [#restartWith], after a snapshot, which code with another first machine needs.
        void stopAndStartWith(HostCode newCode) {
            var disk = host.powerOff();
            var setup = setup(host.name());
            try {
                // The simulated disk's tasks run only between events, so this stop has its own
                // loop.
                var journal =
                        DiskJournal.open(
                                disk,
                                setup.identity(),
                                scheduler.random,
                                Long.MAX_VALUE,
                                Runnable::run);
                HostLoop.open(setup, options, journal, host, new Counters()).close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            restartWith(newCode);
        }

        void loseDisk() {
            isOutdated = true;
            var _ = host.powerOff();
            host.powerOn(new SimulatedDisk(true));
        }
    }

    SimulatedGroup(
            EventScheduler scheduler,
            Faults faults,
            HostCode code,
            int size,
            boolean hasPredecessor) {
        this.scheduler = scheduler;
        names = IntStream.range(0, size).mapToObj(i -> new HostName("replica", i)).toList();
        network = new SimulatedNetwork(scheduler, faults, names::contains);
        WarningSink sink =
                (kind, warning) -> {
                    if (kind != WarningSink.Kind.BUSY) {
                        throw new AssertionError(warning);
                    }
                };
        options =
                LoopOptions.defaults(sink)
                        .withBytesPerPeer(BYTES_PER_PEER)
                        .withPredecessor(hasPredecessor);
        names.forEach(name -> servers.add(new Server(name, code)));
        servers.forEach(server -> server.host.start());
        for (var name : names) {
            names.subList(0, name.index()).forEach(other -> network.connect(name, other));
        }
    }

    Server randomServer() {
        return servers.get(scheduler.random.nextInt(servers.size()));
    }

    List<HostLoop> loops() {
        return servers.stream().flatMap(it -> it.loop().stream()).toList();
    }

    /// Crashes a server, breaks a connection, or changes the partition.
    void injectFault() {
        switch (scheduler.random.nextInt(6)) {
            case 0 -> randomServer().host.crashSoon();
            case 1 -> network.disconnect(randomServer().host.name(), randomServer().host.name());
            case 2 ->
                    network.partition(
                            names.stream()
                                    .filter(_ -> scheduler.random.nextBoolean())
                                    .collect(Collectors.toSet()));
            case 3 -> randomServer().loop().ifPresent(HostLoop::resign);
            default -> network.partition(Set.of());
        }
    }

    void heal() {
        network.heal();
        network.isolate(Set.of());
        servers.forEach(server -> server.host.cancelDiskFaults());
    }
}
