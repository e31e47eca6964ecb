package dev.ironwright.launcher;

import static dev.ironwright.launcher.ModelVersions.assertContains;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonParser;

import dev.ironwright.invariants.conform.ConformanceResult;
import dev.ironwright.invariants.conform.StepLogs;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.runtime.ClientSession;
import dev.ironwright.runtime.ClusterConfiguration;
import dev.ironwright.runtime.Counters;
import dev.ironwright.runtime.Host;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.HostSetup;
import dev.ironwright.runtime.RunningServer;
import dev.ironwright.runtime.StepLog;
import dev.ironwright.runtime.simulation.Faults;
import dev.ironwright.runtime.simulation.Flaw;
import dev.ironwright.runtime.simulation.Simulation;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;

/// Tests the servers of a model over connections against the rules of that network.
@Tag("extended")
class ServerConnectionsTest {

    /// Each node numbers its packets to each peer, and sends one more after each reset. Once all is
    /// quiet, the last number has therefore arrived if the sender has learned of its last loss.
    private static final String STREAMS =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;

            @Replicated(Streams.Rules.class)
            public final class Streams implements Protocol<Streams.Bounds> {
                record Parameters(@Default("0") int stuckAt) {}
                record Bounds(Parameters parameters) {}
                record Link(int sent, int last, boolean warned) {}
                record Node(Map<HostId, Link> links, int base, int lead, int resets, int clientResets,
                        int gaps, int errors) implements Copyable<Node> {
                    Link link(HostId peer) { return links.getOrDefault(peer, new Link(0, 0, false)); }
                }
                record User(long sent) {}
                record Pump(long id, int count) implements Message {}
                record Done(long id) implements Message {}
                record Item(int number) implements Message {}

                public Setup setup(Bounds bounds) {
                    return new Setup()
                            .hosts(Node.class, 3, _ -> Outcome.to(new Node(Map.of(), 0, 0, 0, 0, 0, 0)))
                            .hosts(User.class, 1, _ -> Outcome.to(new User(0)))
                            .clients(User.class, Pump.class, Done.class)
                            .over(Network.CONNECTIONS)
                            .faults(new Faults().resets(1))
                            .mayStop();
                }

                static Outcome.Move<Node> sendItem(Outcome.Move<Node> move, HostId peer) {
                    var node = move.next();
                    var link = node.link(peer);
                    int number = Math.max(link.sent, node.base) + 1;
                    var next = node.with(Node::links, Values.put(node.links, peer, new Link(number, link.last, link.warned)));
                    var result = Outcome.to(next.with(Node::lead, node.lead + number - link.sent));
                    for (var send : move.sent()) result = result.send(send.to(), send.message());
                    return result.send(peer, new Item(number));
                }

                record OnPump() implements Receive<Node, Pump> {
                    public Outcome<Node> step(Node self, Packet<Pump> in, Local at) {
                        var move = Outcome.to(self);
                        for (int i = 0; i < in.message().count; i++) {
                            for (var peer : at.role()) if (!peer.equals(at.self())) move = sendItem(move, peer);
                        }
                        return move.send(in.source(), new Done(in.message().id));
                    }
                }

                record OnItem(Parameters parameters) implements Receive<Node, Item> {
                    public Outcome<Node> step(Node self, Packet<Item> in, Local at) {
                        int number = in.message().number;
                        if (number == parameters.stuckAt && in.source().index() == 0) return skip("is stuck");
                        var link = self.link(in.source());
                        boolean isGap = number > link.last + 1;
                        boolean isError = number <= link.last || isGap && !link.warned;
                        return to(new Node(Values.put(self.links, in.source(), new Link(link.sent, number, false)),
                                self.base, self.lead - number + link.last, self.resets, self.clientResets,
                                self.gaps + (isGap ? 1 : 0), self.errors + (isError ? 1 : 0)));
                    }
                }

                record OnReset() implements Receive<Node, ConnectionReset> {
                    public Outcome<Node> step(Node self, Packet<ConnectionReset> in, Local at) {
                        if (!at.role().contains(in.source())) return to(self.with(Node::clientResets, self.clientResets + 1));
                        var link = self.link(in.source());
                        var next = self.with(Node::links, Values.put(self.links, in.source(), new Link(link.sent, link.last, true)));
                        return sendItem(Outcome.to(next.with(Node::resets, self.resets + 1)), in.source());
                    }
                }

                interface Rules {
                    static boolean isLeader(Node node, Local at) { return at.index() == 0; }
                    static Optional<Node> rebuild(Node initial, Map<HostId, Node> others, Local at) {
                        return Optional.of(initial.with(Node::base, 1_000_000));
                    }
                }
            }
            """;

    private static final List<HostName> NODES =
            IntStream.range(0, 3).mapToObj(i -> new HostName("node", i)).toList();

    @TempDir private static Path classes;
    private static HostCode code;
    private static Instance instance;

    @TempDir private Path folder;

    @BeforeAll
    static void export() throws IOException {
        code = ModelVersions.compile(ModelVersions.project(STREAMS), classes);
        instance = ModelVersions.load(STREAMS).model().within(Map.of(), Optional.empty());
    }

    @Test
    void everyGapOfASimulationIsReportedToBothEnds() throws IOException {
        simulate(0, 4);
    }

    @Tag("long")
    @Test
    void everyGapOfManySimulationsIsReportedToBothEnds() throws IOException {
        simulate(4, 80);
    }

    private void simulate(int firstSeed, int endSeed) throws IOException {
        int gapCount = 0;
        for (int seed = firstSeed; seed < endSeed; seed++) {
            var logs = Files.createDirectory(folder.resolve("logs" + seed));
            var simulation =
                    simulation(seed, Map.of(), Faults.random(new Random(seed)), Optional.of(logs));
            simulation.isolate(Set.of(NODES.get(2)), 20, 2000);
            simulation.run(it -> it.isQuiet() && sum(fieldsOf(it), "lead") == 0);
            assertEquals(0, sum(fieldsOf(simulation), "errors"), "seed " + seed);
            assertEquals(0, simulation.count(Counters.Count.PAUSES));
            gapCount += sum(fieldsOf(simulation), "gaps");
            assertInstanceOf(ConformanceResult.Conforms.class, conform(logs), "seed " + seed);
        }
        assertTrue(gapCount > 0, "no queue has overflowed");
    }

    @Test
    void conformRejectsAGapWithoutAReset() throws IOException {
        var simulation = simulation(1, Map.of(), Faults.NONE, Optional.of(folder));
        simulation.run(Simulation::isQuiet);
        assertEquals(0, sum(fieldsOf(simulation), "clientResets"));
        var log = folder.resolve("node1" + StepLog.ENDING);
        var lines = new ArrayList<>(Files.readAllLines(log));
        assertTrue(lines.removeIf(it -> it.contains("OnItem") && it.contains("\"number\":2}")));
        Files.write(log, lines);
        var mismatch = assertInstanceOf(ConformanceResult.StepMismatch.class, conform(folder));
        assertContains("no ConnectionReset marks that gap", mismatch.toString());
    }

    @Test
    void blockedStreamIsResetInsteadOfStoppingItsReceiver() {
        var simulation = simulation(2, Map.of("stuckAt", "3"), Faults.NONE, Optional.empty());
        simulation.run(it -> it.isQuiet() && sum(fieldsOf(it), "lead") == 0);
        assertTrue(simulation.count(Counters.Count.SKIPPED_FORGOTTEN) > 0);
        assertEquals(0, sum(fieldsOf(simulation), "errors"));
    }

    @Test
    void resetOfABlockedStreamIsReplayedAfterACrash() {
        for (int seed = 0; seed < 12; seed++) {
            var crashes = new Faults(0, 0, false, 300, 0, 100, 0, 0, Flaw.NONE);
            var simulation = simulation(seed, Map.of("stuckAt", "3"), crashes, Optional.empty());
            simulation.run(Simulation::isQuiet);
            assertEquals(0, sum(fieldsOf(simulation), "errors"), "seed " + seed);
        }
    }

    @Test
    void requestThatAClientHasWithdrawnIsAReset() {
        var hosts = new HashMap<HostName, Host>();
        NODES.forEach(
                it -> hosts.put(it, new HostSetup(code, it, NODES, code.parameters()).start()));
        var client = new HostName("client", 0);
        var session = ClientSession.open(code, client, NODES, code.parameters());
        var first = NODES.getFirst();
        for (var reachable : List.of(first, first, NODES.get(1), first)) {
            session.prefer(first);
            var frames = new ArrayList<>(session.ask(pump(0)));
            for (boolean isAnswered = false; !isAnswered; ) {
                if (frames.isEmpty()) {
                    frames.addAll(session.askAgain());
                }
                var frame = frames.removeFirst();
                if (frame.to().equals(reachable)) {
                    var _ = hosts.get(reachable).receive(client, frame.message(), 0);
                    for (var reply : hosts.get(reachable).drain()) {
                        var heard = session.hear(reachable, reply.message());
                        frames.addAll(heard.next());
                        isAnswered |= heard.answer().isPresent();
                    }
                }
            }
        }
        assertEquals("1", hosts.get(first).fields().get("clientResets"));
    }

    @Test
    void realStreamsSurviveResetsARestartAndALostDisk() throws Exception {
        try (var cluster = new OperatedCluster(folder, code, 3, Map.of());
                var proxy =
                        new ResettingProxy(cluster.configuration.address(NODES.getFirst()), 1, 6)) {
            cluster.start(0, 2);
            var target = ":" + cluster.configuration.address(NODES.getFirst()).getPort();
            var proxied =
                    Files.writeString(
                            folder.resolve("proxied.conf"),
                            Files.readString(cluster.file).replace(target, ":" + proxy.port()));
            cluster.running.put(
                    1,
                    RunningServer.start(
                            code, NODES.get(1), ClusterConfiguration.read(proxied, code), _ -> {}));
            OperatedCluster.await(
                    "all resets",
                    () ->
                            cluster.run("request", "Pump 200").contains("Done")
                                    && proxy.resetCount.get() >= 6);
            awaitLastNumbers(cluster);
            assertEquals(
                    0,
                    sum(fieldsOf(cluster, 0, 1, 2), "gaps"),
                    "a broken connection loses nothing");
            assertTrue(
                    sum(fieldsOf(cluster, 0), "resets") > 0
                            && sum(fieldsOf(cluster, 1), "resets") > 0);

            int resetsBefore = sum(fieldsOf(cluster, 0), "resets");
            int ownResetsBefore = sum(fieldsOf(cluster, 2), "resets");
            cluster.stop(2);
            OperatedCluster.await(
                    "the reset by a peer that stays down",
                    () -> sum(fieldsOf(cluster, 0), "resets") > resetsBefore);
            cluster.run("request", "Pump 5");
            cluster.start(2);
            awaitLastNumbers(cluster);
            assertTrue(sum(fieldsOf(cluster, 2), "resets") >= ownResetsBefore + 2);

            cluster.loseDisk(2);
            cluster.run("request", "Pump 5");
            cluster.run("replace", "2");
            cluster.start(2);
            cluster.run("request", "Pump 5");
            awaitLastNumbers(cluster);
            assertEquals(2, sum(fieldsOf(cluster, 2), "gaps"));
        }
    }

    private static void awaitLastNumbers(OperatedCluster cluster) throws Exception {
        OperatedCluster.await(
                "the last packets", () -> sum(fieldsOf(cluster, 0, 1, 2), "lead") == 0);
        assertEquals(0, sum(fieldsOf(cluster, 0, 1, 2), "errors"));
    }

    private static Simulation simulation(
            int seed, Map<String, String> parameters, Faults faults, Optional<Path> logs) {
        var clients = new Simulation.Clients(2, 15, (_, _) -> pump(5));
        return new Simulation(
                seed, new Simulation.Plan(code, NODES, parameters, clients, 1500, logs), faults);
    }

    private static byte[] pump(int count) {
        return ("Pump " + count).getBytes(StandardCharsets.UTF_8);
    }

    private static ConformanceResult conform(Path logs) throws IOException {
        try (var stepLogs = new StepLogs(logs, StepLog.ENDING)) {
            return stepLogs.replayToEnd(instance);
        }
    }

    private static List<Map<String, String>> fieldsOf(Simulation simulation) {
        return simulation.servers().stream().map(Host::fields).toList();
    }

    private static List<Map<String, String>> fieldsOf(OperatedCluster cluster, int... indexes)
            throws IOException {
        var all = new ArrayList<Map<String, String>>();
        for (int index : indexes) {
            int port = cluster.configuration.address(NODES.get(index)).getPort() + NODES.size();
            try (var in =
                    URI.create("http://127.0.0.1:" + port + "/status.json").toURL().openStream()) {
                var status =
                        JsonParser.parseString(
                                new String(in.readAllBytes(), StandardCharsets.UTF_8));
                var fields = new HashMap<String, String>();
                status.getAsJsonObject()
                        .getAsJsonObject("state")
                        .asMap()
                        .forEach((name, value) -> fields.put(name, value.getAsString()));
                all.add(fields);
            }
        }
        return all;
    }

    private static int sum(List<Map<String, String>> nodes, String field) {
        return nodes.stream().mapToInt(it -> Integer.parseInt(it.get(field))).sum();
    }
}
