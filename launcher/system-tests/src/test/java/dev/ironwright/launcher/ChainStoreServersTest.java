package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.runtime.Client;
import dev.ironwright.runtime.ClusterCommands;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.ServerProcesses;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/// Runs the export of `chain-store` as processes, with a chain of two and one spare.
@Tag("long")
class ChainStoreServersTest {

    private static final String SAMPLE = "chain-store";
    private static final HostName MASTER = new HostName("master", 0);
    private static final List<HostName> REPLICAS =
            List.of(
                    new HostName("replica", 0),
                    new HostName("replica", 1),
                    new HostName("replica", 2));

    @TempDir private Path folder;

    private final AtomicInteger acknowledged = new AtomicInteger();
    private final AtomicBoolean isOver = new AtomicBoolean();

    @Test
    void acknowledgedWritesSurviveKilledHeadsAndAReplacedDisk() throws Exception {
        var code = GeneratedSamples.code(SAMPLE);
        var command = new ArrayList<>(GeneratedSamples.servers(SAMPLE).command());
        command.add(1, "-XX:TieredStopAtLevel=1");
        var setting = ServerProcesses.Setting.of(code, REPLICAS.size(), Map.of("copies", "2"));
        try (var servers = ServerProcesses.start(code, command, folder, setting);
                var client = Client.connect(code, servers.configuration())) {
            var writer = writeUntilOver(client);
            awaitWrites(writer);

            var first = killHead(servers);
            awaitWrites(writer);
            awaitFullChainWithout(servers, first);
            replaceDisk(first);
            servers.start(first);

            var second = killHead(servers);
            awaitWrites(writer);
            awaitFullChainWithout(servers, second);

            // Only the replica with the new disk is left to answer.
            for (var replica : REPLICAS) {
                if (!replica.equals(first)) {
                    servers.kill(replica);
                }
            }
            awaitWrites(writer);
            isOver.set(true);
            writer.join();
            for (int i = 0; i < acknowledged.get(); i++) {
                assertStoredOnce(i, ask(client, "Get k" + i).join());
            }
        }
    }

    /// Writes new keys, so that a request is pending at each failure.
    private CompletableFuture<Void> writeUntilOver(Client client) {
        int number = acknowledged.get();
        return ask(client, "Put k%s v%s".formatted(number, number))
                .thenComposeAsync(reply -> {
                    assertStoredOnce(number, reply);
                    acknowledged.incrementAndGet();
                    return isOver.get()
                            ? CompletableFuture.completedFuture(null)
                            : writeUntilOver(client);
                });
    }

    private static CompletableFuture<String> ask(Client client, String request) {
        return client.ask(request.getBytes(UTF_8)).thenApply(it -> new String(it, UTF_8));
    }

    private static void assertStoredOnce(int number, String reply) {
        var entry = "Entry[version=1, value=Optional[v%s]]".formatted(number);
        assertTrue(reply.contains(entry), reply);
    }

    private void awaitWrites(CompletableFuture<Void> writer) throws Exception {
        int target = acknowledged.get() + 20;
        OperatedCluster.await(
                "more writes",
                () -> {
                    writer.getNow(null);
                    return acknowledged.get() >= target;
                });
    }

    private static HostName killHead(ServerProcesses servers) throws Exception {
        var heads = new ArrayList<HostName>();
        OperatedCluster.await(
                "a head with a successor that has the store",
                () -> {
                    var chain = fullChain(servers);
                    return !chain.isEmpty() && heads.add(chain.getFirst());
                });
        servers.kill(heads.getFirst());
        return heads.getFirst();
    }

    private static void awaitFullChainWithout(ServerProcesses servers, HostName evicted)
            throws Exception {
        OperatedCluster.await(
                "a spare in place of " + evicted,
                () -> {
                    var chain = fullChain(servers);
                    return !chain.isEmpty() && !chain.contains(evicted);
                });
    }

    /// Returns the master's chain if it has two members and no joiner, or else an empty list.
    private static List<HostName> fullChain(ServerProcesses servers) {
        var view =
                servers.status(MASTER)
                        .map(it -> it.getAsJsonObject("state"))
                        .filter(it -> !it.get("joiner").toString().contains("replica"))
                        .map(it -> it.get("view").toString())
                        .orElse("");
        var chain =
                REPLICAS.stream()
                        .filter(it -> view.contains(it.toString()))
                        .sorted(Comparator.comparingInt(it -> view.indexOf(it.toString())))
                        .toList();
        return chain.size() == 2 ? chain : List.of();
    }

    private void replaceDisk(HostName replica) throws Exception {
        Files.move(folder.resolve("data").resolve(replica.toString()), folder.resolve("lost"));
        var out = new ByteArrayOutputStream();
        var config = folder.resolve("cluster.conf").toString();
        assertTrue(
                ClusterCommands.run(
                        GeneratedSamples.code(SAMPLE),
                        List.of("replace", replica.toString(), "--config", config),
                        new PrintStream(out, true, UTF_8)),
                () -> out.toString(UTF_8));
    }
}
