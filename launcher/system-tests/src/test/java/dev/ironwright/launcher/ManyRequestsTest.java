package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.google.common.base.Splitter;

import dev.ironwright.protocols.generator.GeneratedServers;
import dev.ironwright.protocols.generator.compile.Classpath;
import dev.ironwright.runtime.Client;
import dev.ironwright.runtime.ServerProcesses;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Tests that server memory stays bounded under many requests from a thousand clients.
///
/// Each key belongs to one client, which writes its keys in turn.
class ManyRequestsTest {

    private static final int CLIENTS = 1_000;

    /// The start of the file name of each library that an export uses.
    private static final Pattern LIBRARY =
            Pattern.compile("(netty|gson|guava|failureaccess|HdrHistogram|pcollections)-");

    private record Workload(int requests, int keys, String padding) {

        String value(int number) {
            return number + padding;
        }
    }

    @TempDir private Path folder;

    /// Sends one client's remaining write requests, starting at `number`. Asserts that each
    /// write returns the previous value of its key.
    private static CompletableFuture<Void> write(
            Client client, Workload load, int writer, int number) {
        int keysPerClient = load.keys() / CLIENTS;
        if (number == load.requests() / CLIENTS) {
            return CompletableFuture.completedFuture(null);
        }
        var key = writer + "." + number % keysPerClient;
        var request = Service.IRON_RSL.put(key, load.value(number));
        var expectedPrevious =
                number < keysPerClient
                        ? Service.IRON_RSL.nothing()
                        : load.value(number - keysPerClient);
        return client.ask(request.getBytes(UTF_8))
                .thenCompose(answer -> {
                    assertEquals(expectedPrevious, new String(answer, UTF_8));
                    return write(client, load, writer, number + 1);
                });
    }

    /// The first row leaves 168 bytes of heap for each request, so that it detects small leaks.
    /// A smaller heap does not reliably hold a snapshot that overlaps with many writes. In the
    /// second row, the requests exceed the heap. The third has a large store.
    @Tag("long")
    @ParameterizedTest
    @CsvSource({
        "300000, 25000, 128, -Xmx48m",
        "250000, 25000, 700, -Xmx160m",
        "250000, 100000, 128, -Xmx160m"
    })
    void answeredRequestsDoNotAccumulateInMemory(
            int requests, int keys, int valueLength, String heap) throws Exception {
        assertBoundedMemory(new Workload(requests, keys, "v".repeat(valueLength)), heap);
    }

    @Tag("stress")
    @Test
    void aMillionRequestsDoNotAccumulateInMemory() throws Exception {
        int keys = 100_000;
        int overwrites = Seeds.rounds(900_000);
        assertBoundedMemory(new Workload(keys + overwrites, keys, "v".repeat(128)), "-Xmx160m");
    }

    private void assertBoundedMemory(Workload load, String heap) throws Exception {
        var service = Service.IRON_RSL;
        var generated = service.servers();
        var command = new ArrayList<>(generated.command());
        command.add(1, heap);
        command.set(command.indexOf("-cp") + 1, exportClassPath(generated));
        // The stores exceed the default quotas of these heaps.
        var setting =
                ServerProcesses.Setting.of(
                        generated.code(),
                        3,
                        Map.of("application", "key_value", "maxStoreBytes", "0"));
        try (var servers =
                        ServerProcesses.start(
                                generated.code(), command, folder.resolve("servers"), setting);
                var client = Client.connect(generated.code(), servers.configuration())) {
            var writers =
                    IntStream.range(0, CLIENTS)
                            .mapToObj(writer -> write(client, load, writer, 0))
                            .toArray(CompletableFuture[]::new);
            var allWrites = CompletableFuture.allOf(writers);
            // The client retries forever if a majority has stopped.
            while (!allWrites.isDone()) {
                assertAllRunning(servers);
                Thread.sleep(100);
            }
            allWrites.join();
            assertAllRunning(servers);
        }
    }

    /// Returns the servers' classes and the libraries of an export. The JVM keeps the directory of
    /// every open jar in its heap, so the other jars of the tests would occupy 3 MB of it.
    private static String exportClassPath(GeneratedServers generated) {
        var libraries =
                Splitter.on(File.pathSeparator)
                        .splitToStream(System.getProperty("java.class.path"))
                        .map(Path::of)
                        .filter(it -> LIBRARY.matcher(it.getFileName().toString()).lookingAt());
        var ownCode = Stream.concat(generated.places().stream(), Stream.of(Classpath.runtime()));
        return Stream.concat(ownCode, libraries)
                .map(Path::toString)
                .collect(joining(File.pathSeparator));
    }

    private static void assertAllRunning(ServerProcesses servers) throws IOException {
        for (var server : servers.configuration().servers()) {
            if (!servers.isRunning(server)) {
                fail(server + " has stopped:\n" + String.join("\n", servers.lastLines(server, 50)));
            }
        }
    }
}
