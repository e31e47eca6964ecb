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
final class Outages {

    private static final Pattern SLOT = Pattern.compile("opsComplete=(\\d+)");
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration FAILOVER_WAIT = Duration.ofSeconds(6);
    private static final int POLL_MILLIS = 50;

    private final Cluster cluster;

    Outages(Cluster cluster) {
        this.cluster = cluster;
    }

    /// Repeatedly kills and restarts the leader.
    ///
    /// @return the longest gap between two responses after each kill, in seconds
    List<Double> failoverGaps(int times) throws IOException, InterruptedException {
        var gaps = new ArrayList<Double>();
        try (var client = Client.connect(cluster.code(), cluster.servers().configuration())) {
            var recorder =
                    new GapRecorder(client, cluster.workload().next(new SplittableRandom(1)));
            recorder.sendRequestsInLoop();
            for (int i = 0; i < times; i++) {
                var leader = await(server -> cluster.state(server, "proposer").contains("PHASE_2"));
                recorder.reset();
                cluster.servers().kill(leader);
                Thread.sleep(FAILOVER_WAIT);
                gaps.add(recorder.longestGap() / (double) TimeUnit.SECONDS.toNanos(1));
                cluster.servers().start(leader);
                await(server -> server.equals(leader) && executedSlots(server) > 0);
            }
        }
        return gaps;
    }

    /// Kills a follower, keeps the others under load, and restarts it.
    ///
    /// @return the seconds until it has executed all slots that the others had at its restart
    double secondsToCatchUp(Duration downtime) throws IOException, InterruptedException {
        var follower = await(server -> cluster.state(server, "proposer").contains("NOT_LEADER"));
        cluster.servers().kill(follower);
        try (var client = Client.connect(cluster.code(), cluster.servers().configuration())) {
            new GapRecorder(client, cluster.workload().next(new SplittableRandom(1)))
                    .sendRequestsInLoop();
            Thread.sleep(downtime);
            long startNanos = System.nanoTime();
            cluster.servers().start(follower);
            long targetSlot =
                    cluster.servers().configuration().servers().stream()
                            .mapToLong(this::executedSlots)
                            .max()
                            .orElseThrow();
            await(server -> server.equals(follower) && executedSlots(server) >= targetSlot);
            return (System.nanoTime() - startNanos) / (double) TimeUnit.SECONDS.toNanos(1);
        }
    }

    /// Returns the number of log slots that a server has executed, or -1 if it does not
    /// respond.
    private long executedSlots(HostName server) {
        var slotMatcher = SLOT.matcher(cluster.state(server, "executor"));
        return slotMatcher.find() ? Long.parseLong(slotMatcher.group(1)) : -1;
    }

    /// Waits until a server satisfies the condition, and returns that server.
    private HostName await(Predicate<HostName> condition) throws IOException, InterruptedException {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (System.nanoTime() < end) {
            for (var server : cluster.servers().configuration().servers()) {
                if (condition.test(server)) {
                    return server;
                }
            }
            Thread.sleep(POLL_MILLIS);
        }
        throw new IOException(
                "no server reached the expected state within " + TIMEOUT.toSeconds() + " s");
    }

    /// A client that sends requests sequentially, and records the longest gap between
    /// responses.
    private static final class GapRecorder {

        private final Client client;
        private final byte[] request;
        private long longestGap;
        private long lastResponse = System.nanoTime();

        GapRecorder(Client client, byte[] request) {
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
            long now = System.nanoTime();
            longestGap = Math.max(longestGap, now - lastResponse);
            lastResponse = now;
        }

        synchronized void reset() {
            longestGap = 0;
        }

        /// Returns the longest gap in nanoseconds, including the one in progress.
        synchronized long longestGap() {
            return Math.max(longestGap, System.nanoTime() - lastResponse);
        }
    }
}
