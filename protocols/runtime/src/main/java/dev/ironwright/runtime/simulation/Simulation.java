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

/// A whole system of any protocol in one thread: the real loops, links and journals, with a network,
/// disks and clocks that fail as chance wants. The same seed does the same again.
///
/// While it runs it checks that no host forgets anything that it told anybody, that each comes back as
/// what it was, and that its time never goes back. What else is true of a protocol its own test asks.
public final class Simulation {

    private static final long TROUBLE = 3000;
    private static final long LONGEST = 300_000;

    private final Schedule schedule;
    private final SimulatedNetwork network;
    private final List<SimulatedHost> hosts = new ArrayList<>();
    private final List<SimulatedClient> clients = new ArrayList<>();
    private final Faults faults;
    private final long seed;
    private boolean expectsForeignPeer;

    /// What is simulated.
    ///
    /// @param servers their names, role by role
    /// @param parameters those that differ from the defaults
    /// @param bytesPerPeer what may wait for a server that is away
    /// @param log where servers write down their steps, for `conform`
    public record Plan(
            HostCode code,
            List<HostName> servers,
            Map<String, String> parameters,
            Clients clients,
            long bytesPerPeer,
            Optional<Path> log) {}

    /// Clients that ask, one thing after the other.
    ///
    /// @param count how many there are
    /// @param requests how often each of them asks
    public record Clients(int count, int requests, Request request) {

        /// Nobody asks.
        public static final Clients NONE = new Clients(0, 0, (_, _) -> new byte[0]);
    }

    /// What is asked.
    public interface Request {
        byte[] of(int client, int number);
    }

    /// A system that has not begun.
    public Simulation(long seed, Plan plan, Faults faults) {
        this.seed = seed;
        this.faults = faults;
        schedule = new Schedule(new SplittableRandom(seed));
        network = new SimulatedNetwork(schedule, faults, plan.servers::contains);
        var options = LoopOptions.defaults(this::refused).withBytesPerPeer(plan.bytesPerPeer);
        for (var name : plan.servers) {
            var setup = new HostSetup(plan.code, name, plan.servers, plan.parameters);
            hosts.add(
                    new SimulatedHost(setup, schedule, network, faults.flaw(), options, plan.log));
        }
        hosts.forEach(network::add);
        IntStream.range(0, plan.clients.count).forEach(index -> addClient(plan, index));
    }

    private void refused(String report) {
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

    /// Runs for some seconds with trouble and then without, until all is done.
    ///
    /// @throws AssertionError when something is wrong; the message has the seed
    public void run(Predicate<Simulation> done) {
        try {
            begin();
            while (schedule.now() < TROUBLE) {
                schedule.step();
            }
            network.heal();
            hosts.forEach(SimulatedHost::heal);
            while (!isDone() || !done.test(this)) {
                if (schedule.now() > LONGEST) {
                    throw new AssertionError("it does not come to an end");
                }
                schedule.step();
            }
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(
                    "seed=%d time=%d %s: %s"
                            .formatted(seed, schedule.now(), faults, e.getMessage()),
                    e);
        } finally {
            hosts.forEach(SimulatedHost::closeLog);
        }
    }

    /// Runs as [#run] does, and also recovers copies of the servers' disks with damaged files and
    /// with edited code. Each such recovery must be rejected or lose nothing.
    ///
    /// @return the number of rejected recoveries
    public int runWithRecoveryFaults(Predicate<Simulation> done) {
        var injected = new RecoveryFaults(seed);
        hosts.forEach(host -> host.inject(injected));
        run(done);
        return injected.rejections();
    }

    /// Restarts one of at least three servers on its namesake's disk from another simulation,
    /// after both have run.
    ///
    /// @throws AssertionError unless only that server stops, and restarts on its own disk
    public void restartWithDiskOf(Simulation other, int server) {
        expectsForeignPeer = true;
        var host = hosts.get(server);
        host.useDiskOf(other.hosts.get(server));
        long end = schedule.now() + LONGEST;
        while (host.hasForeignDisk() || !host.isUp()) {
            if (schedule.now() > end) {
                throw new AssertionError("a server keeps running on a foreign disk: seed=" + seed);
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
        clients.forEach(SimulatedClient::ask);
        trouble(faults.crashes(), () -> any().crashSoon());
        trouble(faults.fullDisks(), () -> any().fillDisk());
        trouble(faults.clockJumps(), () -> any().jump());
        trouble(faults.cuts(), () -> network.cut(any().name(), any().name()));
        trouble(faults.partitions(), this::partition);
    }

    private void trouble(long each, Runnable event) {
        schedule.every(
                each,
                () -> {
                    if (schedule.now() < TROUBLE) {
                        event.run();
                    }
                });
    }

    private SimulatedHost any() {
        return hosts.get(schedule.random.nextInt(hosts.size()));
    }

    private void partition() {
        var some = new HashSet<HostName>();
        for (var host : hosts) {
            if (schedule.random.nextBoolean()) {
                some.add(host.name());
            }
        }
        network.partition(some);
    }

    private boolean isDone() {
        return clients.stream().allMatch(SimulatedClient::isDone)
                && hosts.stream().allMatch(SimulatedHost::isUp);
    }

    /// True when every message between servers has come and was acknowledged.
    public boolean isQuiet() {
        return hosts.stream().allMatch(host -> host.loop().isAcknowledged());
    }

    /// The servers as they are now; all of them run when [#run] asks whether it is done.
    public List<Host> servers() {
        return hosts.stream().map(host -> host.loop().host()).toList();
    }

    /// How often this happened, on all servers.
    public long count(Counters.Count what) {
        return hosts.stream().mapToLong(host -> host.counters().get(what)).sum();
    }

    /// What clients asked and were answered, client by client.
    public List<Operation> history() {
        return clients.stream().flatMap(client -> client.history().stream()).toList();
    }
}
