package dev.ironwright.benchmarks.servers;

import com.google.gson.JsonObject;

import dev.ironwright.runtime.Benchmark;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/// The throughput, latency and CPU cost measured in one benchmark run.
///
/// @param cpuMicrosPerRequest the CPU time per request over all servers; NaN if unknown
record BenchmarkFigures(
        double requestsPerSecond, double p50Millis, double p99Millis, double cpuMicrosPerRequest) {

    static BenchmarkFigures of(Benchmark.Result result) {
        return new BenchmarkFigures(
                result.requestsPerSecond(),
                result.p50Millis(),
                result.p99Millis(),
                result.serverMicrosPerRequest().orElse(Double.NaN));
    }

    /// Returns the measurement with the median throughput.
    static BenchmarkFigures medianByThroughput(List<BenchmarkFigures> measurements) {
        return measurements.stream()
                .sorted(Comparator.comparingDouble(BenchmarkFigures::requestsPerSecond))
                .skip((measurements.size() - 1) / 2)
                .findFirst()
                .orElseThrow();
    }

    /// Returns the total CPU time of these processes.
    static double totalCpuMicros(List<ProcessHandle> processes) {
        return processes.stream()
                .mapToDouble(process ->
                        process.info()
                                .totalCpuDuration()
                                .map(cpuTime -> cpuTime.toNanos() / 1e3)
                                .orElse(Double.NaN))
                .sum();
    }

    /// Formats the figures as a row of a Markdown table.
    String toMarkdownRow(String rowLabel) {
        return String.format(
                Locale.ROOT,
                "| %s | %,.0f | %.2f ms | %.2f ms | %.0f µs |",
                rowLabel,
                requestsPerSecond,
                p50Millis,
                p99Millis,
                cpuMicrosPerRequest);
    }

    JsonObject toJson() {
        var json = new JsonObject();
        json.addProperty("requestsPerSecond", Math.round(requestsPerSecond));
        json.addProperty("p50Millis", p50Millis);
        json.addProperty("p99Millis", p99Millis);
        if (!Double.isNaN(cpuMicrosPerRequest)) {
            json.addProperty("serverMicrosPerRequest", cpuMicrosPerRequest);
        }
        return json;
    }
}
