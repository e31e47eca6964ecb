package dev.ironwright.benchmarks.servers;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;

import dev.ironwright.benchmarks.servers.CounterService.Increment;
import dev.ironwright.benchmarks.servers.CounterService.Jar;
import dev.ironwright.protocols.generator.GeneratedServers;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.runtime.service.ServiceClient;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/// Upgrades a loaded service of real processes, and moves it from three servers to five, and then
/// to three others. It prints the slowest request of each step as a table in Markdown, and fails if
/// a request fails or the history is not linearizable.
///
/// Arguments: a folder for compiled servers, and the size of the state in megabytes.
public final class ReconfigurationBenchmark implements AutoCloseable {
    private static final int FIRST_PORT = 19_400;
    private static final int BYTES_PER_COUNTER = 100;
    private static final int FILL_BATCH = 1000;
    private static final int STATUS_ATTEMPTS = 30;

    /// Lets the requests that a step has delayed finish within that step.
    private static final Duration SETTLING_TIME = Duration.ofSeconds(5);

    private record Replica(Path configuration, int index) {}

    private interface Step {
        void run() throws IOException, InterruptedException;
    }

    private final List<String> javaCommand;
    private final Path folder;
    private final Map<Replica, Process> processes = new HashMap<>();
    private int nextPort = FIRST_PORT;

    private ReconfigurationBenchmark(GeneratedServers servers, Path folder) {
        this.folder = folder;
        var command = servers.command();
        javaCommand = command.subList(0, command.indexOf("-cp") + 2);
    }

    static void main(String[] arguments) throws Exception {
        var servers = GeneratedServers.cached(Loader.load("iron-rsl"), Path.of(arguments[0]));
        var service = CounterService.of(Jar.OLD, servers.code().getClass().getClassLoader());
        // After a failure, this folder keeps the servers' logs.
        var folder = Files.createTempDirectory("ironwright-bench-");
        try (var benchmark = new ReconfigurationBenchmark(servers, folder)) {
            var three = benchmark.startCluster("three", 3, Jar.OLD, List.of());
            benchmark.awaitHealthy(three);
            try (var client = service.connect(three)) {
                fill(client, Integer.parseInt(arguments[1]) * 1_000_000 / BYTES_PER_COUNTER);
                benchmark.reconfigure(three, new CounterLoad(client));
            }
        }
        MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
    }

    private static void fill(ServiceClient<Increment, Long> client, int counterCount) {
        for (int first = 0; first < counterCount; first += FILL_BATCH) {
            // The quotes, the colon, the value and the comma take five bytes.
            var format = "%0" + (BYTES_PER_COUNTER - 5) + "d";
            var replies =
                    IntStream.range(first, first + FILL_BATCH)
                            .mapToObj(i ->
                                    client.submitAsync(
                                            new Increment(String.format(Locale.ROOT, format, i))));
            CompletableFuture.allOf(replies.toArray(CompletableFuture<?>[]::new)).join();
        }
    }

    private void reconfigure(Path three, CounterLoad load) throws Exception {
        IO.println("| step | slowest request |");
        IO.println("|---|---:|");
        Thread.sleep(SETTLING_TIME);
        measure("none", load, () -> Thread.sleep(SETTLING_TIME));
        measure(
                "restart each replica with both machines",
                load,
                () -> restartEach(three, Jar.BOTH));
        measure("`upgrade`", load, () -> run(three, "upgrade"));
        var five = startCluster("five", 5, Jar.NEW, List.of("predecessor = three.conf"));
        awaitListening(five, 5);
        measure(
                "`move` from three servers to five",
                load,
                () -> run(three, "move", five.toString()));
        stopCluster(three);
        var others = startCluster("others", 3, Jar.NEW, List.of("predecessor = five.conf"));
        awaitListening(others, 3);
        measure("`move` to three other servers", load, () -> run(five, "move", others.toString()));
        stopCluster(five);
        awaitHealthy(others);
        System.out.printf(
                Locale.ROOT,
                "%nNone of the %,d requests failed, and their history is linearizable.%n",
                load.finish());
    }

    private static void measure(String name, CounterLoad load, Step step)
            throws IOException, InterruptedException {
        var _ = load.takeSlowest();
        step.run();
        Thread.sleep(SETTLING_TIME);
        System.out.printf(
                Locale.ROOT, "| %s | %.2f s |%n", name, load.takeSlowest().toMillis() / 1000.0);
    }

    private Path startCluster(String name, int size, Jar jar, List<String> settings)
            throws IOException {
        var lines = new ArrayList<>(settings);
        lines.add("data = " + name);
        IntStream.range(0, size)
                .forEach(i -> lines.add("host.replica%s = 127.0.0.1:%s".formatted(i, nextPort++)));
        var configuration = Files.write(folder.resolve(name + ".conf"), lines);
        for (int i = 0; i < size; i++) {
            start(new Replica(configuration, i), jar);
        }
        return configuration;
    }

    private void start(Replica replica, Jar jar) throws IOException {
        var process =
                program(
                        jar,
                        replica.configuration,
                        "--host",
                        "replica" + replica.index,
                        "--ends-with-input",
                        "true");
        processes.put(replica, process.redirectOutput(logOf(replica).toFile()).start());
    }

    private static Path logOf(Replica replica) {
        return Path.of(replica.configuration + "." + replica.index + ".log");
    }

    private ProcessBuilder program(Jar jar, Path configuration, String... arguments) {
        var command = new ArrayList<>(javaCommand);
        command.addAll(List.of("-Xmx1g", CounterService.class.getName(), jar.name()));
        command.addAll(List.of(arguments));
        command.addAll(List.of("--config", configuration.toString()));
        return new ProcessBuilder(command).redirectErrorStream(true);
    }

    private void run(Path configuration, String... arguments)
            throws IOException, InterruptedException {
        var process = program(Jar.BOTH, configuration, arguments).start();
        var output = process.inputReader().readAllAsString();
        if (process.waitFor() != 0) {
            throw new IOException(output);
        }
    }

    private void awaitHealthy(Path configuration) throws IOException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                run(configuration, "status");
                return;
            } catch (IOException e) {
                if (attempt == STATUS_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    /// A server logs its first line when it has recovered, and then soon accepts connections.
    private void awaitListening(Path configuration, int size)
            throws IOException, InterruptedException {
        for (int i = 0; i < size; i++) {
            var replica = new Replica(configuration, i);
            while (Files.size(logOf(replica)) == 0
                    && Objects.requireNonNull(processes.get(replica)).isAlive()) {
                Thread.sleep(100);
            }
        }
        Thread.sleep(SETTLING_TIME);
    }

    private void restartEach(Path configuration, Jar jar) throws IOException, InterruptedException {
        for (int i = 0; i < 3; i++) {
            var replica = new Replica(configuration, i);
            stop(replica);
            start(replica, jar);
            awaitHealthy(configuration);
        }
    }

    private void stop(Replica replica) throws IOException, InterruptedException {
        var process = Objects.requireNonNull(processes.remove(replica));
        process.getOutputStream().close();
        if (process.waitFor() != 0) {
            throw new IOException(Files.readString(logOf(replica)));
        }
    }

    private void stopCluster(Path configuration) throws IOException, InterruptedException {
        for (var replica : List.copyOf(processes.keySet())) {
            if (replica.configuration.equals(configuration)) {
                stop(replica);
            }
        }
    }

    @Override
    public void close() {
        processes.values().forEach(it -> it.destroyForcibly().onExit().join());
    }
}
