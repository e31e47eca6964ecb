package dev.ironwright.runtime.simulation;

import static dev.ironwright.runtime.LoopAccess.hostOf;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.runtime.ClientSession;
import dev.ironwright.runtime.Host;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.HostLoop;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.LoopAccess;
import dev.ironwright.runtime.internal.host.CodeDigest;
import dev.ironwright.runtime.internal.host.MachineMonitor;
import dev.ironwright.runtime.internal.host.OperatorRequests;
import dev.ironwright.runtime.internal.host.Restoration;
import dev.ironwright.runtime.internal.host.Succession;
import dev.ironwright.runtime.internal.machine.MachineVersions;
import dev.ironwright.runtime.internal.net.Successor;

import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Upgrades a ledger under load, and moves it to five servers and then to three, with crashes,
/// partitions and lag. Two operators race for each move, and a successor may lose a disk.
///
/// The servers run the production loop and journal. This class stands for the operator's commands
/// and for the connections between two clusters, each of which may act at any moment.
public final class ReconfigurationRun {
    private static final int CLIENT_COUNT = 3;
    private static final long FAULT_INTERVAL_MILLIS = 250;
    private static final long POLL_MILLIS = 20;

    /// The states are checked after one in this many polls. A violation lasts, and replies are always checked.
    private static final int CHECK_PERIOD = 10;

    /// The faults end if a goal takes this long, because they may keep it out of reach.
    private static final long FAULTY_PATIENCE_MILLIS = 4000;

    private static final long PATIENCE_MILLIS = 600_000;
    private static final Pattern NUMBER = Pattern.compile("[0-9]+");

    /// The code of a ledger whose reply is the command's position, and whose second version stores
    /// ten times each command.
    public record Jars(HostCode first, HostCode both, HostCode second) {}

    /// A seeded fault, which shows that the checks can fail.
    public enum Fault {
        NONE,
        /// A replica ignores the seal.
        EXECUTES_AFTER_SEAL,
        /// A successor adopts the state that it has fetched in the rehearsal.
        ADOPTS_REHEARSAL,
        /// A client gives its pending request a new number when it follows.
        RENUMBERS_RETRY,
        /// The servers of the losing candidate adopt the sealed state too.
        IGNORES_INCARNATION
    }

    /// What a run has exercised.
    public enum Event {
        OLD_JAR_STOPPED,
        RETURNED_TO_OLD_JAR,
        DROPPED_OLD_MACHINE,
        REJECTED_LOST_DISK,
        REJECTED_OTHER_CANDIDATE,
        RETRY_ANSWERED_BY_SESSIONS
    }

    private record Candidate(SimulatedGroup group, Successor successor) {}

    private final Jars jars;
    private final Fault fault;
    private final EventScheduler scheduler;
    private final Faults networkFaults;
    private final Set<Event> events = EnumSet.noneOf(Event.class);
    private final List<SimulatedGroup> groups = new ArrayList<>();
    private final Map<Successor, SimulatedGroup> groupsBySuccessor = new HashMap<>();
    private final List<Client> clients = new ArrayList<>();

    /// The command at each position, according to the replies.
    private final Map<Long, Long> acknowledged = new TreeMap<>();

    /// The groups whose replies to the first client are lost, so that it retries across a move.
    private final Set<SimulatedGroup> sealing = new HashSet<>();

    private SimulatedGroup current;
    private long commandCount;
    private boolean hasFaults = true;
    private boolean isEnding;

    public ReconfigurationRun(long seed, Jars jars, Fault fault) {
        this.jars = jars;
        this.fault = fault;
        scheduler = new EventScheduler(new SplittableRandom(seed));
        networkFaults = Faults.random(scheduler.random);
        current = addGroup(jars.first, 3, false);
    }

    /// Runs the whole scenario, and returns what it has exercised.
    ///
    /// @throws AssertionError if a rule is violated
    public Set<Event> run() {
        IntStream.range(0, CLIENT_COUNT).forEach(i -> clients.add(new Client(i)));
        await("a reply", () -> !acknowledged.isEmpty());
        scheduler.scheduleRepeating(
                FAULT_INTERVAL_MILLIS,
                () -> {
                    if (hasFaults) {
                        groups.forEach(SimulatedGroup::injectFault);
                    }
                });
        upgrade();
        move(5);
        move(3);
        isEnding = true;
        await("the last replies", () -> clients.stream().allMatch(it -> it.command == 0));
        await(
                "a complete replica",
                () ->
                        current.loops().stream()
                                .anyMatch(it -> commandsOf(it).size() >= commandCount));
        check();
        return events;
    }

    private SimulatedGroup addGroup(HostCode code, int size, boolean hasPredecessor) {
        groups.add(new SimulatedGroup(scheduler, networkFaults, code, size, hasPredecessor));
        return groups.getLast();
    }

    private void runFor(long meanMillis) {
        long endMillis = scheduler.nowMillis() + scheduler.random.nextLong(2 * meanMillis + 1);
        scheduler.scheduleAfter(endMillis - scheduler.nowMillis(), () -> {});
        while (scheduler.nowMillis() < endMillis) {
            scheduler.runNextEvent();
        }
        if (scheduler.random.nextInt(CHECK_PERIOD) == 0) {
            check();
        }
    }

    /// Evaluates a condition, which may act, at random intervals until it is true.
    private void await(String goal, BooleanSupplier condition) {
        long startMillis = scheduler.nowMillis();
        while (!condition.getAsBoolean()) {
            long waitedMillis = scheduler.nowMillis() - startMillis;
            require(waitedMillis < PATIENCE_MILLIS, "waited in vain for " + goal);
            if (hasFaults && waitedMillis > FAULTY_PATIENCE_MILLIS) {
                hasFaults = false;
                groups.forEach(SimulatedGroup::heal);
            }
            runFor(POLL_MILLIS);
        }
        hasFaults = true;
    }

    private void awaitReplies(int count) {
        int goal = acknowledged.size() + count;
        await("replies", () -> acknowledged.size() >= goal);
    }

    private void upgrade() {
        for (int i = 0; i < 4; i++) {
            var server = current.randomServer();
            boolean goesBack = server.code.equals(jars.both);
            server.restartWith(goesBack ? jars.first : jars.both);
            if (goesBack) {
                events.add(Event.RETURNED_TO_OLD_JAR);
            }
            runFor(100);
        }
        current.servers.forEach(server -> server.restartWith(jars.both));
        // After the command has checked the servers, one may still return to the old jar.
        var straggler = current.randomServer();
        if (scheduler.random.nextBoolean()) {
            straggler.isOutdated = true;
            straggler.restartWith(jars.first);
        }
        if (scheduler.random.nextBoolean()) {
            current.network.isolate(Set.of(current.randomServer().host.name()));
        }
        var request = MachineVersions.upgradeRequest(machineOf(jars.first), machineOf(jars.second));
        await(
                "the upgrade",
                () -> {
                    submit(1, request.getBytes(UTF_8));
                    return current.loops().stream()
                            .anyMatch(it -> MachineMonitor.isUpgraded(it.host()));
                });
        if (straggler.isOutdated) {
            await("the old jar to stop", () -> straggler.stopCount > 0);
            events.add(Event.OLD_JAR_STOPPED);
            straggler.restartWith(jars.both);
            straggler.isOutdated = false;
        }
        awaitReplies(30);
        current.network.isolate(Set.of());
        var server = current.randomServer();
        // The replica must have stored the entry. The command waits for that, too.
        if (server.loop().filter(it -> MachineMonitor.isUpgraded(it.host())).isPresent()
                && awaitDurable(server)) {
            server.stopAndStartWith(jars.second);
            events.add(Event.DROPPED_OLD_MACHINE);
        }
        awaitReplies(5);
    }

    /// Returns false if the server has crashed before its steps so far were durable.
    private boolean awaitDurable(SimulatedGroup.Server server) {
        var loop = server.loop().orElseThrow();
        var isDurable = new AtomicBoolean();
        LoopAccess.whenDurable(loop, () -> isDurable.set(true));
        await("a write", () -> isDurable.get() || server.loop().filter(loop::equals).isEmpty());
        return isDurable.get();
    }

    private static String machineOf(HostCode code) {
        return CodeDigest.of(code.getClass()).machine();
    }

    private void submit(long number, byte[] request) {
        var server = current.randomServer();
        var operator = OperatorRequests.OPERATOR;
        if (server.host.isUp()) {
            server.host.received(
                    operator,
                    OperatorRequests.encode(
                            server.setup(server.host.name()), operator, number, request));
        }
    }

    private void move(int size) {
        var candidates = List.of(candidate(size), candidate(2));
        var predecessor = current;
        long number = 10L * groupsBySuccessor.size();

        var rehearsals =
                fault == Fault.ADOPTS_REHEARSAL
                        ? rehearse(candidates)
                        : Map.<SimulatedGroup.Server, Offer>of();
        if (size > 3 && scheduler.random.nextBoolean()) {
            candidates.getFirst().group.randomServer().loseDisk();
        }
        sealing.add(predecessor);
        await(
                "the seal",
                () -> {
                    if (fault == Fault.EXECUTES_AFTER_SEAL) {
                        predecessor.loops().stream()
                                .skip(1)
                                .forEach(ReconfigurationRun::ignoreSeal);
                    }
                    // The operators choose the same number, unless one of them has seen the other's
                    // request.
                    int operator = scheduler.random.nextInt(4) == 0 ? 1 : 0;
                    submit(
                            number + operator * scheduler.random.nextLong(2),
                            Succession.sealRequest(candidates.get(operator).successor, false));
                    return predecessor.loops().stream().anyMatch(it -> it.successor().isPresent());
                });
        var winner =
                predecessor.loops().stream()
                        .flatMap(it -> it.successor().stream())
                        .findFirst()
                        .orElseThrow();
        current = groupsBySuccessor.get(winner);
        int goal = acknowledged.size() + 20;
        await(
                "the successor's replies",
                () -> {
                    candidates.forEach(it ->
                            it.group.servers.forEach(
                                    heir -> pull(heir, predecessor, it.successor, rehearsals)));
                    return acknowledged.size() >= goal
                            && clients.stream().allMatch(it -> it.group.equals(current));
                });
        check();
        for (var group : List.copyOf(groups)) {
            if (!group.equals(current)) {
                group.servers.forEach(it -> it.host.powerOff());
                groups.remove(group);
            }
        }
    }

    private Candidate candidate(int size) {
        var group = addGroup(scheduler.random.nextBoolean() ? jars.both : jars.second, size, true);
        var members =
                group.servers.stream()
                        .map(it -> new Successor.Member(it.host.name(), "", 1, it.incarnation))
                        .toList();
        var successor = new Successor("", (groupsBySuccessor.size() + 1) * 1_000_000L, members);
        groupsBySuccessor.put(successor, group);
        return new Candidate(group, successor);
    }

    private record Offer(
            Map<String, String> settings, @SuppressWarnings("ArrayRecordComponent") byte[] state) {}

    private static Offer fetch(HostLoop source, SimulatedGroup.Server heir) {
        try {
            var setup = heir.setup(heir.host.name());
            var bequest = hostOf(source).succession.bequeath(setup.self(), setup.hosts(), false);
            return new Offer(bequest.settings(), bequest.state().call());
        } catch (Exception e) {
            throw new AssertionError("the state cannot be fetched", e);
        }
    }

    private Map<SimulatedGroup.Server, Offer> rehearse(List<Candidate> candidates) {
        await(
                "an upgraded server",
                () ->
                        current.loops().stream()
                                .anyMatch(it -> MachineMonitor.isUpgraded(it.host())));
        var source =
                current.loops().stream()
                        .filter(it -> MachineMonitor.isUpgraded(it.host()))
                        .findFirst()
                        .orElseThrow();
        var offers = new HashMap<SimulatedGroup.Server, Offer>();
        candidates.forEach(
                it -> it.group.servers.forEach(heir -> offers.put(heir, fetch(source, heir))));
        return offers;
    }

    /// Lets a waiting server query a random server of its predecessor.
    private void pull(
            SimulatedGroup.Server heir,
            SimulatedGroup predecessor,
            Successor own,
            Map<SimulatedGroup.Server, Offer> rehearsals) {
        var loop = heir.loop().filter(it -> it.formation().awaitsPredecessor());
        var source = predecessor.randomServer().loop().filter(it -> it.successor().isPresent());
        if (loop.isEmpty() || source.isEmpty() || scheduler.random.nextInt(3) != 0) {
            return;
        }
        var seal =
                fault == Fault.IGNORES_INCARNATION ? own : source.get().successor().orElseThrow();
        var offer = rehearsals.containsKey(heir) ? rehearsals.get(heir) : fetch(source.get(), heir);
        boolean isNamed =
                seal.members().stream().anyMatch(it -> it.incarnation() == heir.incarnation);
        try {
            loop.get()
                    .adopt(
                            seal,
                            Succession.read(
                                    heir.setup(heir.host.name()), offer.settings, offer.state));
            require(isNamed, "a directory that the seal does not name has adopted its state");
        } catch (IOException e) {
            require(!isNamed, e.getMessage());
            events.add(
                    seal.equals(own) ? Event.REJECTED_LOST_DISK : Event.REJECTED_OTHER_CANDIDATE);
        }
    }

    /// A replica whose terms are beyond those of the successor takes the seal for an earlier one.
    private static void ignoreSeal(HostLoop loop) {
        hostOf(loop).time.update(new Restoration(Long.MAX_VALUE / 2, false, 0));
    }

    /// Returns the commands in a replica's state.
    private static List<Long> commandsOf(HostLoop loop) {
        var saved = loop.host().stateMachine().orElseThrow();
        var entries =
                NUMBER.matcher(saved.substring(saved.lastIndexOf('[')))
                        .results()
                        .map(it -> Long.parseLong(it.group()))
                        .toList();
        if (!MachineMonitor.isUpgraded(loop.host())) {
            return entries;
        }
        require(
                entries.stream().allMatch(it -> it % 10 == 0),
                "the first machine has executed an entry after the upgrade");
        return entries.stream().map(it -> it / 10).toList();
    }

    /// Each replica's commands must be distinct, and agree with all replies.
    private void check() {
        int servingCount = 0;
        for (var group : groups) {
            var members = group.loops().stream().filter(it -> !it.formation().isWaiting()).toList();
            var statesByIndex = new HashMap<Long, String>();
            for (var loop : members) {
                var commands = commandsOf(loop);
                require(Set.copyOf(commands).size() == commands.size(), "a write was repeated");
                acknowledged.forEach((position, command) ->
                        require(
                                position >= commands.size()
                                        || commands.get(position.intValue()).equals(command),
                                "a write was lost"));
                var state = loop.host().stateMachine().orElseThrow();
                long index = loop.host().replicaView().orElseThrow().appliedIndex().orElseThrow();
                require(
                        statesByIndex.computeIfAbsent(index, _ -> state).equals(state),
                        "replicas differ");
            }
            servingCount += !members.isEmpty() && !group.equals(groups.getFirst()) ? 1 : 0;
        }
        require(servingCount <= 1, "a cluster has two successors");
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new AssertionError(problem);
        }
    }

    /// Sends one command after the other, and follows the service when a server redirects it.
    private final class Client {
        private static final long RETRY_MILLIS = 60;
        private static final long THINK_MILLIS = 20;

        private final HostName name;
        private ClientSession session;
        private SimulatedGroup group = current;

        /// The pending command, or 0. No command is a multiple of ten.
        private long command;

        /// The length of the ledger that this client may know of.
        private long minPosition;

        private boolean wasExecutedBeforeMove;

        Client(int index) {
            name = new HostName("client", index);
            session = ClientSession.open(jars.first, name, group.names, SimulatedGroup.PARAMETERS);
            attach(group);
            start();
            scheduler.scheduleRepeating(RETRY_MILLIS, this::retry);
        }

        private void attach(SimulatedGroup target) {
            target.network.addNode(
                    new SimulatedNetwork.Node() {
                        @Override
                        public HostName name() {
                            return name;
                        }

                        @Override
                        public boolean isUp() {
                            return group.equals(target);
                        }

                        @Override
                        public void connected(HostName peer) {}

                        @Override
                        public void received(HostName sender, byte[] frame) {
                            if (name.index() != 0 || !sealing.contains(target)) {
                                session.hear(sender, frame)
                                        .answer()
                                        .ifPresent(Client.this::complete);
                            }
                        }
                    });
        }

        private void start() {
            if (!isEnding) {
                command = 10 * commandCount++ + 1;
                minPosition =
                        acknowledged.keySet().stream().mapToLong(it -> it + 1).max().orElse(0);
                send(session.ask(Long.toString(command).getBytes(UTF_8)));
            }
        }

        private void send(List<Host.Sent> messages) {
            messages.forEach(it -> group.network.send(name, it.to(), it.message()));
        }

        private void retry() {
            var sealed = group.randomServer().loop().filter(it -> it.successor().isPresent());
            if (sealed.isEmpty() || scheduler.random.nextBoolean()) {
                send(session.askAgain());
                return;
            }
            wasExecutedBeforeMove = commandsOf(sealed.get()).contains(command);
            group = groupsBySuccessor.get(sealed.get().successor().orElseThrow());
            attach(group);
            if (fault == Fault.RENUMBERS_RETRY && command != 0) {
                session =
                        ClientSession.open(
                                jars.first, name, group.names, SimulatedGroup.PARAMETERS);
                session.startAfter(scheduler.executedEventCount());
                send(session.ask(Long.toString(command).getBytes(UTF_8)));
            } else {
                send(session.moveTo(group.names));
            }
        }

        private void complete(byte[] reply) {
            long position = Long.parseLong(new String(reply, UTF_8));
            require(
                    acknowledged.put(position, command) == null && position >= minPosition,
                    "a write was lost");
            if (wasExecutedBeforeMove) {
                events.add(Event.RETRY_ANSWERED_BY_SESSIONS);
            }
            wasExecutedBeforeMove = false;
            command = 0;
            scheduler.scheduleAfterRandomDelay(THINK_MILLIS, this::start);
        }
    }
}
