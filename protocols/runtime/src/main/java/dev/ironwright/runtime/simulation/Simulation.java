package dev.ironwright.runtime.simulation;

import dev.ironwright.runtime.ClientSession;
import dev.ironwright.runtime.Counters;
import dev.ironwright.runtime.Host;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.HostSetup;
import dev.ironwright.runtime.LoopOptions;
import dev.ironwright.runtime.StepListener;
import dev.ironwright.runtime.internal.status.WarningSink;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// Deterministic simulation testing of a cluster. The production runtime runs on one thread,
/// with network, disk and clock faults drawn from a seed.
///
/// The simulation checks that acknowledged data is never lost, that recovery restores each
/// server's state, and that host clocks are monotonic. Callers check protocol properties:
///
/// ```java
/// var simulation = new Simulation(seed, plan, Faults.random(new Random(seed)));
/// simulation.run(_ -> true);
/// List<Operation> history = simulation.history();
/// ```
public final class Simulation {

    private static final long FAULT_PERIOD_MILLIS = 3000;
    private static final long TIME_LIMIT_MILLIS = 300_000;

    final EventScheduler scheduler;
    final SimulatedNetwork network;
    final List<SimulatedHost> hosts = new ArrayList<>();
    private final List<SimulatedClient> clients = new ArrayList<>();
    private final Faults faults;
    private final long seed;
    private boolean expectsOtherClusterPeer;

    /// The cluster and workload to simulate.
    ///
    /// @param servers the server names, grouped by role
    /// @param parameters overrides of the protocol's default parameters
    /// @param bytesPerPeer the capacity of each peer's queue of unacknowledged messages
    /// @param log the directory for step logs, which `ironwright conform` can check
    public record Plan(
            HostCode code,
            List<HostName> servers,
            Map<String, String> parameters,
            Clients clients,
            long bytesPerPeer,
            Optional<Path> log) {}

    /// The client workload of a simulation.
    ///
    /// @param count the number of clients
    /// @param requests the number of sequential requests per client
    public record Clients(int count, int requests, Request request) {

        /// No clients.
        public static final Clients NONE = new Clients(0, 0, (_, _) -> new byte[0]);
    }

    /// Generates a simulated request from the client's index and the request's number.
    public interface Request {
        byte[] of(int clientIndex, int requestIndex);
    }

    /// Creates a simulation without starting it.
    public Simulation(long seed, Plan plan, Faults faults) {
        this(seed, plan, faults, Optional.empty());
    }

    /// @param warningSink receives the servers' warnings, which otherwise fail the simulation
    Simulation(long seed, Plan plan, Faults faults, Optional<Consumer<String>> warningSink) {
        this.seed = seed;
        this.faults = faults;
        scheduler = new EventScheduler(new SplittableRandom(seed));
        network = new SimulatedNetwork(scheduler, faults, plan.servers::contains);
        WarningSink strictSink = this::failOnUnexpectedWarning;
        var options =
                LoopOptions.defaults(warningSink.orElse(strictSink))
                        .withBytesPerPeer(plan.bytesPerPeer);
        for (var name : plan.servers) {
            var setup = new HostSetup(plan.code, name, plan.servers, plan.parameters);
            hosts.add(
                    new SimulatedHost(setup, scheduler, network, faults.flaw(), options, plan.log));
        }
        hosts.forEach(network::addNode);
        IntStream.range(0, plan.clients.count).forEach(clientIndex -> addClient(plan, clientIndex));
    }

    private void failOnUnexpectedWarning(WarningSink.Kind kind, String warning) {
        boolean isExpected =
                switch (kind) {
                    case PAUSED, BUSY -> true;
                    case OTHER_CLUSTER -> expectsOtherClusterPeer;
                    case ACTION_THREW, OTHER -> false;
                };
        if (!isExpected) {
            throw new AssertionError(warning);
        }
    }

    private void addClient(Plan plan, int clientIndex) {
        var name = new HostName("client", clientIndex);
        var client =
                new SimulatedClient(
                        name,
                        () -> ClientSession.open(plan.code, name, plan.servers, plan.parameters),
                        scheduler,
                        network,
                        plan.clients,
                        !plan.code.expiresSessions());
        clients.add(client);
        network.addNode(client);
    }

    /// Injects faults for three simulated seconds. Then runs without faults until all servers
    /// are up, all clients have finished, and `stopCondition` is true.
    ///
    /// @throws AssertionError if a check fails; the message includes the seed
    public void run(Predicate<Simulation> stopCondition) {
        try {
            startHostsAndFaults();
            while (scheduler.nowMillis() < FAULT_PERIOD_MILLIS) {
                scheduler.runNextEvent();
            }
            network.heal();
            hosts.forEach(SimulatedHost::cancelDiskFaults);
            while (!isWorkloadDone() || !stopCondition.test(this)) {
                if (scheduler.nowMillis() > TIME_LIMIT_MILLIS) {
                    throw new AssertionError("the simulation did not finish within its time limit");
                }
                scheduler.runNextEvent();
            }
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(
                    "the simulation with seed %s failed at %s ms: %s"
                            .formatted(seed, scheduler.nowMillis(), e.getMessage()),
                    e);
        } finally {
            hosts.forEach(SimulatedHost::closeStepLog);
        }
    }

    /// Runs a simulation without faults until `isDone`, and observes each server's steps.
    void runObserved(Function<Host, StepListener> observer, BooleanSupplier isDone) {
        startHostsAndFaults();
        hosts.forEach(host -> host.loop().watch(observer.apply(host.loop().host())));
        while (!isDone.getAsBoolean()) {
            scheduler.runNextEvent();
        }
    }

    /// Runs as [#run] does, and also recovers copies of the servers' disks with damaged files and
    /// with edited code. Each such recovery must be rejected or lose nothing.
    ///
    /// @return the number of rejected recoveries
    public int runWithRecoveryFaults(Predicate<Simulation> stopCondition) {
        var recoveryFaultInjector = new RecoveryFaultInjector(seed);
        hosts.forEach(host -> host.setRecoveryFaultInjector(recoveryFaultInjector));
        run(stopCondition);
        return recoveryFaultInjector.rejectedRecoveryCount();
    }

    /// Restarts one of at least three servers on its namesake's disk from another simulation,
    /// after both have run.
    ///
    /// @throws AssertionError unless only that server stops serving, and restarts on its own disk
    public void restartWithDiskOf(Simulation otherSimulation, int serverIndex) {
        expectsOtherClusterPeer = true;
        var host = hosts.get(serverIndex);
        host.restartWithDiskOf(otherSimulation.hosts.get(serverIndex));
        long deadlineMillis = scheduler.nowMillis() + TIME_LIMIT_MILLIS;
        while (host.hasForeignDisk() || !host.isUp()) {
            if (scheduler.nowMillis() > deadlineMillis) {
                throw new AssertionError(
                        "a server kept serving on another cluster's disk, with seed " + seed);
            }
            scheduler.runNextEvent();
        }
    }

    /// Schedules an outage of servers or clients. Call it before [#run].
    ///
    /// @param startMillis the simulated time in milliseconds at which they become unreachable
    /// @param endMillis the time at which they return
    public void isolate(Set<HostName> isolatedHosts, long startMillis, long endMillis) {
        scheduler.scheduleAfter(startMillis, () -> network.isolate(isolatedHosts));
        scheduler.scheduleAfter(endMillis, () -> network.isolate(Set.of()));
    }

    /// Sends each packet between servers in a frame of its own, as large packets are, so that a
    /// fault can separate any two. Call it before [#run].
    public void sendPacketsSeparately() {
        hosts.forEach(host -> host.batchesPackets = false);
    }

    /// Returns the simulated time in milliseconds.
    public long now() {
        return scheduler.nowMillis();
    }

    /// Returns the size of the largest data directory, which includes the queues for peers.
    public long diskBytes() {
        return hosts.stream().mapToLong(SimulatedHost::diskBytes).max().orElse(0);
    }

    /// Returns the number of clients that stopped because their sessions expired. The last request
    /// of each is missing from [#history], and may have been executed.
    public long expiredClients() {
        return clients.stream().filter(SimulatedClient::hasSessionExpired).count();
    }

    void startHostsAndFaults() {
        hosts.forEach(SimulatedHost::start);
        for (var host : hosts) {
            for (var otherHost : hosts.subList(0, hosts.indexOf(host))) {
                // The cluster forms at once, so that even the earliest faults reach the protocol.
                host.meet(otherHost);
                otherHost.meet(host);
                network.connect(host.name(), otherHost.name());
            }
        }
        clients.forEach(SimulatedClient::startRequest);
        scheduleFault(faults.crashes(), () -> randomHost().crashSoon());
        scheduleFault(faults.fullDisks(), () -> randomHost().fillDisk());
        scheduleFault(faults.clockJumps(), () -> randomHost().clock.jump());
        scheduleFault(
                faults.cuts(), () -> network.disconnect(randomHost().name(), randomHost().name()));
        scheduleFault(faults.partitions(), this::partitionRandomly);
    }

    private void scheduleFault(long meanIntervalMillis, Runnable fault) {
        scheduler.scheduleRepeating(
                meanIntervalMillis,
                () -> {
                    if (scheduler.nowMillis() < FAULT_PERIOD_MILLIS) {
                        fault.run();
                    }
                });
    }

    private SimulatedHost randomHost() {
        return hosts.get(scheduler.random.nextInt(hosts.size()));
    }

    private void partitionRandomly() {
        var hostsOnOneSide = new HashSet<HostName>();
        for (var host : hosts) {
            if (scheduler.random.nextBoolean()) {
                hostsOnOneSide.add(host.name());
            }
        }
        network.partition(hostsOnOneSide);
    }

    private boolean isWorkloadDone() {
        return clients.stream().allMatch(SimulatedClient::isDone)
                && hosts.stream().allMatch(SimulatedHost::isUp);
    }

    /// Returns true if every message between servers has been acknowledged.
    public boolean isQuiet() {
        return hosts.stream().allMatch(host -> host.loop().isAcknowledged());
    }

    /// Returns the servers' hosts. All are up whenever [#run] evaluates its predicate.
    public List<Host> servers() {
        return hosts.stream().map(host -> host.loop().host()).toList();
    }

    /// Returns a counter's total over all servers.
    public long count(Counters.Count counter) {
        return hosts.stream().mapToLong(host -> host.counters().get(counter)).sum();
    }

    /// Returns the completed requests, grouped by client.
    public List<Operation> history() {
        return clients.stream().flatMap(client -> client.history().stream()).toList();
    }
}
