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

    private static final int CLIENTS = 64;
    private static final int REQUESTS = 100_000;
    private static final int WARM_UP_REQUESTS = 400_000;
    private static final int ROUNDS = 3;
    private static final Duration TIME = Duration.ofSeconds(4);
    private static final Map<String, String> KEY_VALUE = Map.of("application", "key_value");
    private static final Workload SET =
            Workload.fixed("key:__rand_int__=xxx".getBytes(StandardCharsets.UTF_8));

    private StoreComparison() {}

    static void main(String[] arguments) throws Exception {
        var servers = GeneratedServers.cached(Loader.load("iron-rsl"), Path.of(arguments[0]));
        var program = new Cluster.Program(servers.code(), servers.command());
        System.out.println("| | requests/s | p50 | p99 | server CPU per request | ratio |");
        System.out.println("|---|---|---|---|---|---|");
        try (var redis = Redis.start();
                var cluster = program.start(KEY_VALUE, false, SET)) {
            var coldStartFigures = benchmarkSet(cluster, REQUESTS);
            benchmarkSet(cluster, WARM_UP_REQUESTS - REQUESTS);
            var baseline =
                    compare(
                            cluster,
                            "in memory",
                            "Redis, no persistence",
                            () -> redis.measure(CLIENTS, REQUESTS));
            print("IronRSL in memory, first 100,000 requests", coldStartFigures, baseline);
            print(
                    "IronRSL in memory, Java clients",
                    cluster.measure(CLIENTS, CLIENTS, Duration.ofSeconds(20), TIME),
                    baseline);
        }
        try (var cluster = program.start(KEY_VALUE, true, SET);
                var etcd = new Etcd(cluster.folder())) {
            benchmarkSet(cluster, WARM_UP_REQUESTS);
            compare(cluster, "durable", "etcd, three nodes", () -> etcd.measure(CLIENTS, TIME));
        }
    }

    /// Measures IronRSL and another system alternately, prints both medians, and returns the
    /// other system's median.
    private static Figures compare(
            Cluster cluster, String mode, String name, Callable<Figures> measureOtherSystem)
            throws Exception {
        List<Figures> ironRslResults = new ArrayList<>();
        List<Figures> otherResults = new ArrayList<>();
        measureOtherSystem.call();
        for (int round = 0; round < ROUNDS; round++) {
            ironRslResults.add(benchmarkSet(cluster, REQUESTS));
            otherResults.add(measureOtherSystem.call());
        }
        var baseline = Figures.median(otherResults);
        print(name, baseline, baseline);
        print("IronRSL " + mode, Figures.median(ironRslResults), baseline);
        return baseline;
    }

    private static Figures benchmarkSet(Cluster cluster, int requests) throws IOException {
        int port = cluster.servers().configuration().redis().orElseThrow();
        // The cluster's servers are the only child JVMs.
        var java = ProcessHandle.current().info().command();
        var servers =
                ProcessHandle.current()
                        .children()
                        .filter(child -> child.info().command().equals(java))
                        .toList();
        return Redis.benchmark(port, servers, CLIENTS, requests);
    }

    private static void print(String name, Figures figures, Figures baseline) {
        System.out.printf(
                Locale.ROOT,
                "%s %.2f |%n",
                figures.row(name),
                figures.requestsPerSecond() / baseline.requestsPerSecond());
    }
}
