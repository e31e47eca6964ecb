package dev.ironwright.benchmarks.servers;

import dev.ironwright.protocols.generator.GeneratedServers;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.runtime.Workload;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;

/// Compares IronRSL with Redis and etcd at 64 connections, and prints a Markdown table.
///
/// The argument is a directory for compiled servers.
public final class StoreComparison {

    private static final int CLIENT_COUNT = 64;
    private static final int REQUEST_COUNT = 100_000;
    private static final int WARM_UP_REQUEST_COUNT = 400_000;
    private static final int ROUND_COUNT = 3;
    private static final Duration MEASUREMENT_TIME = Duration.ofSeconds(4);
    private static final Map<String, String> KEY_VALUE_PARAMETERS =
            Map.of("application", "key_value");
    private static final Workload SET_WORKLOAD =
            Workload.fixed("key:__rand_int__=xxx".getBytes(StandardCharsets.UTF_8));

    private StoreComparison() {}

    static void main(String[] arguments) throws Exception {
        var servers = GeneratedServers.cached(Loader.load("iron-rsl"), Path.of(arguments[0]));
        var program = new BenchmarkCluster.ServerProgram(servers.code(), servers.command());
        System.out.println("| | requests/s | p50 | p99 | server CPU per request | ratio |");
        System.out.println("|---|---|---|---|---|---|");
        try (var redis = RedisServer.start();
                var cluster = program.startCluster(KEY_VALUE_PARAMETERS, false, SET_WORKLOAD)) {
            var coldStartFigures = benchmarkSetCommand(cluster, REQUEST_COUNT);
            benchmarkSetCommand(cluster, WARM_UP_REQUEST_COUNT - REQUEST_COUNT);
            var baselineFigures =
                    compareWithOtherSystem(
                            cluster,
                            "in memory",
                            "Redis, no persistence",
                            () -> redis.measure(CLIENT_COUNT, REQUEST_COUNT));
            printRow(
                    "IronRSL in memory, first 100,000 requests", coldStartFigures, baselineFigures);
            printRow(
                    "IronRSL in memory, Java clients",
                    cluster.measure(
                            CLIENT_COUNT, CLIENT_COUNT, Duration.ofSeconds(20), MEASUREMENT_TIME),
                    baselineFigures);
        }
        try (var cluster = program.startCluster(KEY_VALUE_PARAMETERS, true, SET_WORKLOAD);
                var etcd = new EtcdCluster(cluster.dataFolder())) {
            benchmarkSetCommand(cluster, WARM_UP_REQUEST_COUNT);
            compareWithOtherSystem(
                    cluster,
                    "durable",
                    "etcd, three nodes",
                    () -> etcd.measure(CLIENT_COUNT, MEASUREMENT_TIME));
        }
    }

    /// Measures IronRSL and another system alternately, prints both medians, and returns the
    /// other system's median.
    private static BenchmarkFigures compareWithOtherSystem(
            BenchmarkCluster cluster,
            String storageModeLabel,
            String otherSystemLabel,
            Callable<BenchmarkFigures> measureOtherSystem)
            throws Exception {
        List<BenchmarkFigures> ironRslResults = new ArrayList<>();
        List<BenchmarkFigures> otherResults = new ArrayList<>();
        measureOtherSystem.call();
        for (int round = 0; round < ROUND_COUNT; round++) {
            ironRslResults.add(benchmarkSetCommand(cluster, REQUEST_COUNT));
            otherResults.add(measureOtherSystem.call());
        }
        var baselineFigures = BenchmarkFigures.medianByThroughput(otherResults);
        printRow(otherSystemLabel, baselineFigures, baselineFigures);
        printRow(
                "IronRSL " + storageModeLabel,
                BenchmarkFigures.medianByThroughput(ironRslResults),
                baselineFigures);
        return baselineFigures;
    }

    private static BenchmarkFigures benchmarkSetCommand(BenchmarkCluster cluster, int requestCount)
            throws IOException {
        int port = cluster.servers().configuration().redis().orElseThrow();
        // The cluster's servers are the only child JVMs.
        var javaCommand = ProcessHandle.current().info().command();
        var serverProcesses =
                ProcessHandle.current()
                        .children()
                        .filter(child -> child.info().command().equals(javaCommand))
                        .toList();
        return RedisServer.runRedisBenchmark(port, serverProcesses, CLIENT_COUNT, requestCount);
    }

    private static void printRow(
            String rowLabel, BenchmarkFigures figures, BenchmarkFigures baselineFigures) {
        System.out.printf(
                Locale.ROOT,
                "%s %.2f |%n",
                figures.toMarkdownRow(rowLabel),
                figures.requestsPerSecond() / baselineFigures.requestsPerSecond());
    }
}
