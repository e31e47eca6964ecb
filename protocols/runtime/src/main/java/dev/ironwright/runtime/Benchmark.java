package dev.ironwright.runtime;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import com.google.gson.Gson;

import dev.ironwright.runtime.internal.status.ClusterResourceUsage;

import org.HdrHistogram.Histogram;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.LongAdder;

/// Measures the throughput and latency of a running cluster. The load is closed-loop: each
/// client sends its next request when it receives a response.
public final class Benchmark {

    private static final Duration FIRST_RESPONSE_TIMEOUT = Duration.ofMinutes(1);

    /// Warm-up ends when throughput has not grown by `FASTER` for this many seconds.
    private static final int REQUIRED_STEADY_SECONDS = 3;

    private static final double MIN_THROUGHPUT_GROWTH = 1.05;

    private static final long MAX_LATENCY_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int SIGNIFICANT_DIGITS = 3;
    private static final double NANOS_PER_MILLI = 1e6;
    private static final double BYTES_PER_MEGABYTE = 1e6;

    private final List<Client> clients;
    private final Workload workload;
    private final SplittableRandom random = new SplittableRandom(1);
    private final Histogram latencies = new Histogram(MAX_LATENCY_NANOS, SIGNIFICANT_DIGITS);
    private final LongAdder responseCounter = new LongAdder();
    private volatile boolean isMeasuring;
    private volatile boolean isFinished;

    private Benchmark(List<Client> clients, Workload workload) {
        this.clients = clients;
        this.workload = workload;
    }

    /// The concurrency and duration of a benchmark.
    ///
    /// @param clients the number of requests in flight
    /// @param connections the number of connections to each server, shared by the clients
    /// @param warmUp the maximum time to wait for throughput to stabilize
    /// @param time the measurement period
    public record Load(int clients, int connections, Duration warmUp, Duration time) {}

    /// The throughput, latency and server resource usage measured by a benchmark. Resource
    /// usage is available only if every server has a status page on this machine.
    ///
    /// @param serverMicrosPerRequest the CPU time per request, summed over all servers
    /// @param serverMegabytes the total resident memory of the servers at the end
    public record Result(
            double requestsPerSecond,
            double p50Millis,
            double p99Millis,
            Optional<Double> serverMicrosPerRequest,
            Optional<Double> serverMegabytes) {

        /// Formats the result as a JSON object.
        public String json() {
            return new Gson().toJson(measurements());
        }

        /// Formats the result with one measurement per line.
        public String text() {
            var text = new StringBuilder();
            measurements()
                    .forEach((name, value) -> text.append("%-24s %s%n".formatted(name, value)));
            return text.toString();
        }

        private Map<String, Object> measurements() {
            var measurements = new LinkedHashMap<String, Object>();
            measurements.put("requestsPerSecond", Math.round(requestsPerSecond));
            measurements.put("p50Millis", roundToThousandths(p50Millis));
            measurements.put("p99Millis", roundToThousandths(p99Millis));
            serverMicrosPerRequest.ifPresent(micros ->
                    measurements.put("serverMicrosPerRequest", roundToThousandths(micros)));
            serverMegabytes.ifPresent(
                    megabytes -> measurements.put("serverMegabytes", Math.round(megabytes)));
            return measurements;
        }

        private static Double roundToThousandths(double value) {
            return Math.round(value * 1000) / 1000.0;
        }
    }

    /// Runs a workload against a cluster. All clients share one thread.
    ///
    /// @throws TimeoutException if the cluster does not respond to the first requests
    public static Result run(
            HostCode hostCode, ClusterConfiguration configuration, Workload workload, Load load)
            throws IOException, InterruptedException, TimeoutException {
        int clientsPerConnection = Math.ceilDiv(load.clients, load.connections);
        try (var firstClient = Client.connect(hostCode, configuration, clientsPerConnection)) {
            var clients = new ArrayList<>(List.of(firstClient));
            while (clients.size() < load.connections) {
                clients.add(firstClient.newSiblingClient());
            }
            var benchmark = new Benchmark(clients, workload);
            var _ = firstClient.ask(workload.next(benchmark.random), FIRST_RESPONSE_TIMEOUT);
            benchmark.connectAllClients();
            return benchmark.measure(configuration, load);
        }
    }

    /// Sends one request from each client and waits for all responses, so that the benchmark
    /// does not measure connection setup.
    private void connectAllClients() throws InterruptedException, TimeoutException {
        var responseFutures = new CompletableFuture<?>[clients.size()];
        Arrays.setAll(responseFutures, i -> clients.get(i).ask(workload.next(random)));
        try {
            var _ =
                    CompletableFuture.allOf(responseFutures)
                            .get(FIRST_RESPONSE_TIMEOUT.toNanos(), NANOSECONDS);
        } catch (ExecutionException e) {
            throw new IllegalStateException(
                    "a request failed: " + Objects.requireNonNullElse(e.getCause(), e).getMessage(),
                    e);
        }
    }

    private Result measure(ClusterConfiguration configuration, Load load)
            throws InterruptedException {
        clients.getFirst()
                .execute(() -> {
                    for (int i = 0; i < load.clients; i++) {
                        sendNextRequest(clients.get(i % clients.size()));
                    }
                });
        warmUp(load.warmUp);
        var usageBefore = ClusterResourceUsage.queryAllServers(configuration);
        long startNanos = System.nanoTime();
        isMeasuring = true;
        Thread.sleep(load.time);
        isMeasuring = false;
        double elapsedNanos = System.nanoTime() - startNanos;
        var usageAfter = ClusterResourceUsage.queryAllServers(configuration);
        isFinished = true;
        clients.getFirst().close();
        long requestCount = latencies.getTotalCount();
        return new Result(
                requestCount * TimeUnit.SECONDS.toNanos(1) / elapsedNanos,
                latencies.getValueAtPercentile(50) / NANOS_PER_MILLI,
                latencies.getValueAtPercentile(99) / NANOS_PER_MILLI,
                usageBefore.flatMap(startUsage ->
                        usageAfter.map(endUsage ->
                                cpuMicrosPerRequest(startUsage, endUsage, requestCount))),
                usageAfter.map(usage -> usage.residentBytes() / BYTES_PER_MEGABYTE));
    }

    /// Waits until throughput stops growing, which shows that the servers' JIT compilers have
    /// finished warming up.
    private void warmUp(Duration maxDuration) throws InterruptedException {
        long bestThroughput = 0;
        int steadySeconds = 0;
        for (long second = 0;
                second < maxDuration.toSeconds() && steadySeconds < REQUIRED_STEADY_SECONDS;
                second++) {
            responseCounter.reset();
            Thread.sleep(Duration.ofSeconds(1));
            steadySeconds =
                    responseCounter.sum() > bestThroughput * MIN_THROUGHPUT_GROWTH
                            ? 0
                            : steadySeconds + 1;
            bestThroughput = Math.max(bestThroughput, responseCounter.sum());
        }
    }

    private static double cpuMicrosPerRequest(
            ClusterResourceUsage startUsage, ClusterResourceUsage endUsage, long requestCount) {
        return (double) (endUsage.cpuMicros() - startUsage.cpuMicros()) / Math.max(1, requestCount);
    }

    private void sendNextRequest(Client client) {
        long startNanos = System.nanoTime();
        var _ =
                client.ask(workload.next(random))
                        .whenComplete((_, failure) -> {
                            responseCounter.increment();
                            if (isMeasuring && failure == null) {
                                long latencyNanos = System.nanoTime() - startNanos;
                                latencies.recordValue(Math.min(latencyNanos, MAX_LATENCY_NANOS));
                            }
                            if (!isFinished) {
                                sendNextRequest(client);
                            }
                        });
    }
}
