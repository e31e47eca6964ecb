package dev.ironwright.benchmarks.servers;

import dev.ironwright.runtime.Client;
import dev.ironwright.runtime.HostName;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// Measures how long IronRSL is unavailable after its leader is killed, and how long a
/// restarted follower takes to catch up.
final class OutageBenchmark {

    private static final Pattern EXECUTED_SLOTS_PATTERN = Pattern.compile("opsComplete=(\\d+)");
    private static final Duration AWAIT_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration FAILOVER_WAIT = Duration.ofSeconds(6);
    private static final int POLL_INTERVAL_MILLIS = 50;

    private final BenchmarkCluster cluster;

    OutageBenchmark(BenchmarkCluster cluster) {
        this.cluster = cluster;
    }

    /// Repeatedly kills and restarts the leader.
    ///
    /// @return the longest gap between two responses after each kill, in seconds
    List<Double> measureFailoverSeconds(int killCount) throws IOException, InterruptedException {
        var outageSeconds = new ArrayList<Double>();
        try (var client = Client.connect(cluster.hostCode(), cluster.servers().configuration())) {
            var recorder =
                    new ResponseGapRecorder(
                            client, cluster.workload().next(new SplittableRandom(1)));
            recorder.sendRequestsInLoop();
            for (int i = 0; i < killCount; i++) {
                var leader =
                        awaitServer(server ->
                                cluster.stateField(server, "proposer").contains("PHASE_2"));
                recorder.resetLongestGap();
                cluster.servers().kill(leader);
                Thread.sleep(FAILOVER_WAIT);
                outageSeconds.add(
                        recorder.longestGapNanos() / (double) TimeUnit.SECONDS.toNanos(1));
                long targetSlot = highestExecutedSlotCount();
                cluster.servers().start(leader);
                // Until it has caught up, it may still consider itself the leader.
                awaitServer(
                        server -> server.equals(leader) && executedSlotCount(server) >= targetSlot);
            }
        }
        return outageSeconds;
    }

    /// Kills a follower, keeps the others under load, and restarts it.
    ///
    /// @return the seconds until it has executed all slots that the others had at its restart
    double secondsToCatchUp(Duration downtime) throws IOException, InterruptedException {
        var follower =
                awaitServer(
                        server -> cluster.stateField(server, "proposer").contains("NOT_LEADER"));
        cluster.servers().kill(follower);
        try (var client = Client.connect(cluster.hostCode(), cluster.servers().configuration())) {
            new ResponseGapRecorder(client, cluster.workload().next(new SplittableRandom(1)))
                    .sendRequestsInLoop();
            Thread.sleep(downtime);
            long startNanos = System.nanoTime();
            cluster.servers().start(follower);
            long targetSlot = highestExecutedSlotCount();
            awaitServer(
                    server -> server.equals(follower) && executedSlotCount(server) >= targetSlot);
            return (System.nanoTime() - startNanos) / (double) TimeUnit.SECONDS.toNanos(1);
        }
    }

    private long highestExecutedSlotCount() {
        return cluster.servers().configuration().servers().stream()
                .mapToLong(this::executedSlotCount)
                .max()
                .orElseThrow();
    }

    /// Returns the number of log slots that a server has executed, or -1 if it does not
    /// respond.
    private long executedSlotCount(HostName server) {
        var slotMatcher = EXECUTED_SLOTS_PATTERN.matcher(cluster.stateField(server, "executor"));
        return slotMatcher.find() ? Long.parseLong(slotMatcher.group(1)) : -1;
    }

    /// Waits until a server satisfies the condition, and returns that server.
    private HostName awaitServer(Predicate<HostName> condition)
            throws IOException, InterruptedException {
        long deadlineNanos = System.nanoTime() + AWAIT_TIMEOUT.toNanos();
        while (System.nanoTime() < deadlineNanos) {
            for (var server : cluster.servers().configuration().servers()) {
                if (condition.test(server)) {
                    return server;
                }
            }
            Thread.sleep(POLL_INTERVAL_MILLIS);
        }
        throw new IOException(
                "no server reached the expected state within " + AWAIT_TIMEOUT.toSeconds() + " s");
    }

    /// A client that sends requests sequentially, and records the longest gap between
    /// responses.
    private static final class ResponseGapRecorder {

        private final Client client;
        private final byte[] request;
        private long longestGapNanos;
        private long lastResponseNanos = System.nanoTime();

        ResponseGapRecorder(Client client, byte[] request) {
            this.client = client;
            this.request = request;
        }

        void sendRequestsInLoop() {
            var _ =
                    client.ask(request)
                            .thenRun(() -> {
                                recordResponse();
                                sendRequestsInLoop();
                            });
        }

        private synchronized void recordResponse() {
            long nowNanos = System.nanoTime();
            longestGapNanos = Math.max(longestGapNanos, nowNanos - lastResponseNanos);
            lastResponseNanos = nowNanos;
        }

        synchronized void resetLongestGap() {
            longestGapNanos = 0;
        }

        /// Returns the longest gap in nanoseconds, including the one in progress.
        synchronized long longestGapNanos() {
            return Math.max(longestGapNanos, System.nanoTime() - lastResponseNanos);
        }
    }
}
