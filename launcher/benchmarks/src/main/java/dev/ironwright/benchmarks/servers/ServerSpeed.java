package dev.ironwright.benchmarks.servers;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import com.google.common.collect.Multimaps;
import com.google.common.primitives.Doubles;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonObject;

import dev.ironwright.benchmarks.microraft.MicroRaftCode;
import dev.ironwright.benchmarks.microraft.MicroRaftServer;
import dev.ironwright.protocols.generator.GeneratedServers;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.runtime.Workload;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Measures generated servers and MicroRaft, in turn, and prints two tables in Markdown.
///
/// Arguments: a folder for compiled servers, and an output file for the results as JSON.
public final class ServerSpeed {

    private static final Duration WARM_UP = Duration.ofSeconds(20);
    private static final Duration SHORT_WARM_UP = Duration.ofSeconds(1);
    private static final Duration MEASUREMENT_TIME = Duration.ofSeconds(4);

    /// No benchmark starts after this time, which bounds the duration of the suite.
    private static final Duration LATEST_START = Duration.ofMinutes(5);

    private static final int ROUNDS = 3;
    private static final int CLIENTS = 64;
    private static final int MANY_CLIENTS = 1000;
    private static final int FEW_KEYS = 100;
    private static final int MANY_KEYS = 100_000;
    private static final int VALUE_BYTES = 128;

    /// Heartbeats are so infrequent that logs grow to about 5,000 votes.
    private static final Map<String, String> LONG_LOGS =
            Map.of("application", "key_value", "heartbeatPeriod", "1000");

    private static final String IN_MEMORY = "IronRSL in memory, 64 clients";
    private static final String ON_DISK = "IronRSL on disk, 64 clients";
    private static final String MICRO_RAFT = "MicroRaft 0.7 in memory, 64 clients";
    private static final String KV_SET = "IronKV in memory, SET, 64 clients";
    private static final String KV_GET = "IronKV in memory, GET, 64 clients";
    private static final String FEW_KEYS_ROW = "IronRSL on disk, 100 keys, 64 clients";
    private static final String MANY_KEYS_ROW =
            "IronRSL on disk, 100,000 keys of 128 bytes, 1,000 clients";

    private static final Workload INCREMENT = Workload.fixed(bytes("increment"));

    private final long startNanos = System.nanoTime();
    private final Cluster.Program ironRsl;
    private final Cluster.Program ironKv;
    private final Cluster.Program microRaft;
    private final Map<String, Figures> rates = new LinkedHashMap<>();
    private final Map<String, Double> ratios = new LinkedHashMap<>();

    private ServerSpeed(Path classCache) throws Exception {
        ironRsl = generateProgram("iron-rsl", classCache);
        ironKv = generateProgram("iron-kv", classCache);
        microRaft = new Cluster.Program(new MicroRaftCode(), microRaftCommand(ironRsl.command()));
    }

    private static Cluster.Program generateProgram(String model, Path classCache)
            throws IOException {
        var servers = GeneratedServers.cached(Loader.load(model), classCache);
        return new Cluster.Program(servers.code(), servers.command());
    }

    /// Returns a command that starts a MicroRaft server. The JVM options and class path are
    /// copied from the given command.
    private static List<String> microRaftCommand(List<String> command) {
        var arguments = new ArrayList<>(command.subList(0, command.indexOf("-cp") + 2));
        arguments.add(MicroRaftServer.class.getName());
        return arguments;
    }

    /// One benchmark of the suite. Its failure does not stop the others.
    private interface Task {
        void run() throws Exception;
    }

    static void main(String[] arguments) throws Exception {
        var speed = new ServerSpeed(Path.of(arguments[0]));
        speed.runIfTimeRemains(
                "Comparison with MicroRaft, 64 clients", speed::compareWithMicroRaft);
        speed.runIfTimeRemains("IronKV", speed::keyValueStore);
        speed.runIfTimeRemains("Large state", speed::measureLargeState);
        System.out.println(speed.markdownTables());
        Files.writeString(Path.of(arguments[1]), speed.json());
    }

    private void runIfTimeRemains(String name, Task task) {
        if (System.nanoTime() - startNanos > LATEST_START.toNanos()) {
            System.err.println("Skipped because the time limit was reached: " + name);
            return;
        }
        System.err.println(name + " …");
        try {
            task.run();
        } catch (Exception e) {
            System.err.println("Benchmark failed: " + name);
            e.printStackTrace();
        }
    }

    private void compareWithMicroRaft() throws Exception {
        try (var memory = ironRsl.start(Map.of(), false, INCREMENT);
                var disk = ironRsl.start(Map.of(), true, INCREMENT);
                var baseline = microRaft.start(Map.of(), false, INCREMENT)) {
            var systems = new LinkedHashMap<String, Cluster>();
            systems.put(IN_MEMORY, memory);
            systems.put(MICRO_RAFT, baseline);
            systems.put(ON_DISK, disk);
            measureAlternately(systems);
            compare("IronRSL / MicroRaft", IN_MEMORY, MICRO_RAFT);
            compare("on disk / in memory", ON_DISK, IN_MEMORY);
            rates.put(
                    "IronRSL in memory, 1 client",
                    memory.measure(1, SHORT_WARM_UP, MEASUREMENT_TIME));
            runIfTimeRemains("Leader failover", () -> killLeaders(disk));
        }
    }

    private void keyValueStore() throws Exception {
        try (var cluster = ironKv.start(Map.of(), false, randomKeyWorkload("%d=%d"))) {
            rates.put(KV_SET, cluster.measure(CLIENTS, WARM_UP, MEASUREMENT_TIME));
            rates.put(
                    KV_GET,
                    cluster.withWorkload(randomKeyWorkload("%d"))
                            .measure(CLIENTS, SHORT_WARM_UP, MEASUREMENT_TIME));
        }
    }

    private static Workload randomKeyWorkload(String request) {
        return random -> bytes(request.formatted(random.nextInt(FEW_KEYS), random.nextInt(1000)));
    }

    private void killLeaders(Cluster cluster) throws Exception {
        var gaps = new Outages(cluster).failoverGaps(ROUNDS);
        ratios.put("seconds without an answer when the leader is killed", median(gaps));
    }

    private void measureLargeState() throws Exception {
        try (var cluster = ironRsl.start(LONG_LOGS, true, putWorkload(FEW_KEYS))) {
            rates.put(FEW_KEYS_ROW, cluster.measure(CLIENTS, WARM_UP, MEASUREMENT_TIME));
            var manyKeysCluster = cluster.withWorkload(putWorkload(MANY_KEYS));
            manyKeysCluster.measure(MANY_CLIENTS, WARM_UP, MEASUREMENT_TIME);
            rates.put(
                    MANY_KEYS_ROW,
                    manyKeysCluster.measure(MANY_CLIENTS, SHORT_WARM_UP, MEASUREMENT_TIME));
            compare("throughput ratio, 100,000 keys to 100 keys", MANY_KEYS_ROW, FEW_KEYS_ROW);
            ratios.put(
                    "seconds until a replica that was killed has caught up",
                    new Outages(manyKeysCluster).secondsToCatchUp(MEASUREMENT_TIME));
        }
    }

    /// Measures the systems in alternating rounds, so that background load affects them
    /// equally, and records the median of each.
    private void measureAlternately(Map<String, Cluster> systems) throws Exception {
        ListMultimap<String, Figures> results =
                MultimapBuilder.linkedHashKeys().arrayListValues().build();
        for (var system : systems.values()) {
            system.measure(CLIENTS, WARM_UP, SHORT_WARM_UP);
        }
        for (int round = 0; round < ROUNDS; round++) {
            for (var system : systems.entrySet()) {
                results.put(
                        system.getKey(),
                        system.getValue().measure(CLIENTS, SHORT_WARM_UP, MEASUREMENT_TIME));
            }
        }
        Multimaps.asMap(results)
                .forEach((name, figures) -> rates.put(name, Figures.median(figures)));
    }

    private static Workload putWorkload(int keys) {
        var value = "v".repeat(VALUE_BYTES);
        return random -> bytes("%d=%s".formatted(random.nextInt(keys), value));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static double median(List<Double> values) {
        var sorted = Doubles.toArray(values);
        Arrays.sort(sorted);
        return sorted[sorted.length / 2];
    }

    /// Records the throughput ratio of the first measurement to the second, if both exist.
    private void compare(String name, String firstName, String secondName) {
        var firstFigures = rates.get(firstName);
        var secondFigures = rates.get(secondName);
        if (firstFigures != null && secondFigures != null) {
            ratios.put(name, firstFigures.requestsPerSecond() / secondFigures.requestsPerSecond());
        }
    }

    private String markdownTables() {
        var lines = new ArrayList<String>();
        lines.add("| | requests/s | p50 | p99 | server CPU per request |");
        lines.add("|---|---|---|---|---|");
        rates.forEach((name, figures) -> lines.add(figures.row(name)));
        lines.add("");
        lines.add("| | |");
        lines.add("|---|---|");
        ratios.forEach((name, value) ->
                lines.add(String.format(Locale.ROOT, "| %s | %.2f |", name, value)));
        return String.join("\n", lines);
    }

    private String json() {
        var json = new JsonObject();
        var ratesJson = new JsonObject();
        rates.forEach((name, figures) -> ratesJson.add(name, figures.json()));
        json.add("rates", ratesJson);
        var ratiosJson = new JsonObject();
        ratios.forEach(ratiosJson::addProperty);
        json.add("ratios", ratiosJson);
        return new GsonBuilder().setPrettyPrinting().create().toJson(json) + "\n";
    }
}
