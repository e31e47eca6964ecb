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
/// Arguments: a folder for compiled servers, and an output file for the results as JSON. A
/// third argument `microraft` selects only that comparison.
public final class ServerSpeed {

    private static final Duration WARM_UP_TIME = Duration.ofSeconds(20);
    private static final Duration SHORT_WARM_UP_TIME = Duration.ofSeconds(1);
    private static final Duration MEASUREMENT_TIME = Duration.ofSeconds(4);

    /// No benchmark starts after this time, which bounds the duration of the suite.
    private static final Duration LATEST_BENCHMARK_START = Duration.ofMinutes(5);

    private static final int ROUND_COUNT = 3;
    private static final int CLIENT_COUNT = 64;
    private static final int LARGE_CLIENT_COUNT = 1000;
    private static final int SMALL_KEY_COUNT = 100;
    private static final int LARGE_KEY_COUNT = 100_000;
    private static final int VALUE_BYTES = 128;

    /// Heartbeats are so infrequent that logs grow to about 5,000 votes.
    private static final Map<String, String> LONG_LOG_PARAMETERS =
            Map.of("application", "key_value", "heartbeatPeriod", "1000");

    private static final String IN_MEMORY_LABEL = "IronRSL in memory, 64 clients";
    private static final String ON_DISK_LABEL = "IronRSL on disk, 64 clients";
    private static final String MICRO_RAFT_LABEL = "MicroRaft 0.7 in memory, 64 clients";
    private static final String DEDUPLICATING_LABEL =
            "MicroRaft 0.7 in memory, deduplicating, 64 clients";
    private static final String KV_SET_LABEL = "IronKV in memory, SET, 64 clients";
    private static final String KV_GET_LABEL = "IronKV in memory, GET, 64 clients";
    private static final String FEW_KEYS_LABEL = "IronRSL on disk, 100 keys, 64 clients";
    private static final String MANY_KEYS_LABEL =
            "IronRSL on disk, 100,000 keys of 128 bytes, 1,000 clients";

    private static final Workload INCREMENT_WORKLOAD = Workload.fixed(utf8Bytes("increment"));

    private final long startNanos = System.nanoTime();
    private final BenchmarkCluster.ServerProgram ironRslProgram;
    private final BenchmarkCluster.ServerProgram ironKvProgram;
    private final Map<String, BenchmarkFigures> figuresByLabel = new LinkedHashMap<>();
    private final Map<String, Double> derivedMetrics = new LinkedHashMap<>();

    private ServerSpeed(Path classCacheFolder) throws Exception {
        ironRslProgram = generateProgram("iron-rsl", classCacheFolder);
        ironKvProgram = generateProgram("iron-kv", classCacheFolder);
    }

    private static BenchmarkCluster.ServerProgram generateProgram(
            String modelName, Path classCacheFolder) throws IOException {
        var servers = GeneratedServers.cached(Loader.load(modelName), classCacheFolder);
        return new BenchmarkCluster.ServerProgram(servers.code(), servers.command());
    }

    /// Starts MicroRaft servers with the JVM options and class path of IronRSL's.
    private BenchmarkCluster startMicroRaft(boolean deduplicates) throws Exception {
        var command = ironRslProgram.command();
        var arguments = new ArrayList<>(command.subList(0, command.indexOf("-cp") + 2));
        arguments.add("-D" + MicroRaftServer.DEDUPLICATES + "=" + deduplicates);
        arguments.add(MicroRaftServer.class.getName());
        return new BenchmarkCluster.ServerProgram(new MicroRaftCode(), arguments)
                .startCluster(Map.of(), false, INCREMENT_WORKLOAD);
    }

    /// One benchmark of the suite. Its failure does not stop the others.
    private interface BenchmarkTask {
        void run() throws Exception;
    }

    static void main(String[] arguments) throws Exception {
        var benchmarkSuite = new ServerSpeed(Path.of(arguments[0]));
        benchmarkSuite.runIfTimeRemains(
                "Comparison with MicroRaft, 64 clients", benchmarkSuite::compareWithMicroRaft);
        if (arguments.length < 3 || !arguments[2].equals("microraft")) {
            benchmarkSuite.runIfTimeRemains("IronKV", benchmarkSuite::measureKeyValueStore);
            benchmarkSuite.runIfTimeRemains("Large state", benchmarkSuite::measureLargeState);
        }
        System.out.println(benchmarkSuite.markdownTables());
        Files.writeString(Path.of(arguments[1]), benchmarkSuite.resultsAsJson());
    }

    private void runIfTimeRemains(String benchmarkName, BenchmarkTask task) {
        if (System.nanoTime() - startNanos > LATEST_BENCHMARK_START.toNanos()) {
            System.err.println("Skipped because the time limit was reached: " + benchmarkName);
            return;
        }
        System.err.println(benchmarkName + " …");
        try {
            task.run();
        } catch (Exception e) {
            System.err.println("Benchmark failed: " + benchmarkName);
            e.printStackTrace();
        }
    }

    private void compareWithMicroRaft() throws Exception {
        try (var inMemoryCluster =
                        ironRslProgram.startCluster(Map.of(), false, INCREMENT_WORKLOAD);
                var onDiskCluster =
                        ironRslProgram.startCluster(Map.of(), true, INCREMENT_WORKLOAD);
                var microRaftCluster = startMicroRaft(false);
                var deduplicatingCluster = startMicroRaft(true)) {
            var clustersByLabel = new LinkedHashMap<String, BenchmarkCluster>();
            clustersByLabel.put(IN_MEMORY_LABEL, inMemoryCluster);
            clustersByLabel.put(MICRO_RAFT_LABEL, microRaftCluster);
            clustersByLabel.put(DEDUPLICATING_LABEL, deduplicatingCluster);
            clustersByLabel.put(ON_DISK_LABEL, onDiskCluster);
            measureAlternately(clustersByLabel);
            recordThroughputRatio("IronRSL / MicroRaft", IN_MEMORY_LABEL, MICRO_RAFT_LABEL);
            recordThroughputRatio(
                    "IronRSL / MicroRaft, both deduplicating",
                    IN_MEMORY_LABEL,
                    DEDUPLICATING_LABEL);
            recordThroughputRatio("on disk / in memory", ON_DISK_LABEL, IN_MEMORY_LABEL);
            figuresByLabel.put(
                    "IronRSL in memory, 1 client",
                    inMemoryCluster.measure(1, SHORT_WARM_UP_TIME, MEASUREMENT_TIME));
            runIfTimeRemains("Leader failover", () -> measureFailover(onDiskCluster));
        }
    }

    private void measureKeyValueStore() throws Exception {
        try (var cluster =
                ironKvProgram.startCluster(Map.of(), false, randomKeyWorkload("%s=%s"))) {
            figuresByLabel.put(
                    KV_SET_LABEL, cluster.measure(CLIENT_COUNT, WARM_UP_TIME, MEASUREMENT_TIME));
            figuresByLabel.put(
                    KV_GET_LABEL,
                    cluster.withWorkload(randomKeyWorkload("%s"))
                            .measure(CLIENT_COUNT, SHORT_WARM_UP_TIME, MEASUREMENT_TIME));
        }
    }

    private static Workload randomKeyWorkload(String requestFormat) {
        return random ->
                utf8Bytes(
                        requestFormat.formatted(
                                random.nextInt(SMALL_KEY_COUNT), random.nextInt(1000)));
    }

    private void measureFailover(BenchmarkCluster cluster) throws Exception {
        var outageSeconds = new OutageBenchmark(cluster).measureFailoverSeconds(ROUND_COUNT);
        derivedMetrics.put(
                "seconds without an answer when the leader is killed", median(outageSeconds));
    }

    private void measureLargeState() throws Exception {
        try (var cluster =
                ironRslProgram.startCluster(
                        LONG_LOG_PARAMETERS, true, putWorkload(SMALL_KEY_COUNT))) {
            figuresByLabel.put(
                    FEW_KEYS_LABEL, cluster.measure(CLIENT_COUNT, WARM_UP_TIME, MEASUREMENT_TIME));
            var manyKeysCluster = cluster.withWorkload(putWorkload(LARGE_KEY_COUNT));
            manyKeysCluster.measure(LARGE_CLIENT_COUNT, WARM_UP_TIME, MEASUREMENT_TIME);
            figuresByLabel.put(
                    MANY_KEYS_LABEL,
                    manyKeysCluster.measure(
                            LARGE_CLIENT_COUNT, SHORT_WARM_UP_TIME, MEASUREMENT_TIME));
            recordThroughputRatio(
                    "throughput ratio, 100,000 keys to 100 keys", MANY_KEYS_LABEL, FEW_KEYS_LABEL);
            derivedMetrics.put(
                    "seconds until a replica that was killed has caught up",
                    new OutageBenchmark(manyKeysCluster).secondsToCatchUp(MEASUREMENT_TIME));
        }
    }

    /// Measures the systems in alternating rounds, so that background load affects them
    /// equally, and records the median of each.
    private void measureAlternately(Map<String, BenchmarkCluster> clustersByLabel)
            throws Exception {
        ListMultimap<String, BenchmarkFigures> measurementsByLabel =
                MultimapBuilder.linkedHashKeys().arrayListValues().build();
        for (var measuredCluster : clustersByLabel.values()) {
            measuredCluster.measure(CLIENT_COUNT, WARM_UP_TIME, SHORT_WARM_UP_TIME);
        }
        for (int round = 0; round < ROUND_COUNT; round++) {
            for (var measuredCluster : clustersByLabel.entrySet()) {
                measurementsByLabel.put(
                        measuredCluster.getKey(),
                        measuredCluster
                                .getValue()
                                .measure(CLIENT_COUNT, SHORT_WARM_UP_TIME, MEASUREMENT_TIME));
            }
        }
        Multimaps.asMap(measurementsByLabel)
                .forEach((label, figures) ->
                        figuresByLabel.put(label, BenchmarkFigures.medianByThroughput(figures)));
    }

    private static Workload putWorkload(int keyCount) {
        var storedValue = "v".repeat(VALUE_BYTES);
        return random -> utf8Bytes("%s=%s".formatted(random.nextInt(keyCount), storedValue));
    }

    private static byte[] utf8Bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static double median(List<Double> values) {
        var sortedValues = Doubles.toArray(values);
        Arrays.sort(sortedValues);
        return sortedValues[sortedValues.length / 2];
    }

    /// Records the throughput ratio of the first measurement to the second, if both exist.
    private void recordThroughputRatio(
            String ratioLabel, String numeratorLabel, String denominatorLabel) {
        var numeratorFigures = figuresByLabel.get(numeratorLabel);
        var denominatorFigures = figuresByLabel.get(denominatorLabel);
        if (numeratorFigures != null && denominatorFigures != null) {
            derivedMetrics.put(
                    ratioLabel,
                    numeratorFigures.requestsPerSecond() / denominatorFigures.requestsPerSecond());
        }
    }

    private String markdownTables() {
        var lines = new ArrayList<String>();
        lines.add("| | requests/s | p50 | p99 | server CPU per request |");
        lines.add("|---|---|---|---|---|");
        figuresByLabel.forEach((label, figures) -> lines.add(figures.toMarkdownRow(label)));
        lines.add("");
        lines.add("| | |");
        lines.add("|---|---|");
        derivedMetrics.forEach((label, value) ->
                lines.add(String.format(Locale.ROOT, "| %s | %.2f |", label, value)));
        return String.join("\n", lines);
    }

    private String resultsAsJson() {
        var json = new JsonObject();
        var ratesJson = new JsonObject();
        figuresByLabel.forEach((label, figures) -> ratesJson.add(label, figures.toJson()));
        json.add("rates", ratesJson);
        var ratiosJson = new JsonObject();
        derivedMetrics.forEach(ratiosJson::addProperty);
        json.add("ratios", ratiosJson);
        return new GsonBuilder().setPrettyPrinting().create().toJson(json) + "\n";
    }
}
