package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.Resources;

import dev.ironwright.runtime.Client;
import dev.ironwright.runtime.ClusterConfiguration;
import dev.ironwright.runtime.Counters;
import dev.ironwright.runtime.Host;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.simulation.Faults;
import dev.ironwright.runtime.simulation.Simulation;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/// Simulates faults of one server, client or request, which must not spread to the others.
@Tag("extended")
class FaultIsolationTest {

    private static final List<HostName> PAIR =
            List.of(new HostName("primary", 0), new HostName("backup", 0));
    private static final HostName CLIENT = new HostName("client", 0);
    private static final long QUEUE = 4000;

    @TempDir Path folder;

    private static List<HostName> servers(HostCode code, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> new HostName(code.serverRoles().getFirst(), i))
                .toList();
    }

    private static Simulation.Clients clients(int count, int requests, IntFunction<String> text) {
        return new Simulation.Clients(
                count, requests, (_, number) -> text.apply(number).getBytes(UTF_8));
    }

    private static Simulation faulty(long seed, Simulation.Plan plan) {
        return new Simulation(
                Seeds.of(seed), plan, Faults.random(new SplittableRandom(~Seeds.of(seed))));
    }

    private static List<String> answers(Simulation simulation) {
        return simulation.history().stream().map(each -> new String(each.answer(), UTF_8)).toList();
    }

    private static boolean contains(Host host, String text) {
        return new String(host.state().get(), UTF_8).contains(text);
    }

    @ParameterizedTest
    @CsvSource({"IRON_RSL, iron-rsl", "RAFT_SERVICE, raft-service"})
    void diskUseStaysBoundedWhileAServerIsIsolatedAndThatServerCatchesUpLater(
            Service service, String model) {
        var code = GeneratedSamples.code(model);
        var servers = servers(code, 3);
        var clients = clients(1, 400, n -> service.put("k" + n % 3, "x".repeat(500) + n));
        var parameters = new HashMap<>(service.parameters(100));
        if (service == Service.IRON_RSL) {
            // A new leader sends a 2a and a 2b for every slot of its log at once, and only another
            // view change, with a doubled timeout, repeats those that overflow the queue. The log
            // must therefore shrink with the queue, as it does on a server with a small heap.
            parameters.put("maxLogBytes", "" + QUEUE / 4);
            parameters.put("maxBatchBytes", "" + QUEUE / 8);
        }
        for (int seed = 0; seed < 3; seed++) {
            var simulation =
                    faulty(
                            seed,
                            new Simulation.Plan(
                                    code, servers, parameters, clients, QUEUE, Optional.empty()));
            simulation.isolate(Set.of(servers.get(seed)), 200, 100_000);
            var served = new AtomicBoolean();
            simulation.run(all -> {
                if (all.now() < 100_000) {
                    served.set(true);
                    assertTrue(all.diskBytes() < 150_000, () -> "bytes=" + all.diskBytes());
                    return false;
                }
                return all.now() % 100 == 0
                        && all.servers().stream()
                                .allMatch(host -> contains(host, "x399") && contains(host, "x397"));
            });
            assertTrue(served.get());
            assertTrue(simulation.count(Counters.Count.LOST) > 0);
            assertTrue(simulation.count(Counters.Count.CHUNKS_SENT) > 0);
        }
    }

    @Test
    void aFailingStateMachineFailsOnlyItsRequest() throws IOException {
        var source =
                Files.writeString(
                        folder.resolve("Fragile.java"),
                        """
                        import ironrsl.StateMachine;

                        public record Fragile(int count) implements StateMachine {
                            public Fragile() { this(0); }
                            public Applied apply(String request) {
                                return switch (request) {
                                    case "0" -> null;
                                    case "1" -> new Applied(new Fragile(9), null);
                                    case "2" -> new Applied(null, "");
                                    case "3" -> throw new AssertionError("broken");
                                    case "4" -> apply(request);
                                    case "5" -> new Applied(this, "" + new long[Integer.MAX_VALUE].length);
                                    default -> new Applied(new Fragile(count + 1), "" + count);
                                };
                            }
                            public String save() { return "" + count; }
                            public StateMachine restore(String it) { return new Fragile(Integer.parseInt(it)); }
                        }
                        """);
        var code = Service.IRON_RSL.servers().with(source, folder).code();
        for (int seed = 0; seed < 3; seed++) {
            var simulation =
                    faulty(
                            seed,
                            new Simulation.Plan(
                                    code,
                                    servers(code, 3),
                                    Map.of("application", "custom"),
                                    clients(1, 8, n -> "" + n),
                                    1 << 20,
                                    Optional.empty()));
            simulation.run(_ -> true);
            var answers = answers(simulation);
            assertTrue(
                    answers.subList(0, 6).stream().allMatch(it -> it.startsWith("failed: ")),
                    answers::toString);
            assertEquals(List.of("0", "1"), answers.subList(6, 8));
        }
    }

    @Test
    void ironKvDiscardsTheSessionOfAnAbsentClientAndRejectsItsRetry() {
        var code = GeneratedSamples.code("iron-kv");
        for (int seed = 0; seed < 5; seed++) {
            var simulation =
                    faulty(
                            seed,
                            new Simulation.Plan(
                                    code,
                                    servers(code, 2),
                                    Map.of(),
                                    clients(1, 10_000, n -> "1=" + n),
                                    QUEUE,
                                    Optional.empty()));
            simulation.isolate(Set.of(CLIENT), 4000, 25_000);
            simulation.run(_ -> true);
            assertEquals(1, simulation.expiredClients());
            assertFalse(simulation.history().isEmpty());
            assertFalse(contains(simulation.servers().getFirst(), "client"));
        }
    }

    @Test
    void clientWhoseSessionWasEvictedGetsAnErrorAndNoRequestRunsTwice() {
        var code = GeneratedSamples.code("iron-rsl");
        for (int seed = 0; seed < 5; seed++) {
            var simulation =
                    faulty(
                            seed,
                            new Simulation.Plan(
                                    code,
                                    servers(code, 3),
                                    Map.of("rememberedClients", "1"),
                                    clients(4, 20, _ -> ""),
                                    1 << 20,
                                    Optional.empty()));
            simulation.run(_ -> true);
            assertTrue(simulation.expiredClients() > 0);
            assertAtMostOnce(simulation);
        }
    }

    /// Asserts that no request was executed twice. This relies on each reply starting with the
    /// number of requests executed so far.
    private static void assertAtMostOnce(Simulation simulation) {
        var counts =
                answers(simulation).stream()
                        .map(it -> Long.valueOf(it.replaceAll(" .*", "")))
                        .sorted()
                        .toList();
        assertEquals(counts.size(), Set.copyOf(counts).size(), counts::toString);
        assertTrue(
                counts.getLast() <= counts.size() + simulation.expiredClients(), counts::toString);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "clients(Client.class, Request.class, Reply.class)",
                "programs(Writer.class, Client.class)"
            })
    void aNonDuplicatingNetworkDeliversEachRequestOnce(String declaration) throws IOException {
        var text =
                Resources.toString(
                        Resources.getResource(getClass(), "PrimaryBackup.java.txt"), UTF_8);
        var model =
                Files.writeString(
                                folder.resolve("PrimaryBackup.java"),
                                text.replaceAll("clients\\(Client.*", declaration))
                        .toString();
        var code = GeneratedSamples.code(model);
        long pauses = 0;
        long expired = 0;
        for (int seed = 0; seed < 40; seed++) {
            var simulation =
                    faulty(
                            seed,
                            new Simulation.Plan(
                                    code,
                                    PAIR,
                                    Map.of(),
                                    clients(6, 15, _ -> "same"),
                                    200,
                                    Optional.empty()));
            simulation.isolate(
                    Set.of(seed % 2 == 0 ? PAIR.getLast() : CLIENT),
                    100,
                    seed % 2 == 0 ? 3000 : 25_000);
            simulation.run(_ -> true);
            assertAtMostOnce(simulation);
            pauses += simulation.count(Counters.Count.PAUSES);
            expired += simulation.expiredClients();
        }
        assertTrue(pauses > 0 && expired > 0, pauses + " " + expired);
        assertConformChecksDeliveries(code, model);
    }

    private void assertConformChecksDeliveries(HostCode code, String model) throws IOException {
        var steps = folder.resolve("steps");
        var simulation =
                new Simulation(
                        0,
                        new Simulation.Plan(
                                code,
                                PAIR,
                                Map.of(),
                                clients(1, 3, _ -> "same"),
                                QUEUE,
                                Optional.of(steps)),
                        Faults.NONE);
        simulation.isolate(Set.of(PAIR.getLast()), 0, 2000);
        simulation.run(_ -> true);
        var conformingRun = Run.of("conform", steps.toString(), model);
        assertEquals(0, conformingRun.exit(), () -> conformingRun.out() + conformingRun.err());
        var log = steps.resolve("primary0.steps.jsonl");
        Files.writeString(
                log, Files.readString(log).replaceAll("(\"(?:delivery|number)\": ?)2", "$11"));
        var divergingRun = Run.of("conform", steps.toString(), model);
        assertEquals(17, divergingRun.exit());
        assertTrue(divergingRun.out().contains("twice"), divergingRun::out);
    }

    @Test
    void clientRejectsAnOversizedRequestLocally() throws Exception {
        var code = GeneratedSamples.code("iron-rsl");
        try (var unresponsiveServer = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var file =
                    Files.writeString(
                            folder.resolve("cluster.conf"),
                            "set.maxRequestSize = 4\nhost.replica0 = 127.0.0.1:"
                                    + unresponsiveServer.getLocalPort());
            try (var client = Client.connect(code, ClusterConfiguration.read(file, code))) {
                assertFalse(client.ask("éééé".getBytes(UTF_8)).isDone());
                // A truncated UTF-8 sequence counts as one character per byte.
                var error =
                        client.ask(new byte[] {1, 1, 1, (byte) 0xE2, (byte) 0x82}).exceptionNow();
                assertTrue(
                        error.toString().contains("5 characters, and the limit is 4"),
                        error::toString);
            }
        }
    }
}
