package dev.ironwright.launcher.run;

import com.google.common.base.Throwables;

import dev.ironwright.runtime.Client;
import dev.ironwright.runtime.ClusterConfiguration;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.HostName;

import org.HdrHistogram.Histogram;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// A closed-loop load generator, which sends each request after the previous response arrives.
final class Load implements AutoCloseable {

    /// The response count and latencies, in milliseconds, of one reporting interval.
    ///
    /// @param last the latest response, if any
    /// @param leader the server that sent it, if the protocol has a leader
    record Second(
            long answers,
            double median,
            double ninetyNinth,
            String last,
            Optional<HostName> leader) {}

    private static final long LONGEST = TimeUnit.MINUTES.toMicros(10);
    private static final int DIGITS = 3;
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final Client client;
    private final byte[] request;
    private Histogram latencies = new Histogram(LONGEST, DIGITS);
    private String last = "";
    private Optional<HostName> leader = Optional.empty();

    Load(HostCode code, ClusterConfiguration configuration, byte[] request) throws IOException {
        this.client = Client.connect(code, configuration);
        this.request = request.clone();
        ask();
    }

    private void ask() {
        long begin = System.nanoTime();
        var _ =
                client.ask(request)
                        .whenComplete((answer, failure) -> {
                            if (failure == null) {
                                hear(answer, System.nanoTime() - begin);
                                ask();
                            } else {
                                fail(failure);
                            }
                        });
    }

    /// The protocol cannot encode the request, or the client is closed.
    private synchronized void fail(Throwable failure) {
        last = String.valueOf(failure.getMessage());
    }

    private synchronized void hear(byte[] answer, long nanos) {
        latencies.recordValue(Math.min(LONGEST, TimeUnit.NANOSECONDS.toMicros(nanos)));
        last = new String(answer, StandardCharsets.UTF_8);
        leader = client.leader();
    }

    /// Sends one additional request, and returns the response or an error message.
    String answer(String other) throws InterruptedException {
        try {
            var answer = client.ask(other.getBytes(StandardCharsets.UTF_8), PATIENCE);
            return new String(answer, StandardCharsets.UTF_8);
        } catch (TimeoutException e) {
            return String.valueOf(e.getMessage());
        } catch (IllegalStateException e) {
            return String.valueOf(Throwables.getRootCause(e).getMessage());
        }
    }

    synchronized Second second() {
        var past = latencies;
        latencies = new Histogram(LONGEST, DIGITS);
        return new Second(
                past.getTotalCount(),
                past.getValueAtPercentile(50) / 1000.0,
                past.getValueAtPercentile(99) / 1000.0,
                last,
                leader);
    }

    @Override
    public void close() {
        client.close();
    }
}
