package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.runtime.Client;
import dev.ironwright.runtime.ServerProcesses;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/// Tests that server memory stays bounded over a million requests from a thousand clients.
class ManyRequestsTest {

    private static final int CLIENTS = 1_000;
    private static final int REQUESTS = 1_000_000;

    /// Each key belongs to one client, which writes its keys in turn.
    private static final int KEYS = 100_000;

    /// Less than the total size of the requests.
    private static final String HEAP = "-Xmx160m";

    private static final String PADDING = "v".repeat(128);

    @TempDir private Path folder;

    private static String value(int number) {
        return number + PADDING;
    }

    /// Sends one client's remaining write requests, starting at `number`. Asserts that each
    /// write returns the previous value of its key.
    private static CompletableFuture<Void> write(Client client, int writer, int number) {
        int keysPerClient = KEYS / CLIENTS;
        if (number == REQUESTS / CLIENTS) {
            return CompletableFuture.completedFuture(null);
        }
        var key = writer + "." + number % keysPerClient;
        var request = Service.IRON_RSL.put(key, value(number));
        var expectedPrevious =
                number < keysPerClient ? Service.IRON_RSL.nothing() : value(number - keysPerClient);
        return client.ask(request.getBytes(UTF_8))
                .thenCompose(answer -> {
                    assertEquals(expectedPrevious, new String(answer, UTF_8));
                    return write(client, writer, number + 1);
                });
    }

    @Tag("long")
    @Test
    void answeredRequestsDoNotAccumulateInMemory() throws Exception {
        var service = Service.IRON_RSL;
        var generated = service.generate(folder.resolve("classes"));
        var command = new ArrayList<>(generated.command());
        command.add(1, HEAP);
        var setting =
                ServerProcesses.Setting.of(generated.code(), 3, Map.of("application", "key_value"));
        try (var servers =
                        ServerProcesses.start(
                                generated.code(), command, folder.resolve("servers"), setting);
                var client = Client.connect(generated.code(), servers.configuration())) {
            var writers =
                    IntStream.range(0, CLIENTS)
                            .mapToObj(writer -> write(client, writer, 0))
                            .toArray(CompletableFuture[]::new);
            CompletableFuture.allOf(writers).join();
            for (var server : servers.configuration().servers()) {
                assertEquals(true, servers.isRunning(server));
            }
        }
    }
}
