package dev.ironwright.runtime.simulation;

import dev.ironwright.runtime.ClientSession;
import dev.ironwright.runtime.Counters;
import dev.ironwright.runtime.Host;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.HostSetup;
import dev.ironwright.runtime.LoopOptions;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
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

    private final Schedule schedule;
    private final SimulatedNetwork network;
    private final List<SimulatedHost> hosts = new ArrayList<>();
    private final List<SimulatedClient> clients = new ArrayList<>();
    private final Faults faults;
    private final long seed;
    private boolean expectsForeignPeer;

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
        byte[] of(int client, int number);
    }

    /// Creates a simulation without starting it.
    public Simulation(long seed, Plan plan, Faults faults) {
        this.seed = seed;
        this.faults = faults;
        schedule = new Schedule(new SplittableRandom(seed));
        network = new SimulatedNetwork(schedule, faults, plan.servers::contains);
        var options =
                LoopOptions.defaults(this::failOnUnexpectedWarning)
                        .withBytesPerPeer(plan.bytesPerPeer);
        for (var name : plan.servers) {
            var setup = new HostSetup(plan.code, name, plan.servers, plan.parameters);
            hosts.add(
                    new SimulatedHost(setup, schedule, network, faults.flaw(), options, plan.log));
        }
        hosts.forEach(network::add);
        IntStream.range(0, plan.clients.count).forEach(index -> addClient(plan, index));
    }

    private void failOnUnexpectedWarning(String report) {
        if (report.startsWith("paused:")
                || (expectsForeignPeer && report.contains("another cluster"))) {
            return;
        }
        throw new AssertionError(report);
    }

    private void addClient(Plan plan, int index) {
        var name = new HostName("client", index);
        var client =
                new SimulatedClient(
                        name,
                        () -> ClientSession.open(plan.code, name, plan.servers, plan.parameters),
                        schedule,
                        network,
                        plan.clients,
                        !plan.code.expiresSessions());
        clients.add(client);
        network.add(client);
    }

    /// Injects faults for three simulated seconds. Then runs without faults until all servers
    /// are up, all clients have finished, and `stopCondition` is true.
    ///
    /// @throws AssertionError if a check fails; the message includes the seed
    public void run(Predicate<Simulation> stopCondition) {
        try {
            begin();
            while (schedule.now() < FAULT_PERIOD_MILLIS) {
                schedule.step();
            }
            network.heal();
            hosts.forEach(SimulatedHost::heal);
            while (!isDone() || !stopCondition.test(this)) {
                if (schedule.now() > TIME_LIMIT_MILLIS) {
                    throw new AssertionError("the simulation did not finish within its time limit");
                }
                schedule.step();
            }
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(
                    "the simulation with seed %d failed at %d ms: %s"
                            .formatted(seed, schedule.now(), e.getMessage()),
                    e);
        } finally {
            hosts.forEach(SimulatedHost::closeLog);
        }
    }

    /// Runs as [#run] does, and also recovers copies of the servers' disks with damaged files and
    /// with edited code. Each such recovery must be rejected or lose nothing.
    ///
    /// @return the number of rejected recoveries
    public int runWithRecoveryFaults(Predicate<Simulation> stopCondition) {
        var recoveryFaults = new RecoveryFaults(seed);
        hosts.forEach(host -> host.inject(recoveryFaults));
        run(stopCondition);
        return recoveryFaults.rejections();
    }

    /// Restarts one of at least three servers on its namesake's disk from another simulation,
    /// after both have run.
    ///
    /// @throws AssertionError unless only that server stops, and restarts on its own disk
    public void restartWithDiskOf(Simulation other, int server) {
        expectsForeignPeer = true;
        var host = hosts.get(server);
        host.useDiskOf(other.hosts.get(server));
        long end = schedule.now() + TIME_LIMIT_MILLIS;
        while (host.hasForeignDisk() || !host.isUp()) {
            if (schedule.now() > end) {
                throw new AssertionError(
                        "a server kept running on another cluster's disk, with seed " + seed);
            }
            schedule.step();
        }
    }

    /// Schedules an outage of servers or clients. Call it before [#run].
    ///
    /// @param start the simulated time in milliseconds at which they become unreachable
    /// @param end the time at which they return
    public void isolate(Set<HostName> names, long start, long end) {
        schedule.after(start, () -> network.isolate(names));
        schedule.after(end, () -> network.isolate(Set.of()));
    }

    /// Returns the simulated time in milliseconds.
    public long now() {
        return schedule.now();
    }

    /// Returns the size of the largest data directory, which includes the queues for peers.
    public long diskBytes() {
        return hosts.stream().mapToLong(SimulatedHost::diskBytes).max().orElse(0);
    }

    /// Returns the number of clients that stopped because their sessions expired. The last request
    /// of each is missing from [#history], and may have been executed.
    public long expiredClients() {
        return clients.stream().filter(SimulatedClient::hasExpired).count();
    }

    private void begin() {
        hosts.forEach(SimulatedHost::start);
        for (var host : hosts) {
            for (var other : hosts.subList(0, hosts.indexOf(host))) {
                network.connect(host.name(), other.name());
            }
        }
        clients.forEach(SimulatedClient::startRequest);
        scheduleFault(faults.crashes(), () -> randomHost().crashSoon());
        scheduleFault(faults.fullDisks(), () -> randomHost().fillDisk());
        scheduleFault(faults.clockJumps(), () -> randomHost().jumpClock());
        scheduleFault(
                faults.cuts(), () -> network.disconnect(randomHost().name(), randomHost().name()));
        scheduleFault(faults.partitions(), this::partition);
    }

    private void scheduleFault(long meanInterval, Runnable event) {
        schedule.every(
                meanInterval,
                () -> {
                    if (schedule.now() < FAULT_PERIOD_MILLIS) {
                        event.run();
                    }
                });
    }

    private SimulatedHost randomHost() {
        return hosts.get(schedule.random.nextInt(hosts.size()));
    }

    private void partition() {
        var partitionSide = new HashSet<HostName>();
        for (var host : hosts) {
            if (schedule.random.nextBoolean()) {
                partitionSide.add(host.name());
            }
        }
        network.partition(partitionSide);
    }

    private boolean isDone() {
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
