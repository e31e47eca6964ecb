package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.runtime.Client;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.ServerProcesses;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Tests that acknowledged writes survive when server processes are killed under load.
class KilledServersTest {

    private static final int CLIENTS = 8;

    /// The number of writes after which the servers truncate the earlier log entries.
    private static final int AFTERWARDS = 15;

    private static final long PATIENCE_NANOS = 120_000_000_000L;
    private static final Pattern EXECUTED = Pattern.compile("opsComplete=(\\d+)");

    @TempDir private Path folder;

    /// Clients that each write 1, 2, 3, … to their own key, and check the previous value.
    private static final class Writers {
        private final Service service;
        private final Client client;
        private final AtomicBoolean over = new AtomicBoolean();
        private final AtomicLong written = new AtomicLong();

        private Writers(Service service, Client client) {
            this.service = service;
            this.client = client;
        }

        private List<CompletableFuture<Integer>> start() {
            return IntStream.range(0, CLIENTS).mapToObj(writer -> write(writer, 1)).toList();
        }

        /// Repeatedly writes to the key of client `writer`, with values that count up from
        /// `number`, until the test ends. The future completes with the last value written.
        private CompletableFuture<Integer> write(int writer, int number) {
            return ask(service.put("k" + writer, "" + number))
                    .thenCompose(before -> {
                        assertEquals(number == 1 ? service.nothing() : "" + (number - 1), before);
                        written.incrementAndGet();
                        return over.get()
                                ? CompletableFuture.completedFuture(number)
                                : write(writer, number + 1);
                    });
        }

        private CompletableFuture<String> ask(String request) {
            return client.ask(request.getBytes(UTF_8))
                    .thenApply(answer -> new String(answer, UTF_8));
        }
    }

    private static void await(String description, Condition condition) throws Exception {
        long end = System.nanoTime() + PATIENCE_NANOS;
        while (!condition.holds()) {
            assertTrue(System.nanoTime() < end, () -> "this never came: " + description);
            Thread.sleep(10);
        }
    }

    private interface Condition {
        boolean holds() throws Exception;
    }

    private ServerProcesses start(Service service, int timeout) throws Exception {
        var code = service.servers().code();
        // The servers run for only a few seconds.
        var command = new ArrayList<>(service.servers().command());
        command.add(1, "-XX:TieredStopAtLevel=1");
        return ServerProcesses.start(
                code,
                command,
                folder,
                ServerProcesses.Setting.of(code, 3, service.parameters(timeout)));
    }

    private void kill(Service service, int times, long seed) throws Exception {
        try (var servers = start(service, 300);
                var client = Client.connect(service.servers().code(), servers.configuration())) {
            var writers = new Writers(service, client);
            var writerResults = writers.start();
            var random = Seeds.random(seed);
            var allServers = servers.configuration().servers();
            for (int time = 0; time < times; time++) {
                awaitProgress(writers, writerResults);
                // Kill one server, or all of them as in a power failure.
                var serversToKill =
                        random.nextInt(4) == 0
                                ? allServers
                                : List.of(allServers.get(random.nextInt(3)));
                for (var server : serversToKill) {
                    servers.kill(server);
                }
                if (serversToKill.size() == 1) {
                    awaitProgress(writers, writerResults);
                }
                for (var server : serversToKill) {
                    servers.start(server);
                }
            }
            awaitProgress(writers, writerResults);
            writers.over.set(true);
            for (int writer = 0; writer < CLIENTS; writer++) {
                var last = writerResults.get(writer).join();
                assertEquals("" + last, writers.ask(service.get("k" + writer)).join());
            }
        }
    }

    private static void awaitProgress(
            Writers writers, List<CompletableFuture<Integer>> writerResults) throws Exception {
        long before = writers.written.get();
        await(
                "an answer",
                () -> {
                    writerResults.stream()
                            .filter(CompletableFuture::isDone)
                            .forEach(CompletableFuture::join);
                    return writers.written.get() > before + 10L * CLIENTS;
                });
    }

    @Tag("integration")
    @Test
    void killedServersKeepAcknowledgedWrites() throws Exception {
        kill(Service.IRON_RSL, 2, 1);
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource
    void repeatedlyKilledServersKeepAcknowledgedWrites(Service service) throws Exception {
        // Each share has its own sequence of kills.
        int seed = Seeds.share(2, 22).findFirst().orElseThrow();
        kill(service, Seeds.rounds(100), seed);
    }

    /// The state is larger than the frame limit for other messages.
    @Tag("extended")
    @Test
    void restartedServerCatchesUpWithALargeState() throws Exception {
        assertRestartedServerCatchesUp(3, 900_000);
    }

    @Tag("long")
    @Test
    void restartedServerCatchesUpWithAHugeState() throws Exception {
        assertRestartedServerCatchesUp(110, 900_000);
    }

    /// Checks that a server that was down during many writes catches up by state transfer
    /// after its restart.
    ///
    /// @param size the length of each written value, in characters
    private void assertRestartedServerCatchesUp(int values, int size) throws Exception {
        var service = Service.IRON_RSL;
        try (var servers = start(service, 2000);
                var client = Client.connect(service.servers().code(), servers.configuration())) {
            var writers = new Writers(service, client);
            var allServers = servers.configuration().servers();
            writers.ask(service.put("k", "v")).join();
            servers.kill(allServers.getLast());
            var value = "x".repeat(size);
            for (int number = 0; number < values; number++) {
                writers.ask(service.put("large" + number, value)).join();
            }
            // Further writes truncate the log.
            for (int number = 0; number < AFTERWARDS; number++) {
                writers.ask(service.put("k", "" + number)).join();
            }
            servers.start(allServers.getLast());
            await("level", () -> executed(servers, allServers.getLast()) > values + AFTERWARDS);
        }
    }

    /// Returns the number of log slots that a server has executed, or 0 if it does not
    /// respond.
    private static long executed(ServerProcesses servers, HostName server) {
        return servers.status(server)
                .map(status -> status.getAsJsonObject("state").get("executor").getAsString())
                .map(EXECUTED::matcher)
                .filter(found -> found.find())
                .map(found -> Long.parseLong(found.group(1)))
                .orElse(0L);
    }
}
