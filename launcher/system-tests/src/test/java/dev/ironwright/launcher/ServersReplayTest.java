package dev.ironwright.launcher;

import static dev.ironwright.launcher.ModelVersions.assertContains;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Doubt;
import dev.ironwright.explorer.Step;
import dev.ironwright.invariants.conform.ConformanceResult;
import dev.ironwright.invariants.conform.StepLogs;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.generator.Generator;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.StepLog;
import dev.ironwright.runtime.simulation.Faults;
import dev.ironwright.runtime.simulation.Simulation;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/// Tests that simulated servers take only steps that the checker's network allows.
@Tag("extended")
class ServersReplayTest {

    /// It has initial packets, steps with several packets for one host, packets to the sender,
    /// packets that wait, and packets that a third host relays.
    private static final String GOSSIP =
            """
            import dev.ironwright.protocols.*;

            public final class Gossip implements Protocol<Gossip.Bounds> {
                record Bounds() {}
                record Node(int steps, int history, int bursts) {
                    Node after(int input) { return new Node(steps + 1, (31 * history + input) % 9973, bursts); }
                }
                record Item(int step, int part) implements Message {}

                public Setup setup(Bounds bounds) {
                    return new Setup()
                            .hosts(Node.class, 3, at -> Outcome.to(new Node(0, 0, 0))
                                    .send(next(at, 1), new Item(0, 0)).send(next(at, 1), new Item(0, 1)))
                            .over(Network.NETWORK)
                            .mayStop();
                }

                static HostId next(Local at, int distance) { return at.role().get((at.index() + distance) % 3); }

                @Triggered(value = Trigger.PERIODIC, millis = 4500 / BURSTS)
                record Burst() implements HostAction<Node> {
                    public Outcome<Node> step(Node self, Local at) {
                        if (self.bursts == BURSTS) return skip("is done");
                        int step = self.steps + 1;
                        var peer = next(at, 1 + self.history % 2);
                        return to(new Node(step, self.history, self.bursts + 1))
                                .send(peer, new Item(step, 0)).send(peer, new Item(step, 1))
                                .send(next(at, self.history % 3), new Item(step, 2)).send(peer, new Item(step, 3));
                    }
                }

                record Take() implements Receive<Node, Item> {
                    public Outcome<Node> step(Node self, Packet<Item> in, Local at) {
                        var item = in.message();
                        if (item.part == 3 && 3 * self.bursts / BURSTS == 1 && at.index() == 0) return skip("is busy");
                        var move = Outcome.to(self.after(item.step + item.part));
                        if (item.part != 0) return move;
                        var third = in.source().equals(next(at, 1)) ? next(at, 2) : next(at, 1);
                        return move.send(third, new Item(self.steps + 1, 1));
                    }
                }

                // further actions

                record ItemsAreKnown(Packet<Item> item) implements Invariant {
                    public boolean holds() { return item.message().part < 4; }
                }
            }
            """;

    private static final String NOTICE =
            """
            record Notice() implements Receive<Node, ConnectionReset> {
                public Outcome<Node> step(Node self, Packet<ConnectionReset> in, Local at) {
                    var move = Outcome.to(self.after(7));
                    return self.history % 2 == 0 ? move : move.send(in.source(), new Item(self.steps + 1, 0));
                }
            }
            """;

    /// Node 0 sends each number to node 1, directly and through node 2. Node 1 returns the second.
    private static final String TRIANGLE =
            """
            import dev.ironwright.protocols.*;

            public final class Triangle implements Protocol<Triangle.Bounds> {
                record Bounds() {}
                record Node(int resets, int lastOld, int firstNew) {}
                record Next(int number) implements Message {}
                record Direct(int number) implements Message {}
                record Relayed(int number) implements Message {}

                public Setup setup(Bounds bounds) {
                    return new Setup()
                            .hosts(Node.class, 3, at -> at.index() != 2 ? Outcome.to(new Node(0, 0, 0))
                                    : Outcome.to(new Node(0, 0, 0)).send(at.role().get(0), new Next(1)))
                            .over(Network.CONNECTIONS).faults(new Faults().resets(1)).mayStop();
                }

                record Send() implements Receive<Node, Next> {
                    public Outcome<Node> step(Node self, Packet<Next> in, Local at) {
                        int number = in.message().number;
                        return number > 60 ? stay()
                                : to(self).send(at.role().get(1), new Direct(number)).send(at.role().get(2), new Relayed(number));
                    }
                }

                record Relay() implements Receive<Node, Relayed> {
                    public Outcome<Node> step(Node self, Packet<Relayed> in, Local at) {
                        int number = in.message().number;
                        return at.index() == 1 ? to(self).send(at.role().get(0), new Direct(number))
                                : to(self).send(at.role().get(1), in.message()).send(at.role().get(0), new Next(number + 1));
                    }
                }

                record Take() implements Receive<Node, Direct> {
                    public Outcome<Node> step(Node self, Packet<Direct> in, Local at) {
                        int number = in.message().number;
                        if (self.resets == 0) return to(new Node(0, number, 0));
                        return self.firstNew > 0 ? stay() : to(new Node(self.resets, self.lastOld, number));
                    }
                }

                record Notice() implements Receive<Node, ConnectionReset> {
                    public Outcome<Node> step(Node self, Packet<ConnectionReset> in, Local at) {
                        return in.source().index() == 2 ? stay() : to(new Node(self.resets + 1, self.lastOld, self.firstNew));
                    }
                }
            }
            """;

    private static final List<HostName> NODES =
            IntStream.range(0, 3).mapToObj(i -> new HostName("node", i)).toList();

    /// The size of a queue that fills during an outage.
    private static final long SMALL_QUEUE_BYTES = 200;

    @TempDir private Path folder;

    private int bursts;
    private HostCode code;
    private Instance instance;

    private void export(Network network, boolean receivesResets) throws IOException {
        // The checker lists a successor for each packet that other networks may deliver or lose.
        bursts = network == Network.CONNECTIONS ? 15 : 6;
        var faults = network == Network.CONNECTIONS ? ").faults(new Faults().resets(100_000)" : "";
        var model =
                ModelVersions.load(
                        ModelVersions.edited(
                                GOSSIP,
                                "BURSTS",
                                String.valueOf(bursts),
                                "NETWORK",
                                network + faults,
                                "// further actions",
                                receivesResets ? NOTICE : ""));
        code = ModelVersions.compile(Generator.generate(model), folder);
        instance = model.model().within(Map.of(), Optional.empty());
    }

    @ParameterizedTest
    @EnumSource
    void checkerAllowsEveryStepOfTheServers(Network network) throws IOException {
        replay(network, IntStream.range(0, network == Network.CONNECTIONS ? 8 : 1));
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource
    void checkerAllowsEveryStepOfManySimulations(Network network) throws IOException {
        replay(
                network,
                IntStream.range(8, 8 + Seeds.rounds(network == Network.CONNECTIONS ? 400 : 40)));
    }

    private void replay(Network network, IntStream seeds) throws IOException {
        export(network, network == Network.CONNECTIONS);
        int drops = 0;
        for (int seed : seeds.toArray()) {
            var logs = simulate(seed);
            try {
                var replay = new CheckerReplay(instance, logs);
                var last = replay.run();
                assertTrue(replay.count(Step.Taken.class) > 50);
                if (network.consumes() && !network.loses()) {
                    assertEquals(List.of(), last.network(), "lost without a reset");
                }
                drops += replay.count(Step.Drop.class);
                assertInstanceOf(ConformanceResult.Conforms.class, conform(logs));
            } catch (AssertionError e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
        }
        assertEquals(network.ordered() && network != Network.ORDERED, drops > 0);
    }

    /// Seeds differ in whether queues overflow, and in whether an outage outlasts a server's wait.
    private Path simulate(int seed) throws IOException {
        var logs = Files.createDirectory(folder.resolve("logs" + seed));
        boolean mayDrop = code.toleratesLoss() || code.resetsConnections();
        long queueBytes = seed % 2 == 0 && mayDrop ? SMALL_QUEUE_BYTES : 1 << 20;
        var plan =
                new Simulation.Plan(
                        code,
                        NODES,
                        Map.of(),
                        Simulation.Clients.NONE,
                        queueBytes,
                        Optional.of(logs));
        var random = Seeds.random(seed);
        var simulation = new Simulation(random.nextLong(), plan, Faults.random(random));
        simulation.sendPacketsSeparately();
        int start = random.nextInt(1000);
        simulation.isolate(
                Set.of(NODES.get(random.nextInt(3))), start, start + (seed % 4 < 2 ? 2600 : 300));
        simulation.run(it ->
                it.now() > 4000
                        && it.isQuiet()
                        && it.servers().stream()
                                .allMatch(host -> host.fields().get("bursts").equals("" + bursts)));
        return logs;
    }

    /// If both ends closed at once, no packet of the new connection could cause one of the old.
    @Test
    void serversNeedTheTwoHalvesOfAReset() throws IOException {
        code = ModelVersions.compile(ModelVersions.project(TRIANGLE), folder);

        assertTrue(IntStream.range(0, 1000).anyMatch(this::newPacketCausesAnOldOne));
    }

    private boolean newPacketCausesAnOldOne(int seed) {
        var plan =
                new Simulation.Plan(
                        code, NODES, Map.of(), Simulation.Clients.NONE, 1 << 20, Optional.empty());
        var simulation = new Simulation(seed, plan, Faults.NONE);
        simulation.isolate(Set.of(NODES.get(1)), 250, 251);
        simulation.run(Simulation::isQuiet);
        var first = simulation.servers().get(0).fields();
        var second = simulation.servers().get(1).fields();
        int firstNew = Integer.parseInt(second.get("firstNew"));
        return first.get("resets").equals("1")
                && second.get("resets").equals("1")
                && firstNew > 0
                && firstNew <= Integer.parseInt(first.get("lastOld"));
    }

    @Test
    void conformRejectsAResetWithinAStep() throws IOException {
        export(Network.CONNECTIONS, false);
        var plan =
                new Simulation.Plan(
                        code,
                        NODES,
                        Map.of(),
                        Simulation.Clients.NONE,
                        1 << 20,
                        Optional.of(folder));
        new Simulation(1, plan, Faults.NONE).run(Simulation::isQuiet);
        var file = folder.resolve("node1" + StepLog.ENDING);
        var log = Files.readString(file);
        var reset = "{\"kept\":{\"host\":\"node0\",\"message\":{\"#\":\"ConnectionReset\"}}}\n";

        var mayFollowAReset =
                Map.of(
                        "0,.part.:0",
                        false,
                        "[1-9]\\d*,.part.:0",
                        true,
                        "[1-9]\\d*,.part.:3",
                        false);
        for (var item : mayFollowAReset.keySet()) {
            var receipt = "(?m)^.*.received.:..host.:.node0.,.message.:..#.:.Item.,.step.:" + item;
            Files.writeString(file, log.replaceFirst(receipt, reset + "$0"));
            assertContains("kept", Files.readString(file));
            var result = conform(folder);
            if (mayFollowAReset.get(item)) {
                assertInstanceOf(ConformanceResult.Conforms.class, result);
            } else {
                assertContains(
                        "a reset cannot separate the packets of one step", result.toString());
            }
        }
    }

    @Test
    void hostWithoutAnActionForResetsLogsItsGaps() throws IOException {
        export(Network.CONNECTIONS, false);
        var logs = simulate(0);
        var result = assertInstanceOf(ConformanceResult.Conforms.class, conform(logs));
        assertEquals(
                List.of(Doubt.Kind.UNCHECKED_CLAIM),
                result.doubts().stream().map(Doubt::kind).toList());

        edit(logs, it -> it.replaceAll("(?m)^.*\"kept\".*\n", ""));
        var mismatch = assertInstanceOf(ConformanceResult.StepMismatch.class, conform(logs));
        assertContains("no ConnectionReset marks that gap", mismatch.toString());

        // The logs of 0.5.0 have neither those lines nor this key.
        edit(logs, it -> it.replace(",\"logsResets\":true", ""));
        assertInstanceOf(ConformanceResult.Conforms.class, conform(logs));
    }

    private static void edit(Path logs, UnaryOperator<String> change) throws IOException {
        for (var node : NODES) {
            var file = logs.resolve(node + StepLog.ENDING);
            Files.writeString(file, change.apply(Files.readString(file)));
        }
    }

    private ConformanceResult conform(Path logs) throws IOException {
        try (var stepLogs = new StepLogs(logs, StepLog.ENDING)) {
            return stepLogs.replayToEnd(instance);
        }
    }
}
