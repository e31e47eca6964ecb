package dev.ironwright.benchmarks.servers;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.protocols.generator.GeneratedServers;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.runtime.Workload;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/// Runs IronRSL's servers and clients for [BuildComparison], and prints one measurement of their
/// throughput for each line of input, which is a number of seconds. It must use only API that
/// earlier builds have.
///
/// Argument: a folder for compiled servers.
public final class MeasuredBuild {

    private static final int CLIENT_COUNT = 64;

    private MeasuredBuild() {}

    static void main(String[] arguments) throws Exception {
        var servers = GeneratedServers.cached(Loader.load("iron-rsl"), Path.of(arguments[0]));
        var program = new BenchmarkCluster.ServerProgram(servers.code(), servers.command());
        var workload = Workload.fixed("increment".getBytes(UTF_8));
        try (var cluster = program.startCluster(Map.of(), false, workload)) {
            for (var seconds = IO.readln(); seconds != null; seconds = IO.readln()) {
                var time = Duration.ofSeconds(Long.parseLong(seconds));
                IO.println(
                        cluster.measure(CLIENT_COUNT, Duration.ofSeconds(1), time)
                                .requestsPerSecond());
            }
        }
    }
}
