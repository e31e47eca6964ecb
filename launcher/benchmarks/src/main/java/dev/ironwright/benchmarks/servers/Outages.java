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
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration LONGEST_SILENCE = Duration.ofSeconds(6);
    private static final int POLL_MILLIS = 50;

    private final Cluster cluster;

    Outages(Cluster cluster) {
        this.cluster = cluster;
    }

    /// Kills the leader again and again, and starts it again.
    ///
    /// @return for each time, how many seconds passed between two answers at most
    List<Double> silences(int times) throws IOException, InterruptedException {
        var silences = new ArrayList<Double>();
        try (var client = Client.connect(cluster.code(), cluster.servers().configuration())) {
            var asker = new Asker(client, cluster.workload().next(new SplittableRandom(1)));
            asker.ask();
            for (int i = 0; i < times; i++) {
                var leader = await(server -> cluster.state(server, "proposer").contains("PHASE_2"));
                asker.forget();
                cluster.servers().kill(leader);
                Thread.sleep(LONGEST_SILENCE);
                silences.add(asker.longest() / (double) TimeUnit.SECONDS.toNanos(1));
                cluster.servers().start(leader);
                await(server -> server.equals(leader) && slot(server) > 0);
            }
        }
        return silences;
    }

    /// Kills a server that does not lead, lets the others go on, and starts it again.
    ///
    /// @return how many seconds pass until it has executed what the others had as it started
    double secondsToCatchUp(Duration absence) throws IOException, InterruptedException {
        var follower = await(server -> cluster.state(server, "proposer").contains("NOT_LEADER"));
        cluster.servers().kill(follower);
        try (var client = Client.connect(cluster.code(), cluster.servers().configuration())) {
            new Asker(client, cluster.workload().next(new SplittableRandom(1))).ask();
            Thread.sleep(absence);
            long begin = System.nanoTime();
            cluster.servers().start(follower);
            long there =
                    cluster.servers().configuration().servers().stream()
                            .mapToLong(this::slot)
                            .max()
                            .orElseThrow();
            await(server -> server.equals(follower) && slot(server) >= there);
            return (System.nanoTime() - begin) / (double) TimeUnit.SECONDS.toNanos(1);
        }
    }

    /// How many slots a server has executed; -1 while it does not answer.
    private long slot(HostName server) {
        var found = SLOT.matcher(cluster.state(server, "executor"));
        return found.find() ? Long.parseLong(found.group(1)) : -1;
    }

    /// The first server of which something is true, once there is one.
    private HostName await(Predicate<HostName> condition) throws IOException, InterruptedException {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (System.nanoTime() < end) {
            for (var server : cluster.servers().configuration().servers()) {
                if (condition.test(server)) {
                    return server;
                }
            }
            Thread.sleep(POLL_MILLIS);
        }
        throw new IOException(
                "no server reached the expected state within " + PATIENCE.toSeconds() + " s");
    }

    /// A client that sends requests sequentially, and records the longest gap between
    /// responses.
    private static final class Asker {

        private final Client client;
        private final byte[] request;
        private long longest;
        private long last = System.nanoTime();

        Asker(Client client, byte[] request) {
            this.client = client;
            this.request = request;
        }

        void ask() {
            var _ =
                    client.ask(request)
                            .thenRun(() -> {
                                hear();
                                ask();
                            });
        }

        private synchronized void hear() {
            long now = System.nanoTime();
            longest = Math.max(longest, now - last);
            last = now;
        }

        synchronized void forget() {
            longest = 0;
        }

        /// Nanoseconds, also when the wait is not over.
        synchronized long longest() {
            return Math.max(longest, System.nanoTime() - last);
        }
    }
}
