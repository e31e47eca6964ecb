package dev.ironwright.launcher.run;

import com.google.common.base.Throwables;

import dev.ironwright.runtime.Client;
import dev.ironwright.runtime.ClusterConfiguration;
import dev.ironwright.runtime.HostCode;

import org.HdrHistogram.Histogram;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// A closed-loop load generator, which sends each request after the previous response arrives.
final class LoadGenerator implements AutoCloseable {

    /// The response count and latencies, in milliseconds, of one reporting interval.
    ///
    /// @param lastResponse the latest response, if any
    record IntervalStats(
            long responseCount, double medianMillis, double p99Millis, String lastResponse) {}

    private static final long MAX_LATENCY_MICROS = TimeUnit.MINUTES.toMicros(10);
    private static final int SIGNIFICANT_DIGITS = 3;
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);

    private final Client client;
    private final byte[] repeatedRequest;
    private Histogram latencyHistogram = new Histogram(MAX_LATENCY_MICROS, SIGNIFICANT_DIGITS);
    private String lastResponse = "";

    LoadGenerator(HostCode hostCode, ClusterConfiguration configuration, byte[] repeatedRequest)
            throws IOException {
        this.client = Client.connect(hostCode, configuration);
        this.repeatedRequest = repeatedRequest.clone();
        sendNextRequest();
    }

    private void sendNextRequest() {
        long startNanos = System.nanoTime();
        var _ =
                client.ask(repeatedRequest)
                        .whenComplete((response, failure) -> {
                            if (failure == null) {
                                recordResponse(response, System.nanoTime() - startNanos);
                                sendNextRequest();
                            } else {
                                recordFailure(failure);
                            }
                        });
    }

    /// Stores the error message of a failed request in place of the last response. A request
    /// fails if the protocol cannot encode it or the client is closed.
    private synchronized void recordFailure(Throwable failure) {
        lastResponse = "none; --request failed: " + failure.getMessage();
    }

    private synchronized void recordResponse(byte[] response, long latencyNanos) {
        latencyHistogram.recordValue(
                Math.min(MAX_LATENCY_MICROS, TimeUnit.NANOSECONDS.toMicros(latencyNanos)));
        lastResponse = new String(response, StandardCharsets.UTF_8);
    }

    /// Sends one additional request, and returns the response or an error message.
    String sendExtraRequest(String extraRequest) throws InterruptedException {
        try {
            var response =
                    client.ask(extraRequest.getBytes(StandardCharsets.UTF_8), REQUEST_TIMEOUT);
            return new String(response, StandardCharsets.UTF_8);
        } catch (TimeoutException e) {
            return String.valueOf(e.getMessage());
        } catch (IllegalStateException e) {
            return String.valueOf(Throwables.getRootCause(e).getMessage());
        }
    }

    synchronized IntervalStats takeIntervalStats() {
        var intervalLatencies = latencyHistogram;
        latencyHistogram = new Histogram(MAX_LATENCY_MICROS, SIGNIFICANT_DIGITS);
        return new IntervalStats(
                intervalLatencies.getTotalCount(),
                intervalLatencies.getValueAtPercentile(50) / 1000.0,
                intervalLatencies.getValueAtPercentile(99) / 1000.0,
                lastResponse);
    }

    @Override
    public void close() {
        client.close();
    }
}
