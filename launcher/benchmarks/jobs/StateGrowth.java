import com.sun.management.ThreadMXBean;

import dev.ironwright.runtime.disk.DiskJournal;

import jobs.JobsClient;
import jobs.JobsNode;
import jobs.Reply;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/// Runs three nodes of the job queue, each with a listener, and their clients in one process.
/// `state-growth.sh` compiles it against the export, and `docs/benchmarks.md` describes the method.
public final class StateGrowth {

    private static final int NODES = 3;
    private static final int CLIENTS = 100;
    private static final int BATCH = 6 * CLIENTS;
    private static final int LEAD_IN = 3 * BATCH;
    private static final int MEASURED = 15 * BATCH;
    private static final int ROUNDS = 3;
    private static final String PAYLOAD = "x".repeat(100);

    /// A server starts a snapshot at this journal size, at the latest.
    private static final long MAX_JOURNAL_BYTES = 64L << 20;

    private record Cost(double micros, double kilobytes) {
        static final Cost ZERO = new Cost(0, 0);

        /// Includes garbage collection, but not JIT compilation.
        static Cost soFar() throws IOException {
            long nanos = ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
            for (var thread : COMPILER_THREADS) {
                nanos -= Long.parseLong(Files.readString(thread.resolve("schedstat")).split(" ")[0]);
            }
            var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
            return new Cost(nanos / 1e3, threads.getTotalThreadAllocatedBytes() / 1e3);
        }

        static Cost since(Cost start) throws IOException {
            return soFar().plus(start.dividedBy(-1));
        }

        Cost plus(Cost other) {
            return new Cost(micros + other.micros, kilobytes + other.kilobytes);
        }

        Cost dividedBy(double count) {
            return new Cost(micros / count, kilobytes / count);
        }
    }

    private static final List<Path> COMPILER_THREADS = new ArrayList<>();

    /// The cost of one request, and the part of it that is due to snapshots.
    private record Sample(int entries, Cost total, Cost snapshots) {}

    private static final class Cluster implements AutoCloseable {
        final List<JobsNode> nodes = new ArrayList<>();
        final AtomicInteger reportedEntries = new AtomicInteger();
        final JobsClient client;

        /// Only a new cluster holds an election, because a view change sends the whole log.
        Cluster(Path folder, List<String> hosts) throws Exception {
            var lines = new ArrayList<>(hosts);
            lines.add("data = data");
            if (Files.exists(folder.resolve("data"))) {
                lines.add("timer.StartElection = 600s");
            }
            var config = Files.write(folder.resolve("cluster.conf"), lines);
            for (int i = 0; i < NODES; i++) {
                nodes.add(JobsNode.start(config, "node" + i, _ -> {}));
                nodes.getLast().onChange(
                        state -> reportedEntries.accumulateAndGet(state.log().size(), Math::max));
            }
            client = JobsClient.connect(config, Duration.ofSeconds(60));
            client.submit(PAYLOAD);
        }

        /// The queue and the map of running jobs each grow by a sixth of the requests.
        void load(int requests) {
            for (int sent = 0; sent < requests; sent += BATCH) {
                Stream.generate(this::sixRequests).limit(CLIENTS).toList()
                        .forEach(CompletableFuture::join);
            }
        }

        private CompletableFuture<?> sixRequests() {
            return client.submitAsync(PAYLOAD)
                    .thenCompose(_ -> client.submitAsync(PAYLOAD))
                    .thenCompose(_ -> client.submitAsync(PAYLOAD))
                    .thenCompose(_ -> client.takeAsync("worker"))
                    .thenCompose(_ -> client.takeAsync("worker"))
                    .thenCompose(it -> client.finishAsync(((Reply.Assigned) it).job().number()));
        }

        /// Each node writes a snapshot.
        @Override
        public void close() throws IOException {
            client.close();
            for (var node : nodes) {
                node.close();
            }
        }
    }

    public static void main(String[] args) throws Exception {
        for (var thread : filesIn(Path.of("/proc/self/task"), "")) {
            if (Files.readString(thread.resolve("comm")).contains("CompilerThre")) {
                COMPILER_THREADS.add(thread);
            }
        }
        var work = Path.of(args[0]);
        var sizes = Stream.of(args).skip(1).map(Integer::valueOf).toList();
        var hosts = freeAddresses();
        var growing = Files.createDirectory(work.resolve("growing"));
        new Cluster(growing, hosts).close();
        for (int size : sizes) {
            try (var cluster = new Cluster(growing, hosts)) {
                while (cluster.reportedEntries.get() < size - windowAt(size) / 2 - LEAD_IN - BATCH) {
                    cluster.load(BATCH);
                }
            }
            copy(growing, work.resolve("at" + size));
            reportProgress("filled the log for " + size + " entries");
        }
        measure(work, sizes.getFirst(), hosts); // Warms up the code that runs after a restart.
        var samples = new ArrayList<Sample>();
        for (int round = 0; round < ROUNDS; round++) {
            for (int size : sizes) {
                samples.add(measure(work, size, hosts));
                reportProgress(samples.getLast().toString());
            }
        }
        print(sizes, samples);
    }

    private static void reportProgress(String text) {
        System.err.println(ManagementFactory.getRuntimeMXBean().getUptime() / 1000 + " s: " + text);
    }

    /// A small log is measured in several windows, so that it stays near its size.
    private static int windowAt(int size) {
        return size < 2 * MEASURED ? MEASURED / 3 : MEASURED;
    }

    private static Sample measure(Path work, int size, List<String> hosts) throws Exception {
        int window = windowAt(size);
        var requests = Cost.ZERO;
        var snapshots = Cost.ZERO;
        for (int done = 0; done < MEASURED; done += window) {
            var folder = Files.createTempDirectory(work, "run").resolve("cluster");
            copy(work.resolve("at" + size), folder);
            var data = folder.resolve("data/node0");
            double journalBytesPerRequest;
            Cost beforeSnapshots;
            try (var cluster = new Cluster(folder, hosts)) {
                System.gc(); // Removes the previous cluster.
                cluster.load(LEAD_IN);
                var start = Cost.soFar();
                cluster.load(window);
                requests = requests.plus(Cost.since(start));
                journalBytesPerRequest = largestJournal(folder) / (double) (LEAD_IN + window);
                beforeSnapshots = Cost.soFar();
            }
            var cost = Cost.since(beforeSnapshots);
            long snapshotBytes = Files.size(filesIn(data, "snapshot-").getLast());
            long limit = Math.clamp(2 * snapshotBytes, DiskJournal.SNAPSHOT_BYTES, MAX_JOURNAL_BYTES);
            double windowsPerSnapshot = limit / journalBytesPerRequest / window;
            snapshots = snapshots.plus(cost.dividedBy(windowsPerSnapshot));
        }
        return new Sample(
                size, requests.plus(snapshots).dividedBy(MEASURED), snapshots.dividedBy(MEASURED));
    }

    /// Returns a size in bytes, without the preallocated zeros.
    private static int largestJournal(Path folder) throws IOException {
        int largest = 0;
        for (var data : filesIn(folder.resolve("data"), "node")) {
            var bytes = Files.readAllBytes(filesIn(data, "journal-").getLast());
            int length = bytes.length;
            while (bytes[length - 1] == 0) {
                length--;
            }
            largest = Math.max(largest, length);
        }
        return largest;
    }

    private static void print(List<Integer> sizes, List<Sample> samples) {
        IO.println("| entries | CPU, µs (range) | snapshots' part | ratio"
                + " | allocation, kB | snapshots' part | ratio |\n" + "|---".repeat(7) + "|");
        int median = ROUNDS / 2;
        double baseMicros = sorted(samples, sizes.getFirst(), it -> it.total.micros)[median];
        double baseKilobytes = sorted(samples, sizes.getFirst(), it -> it.total.kilobytes)[median];
        for (int size : sizes) {
            var micros = sorted(samples, size, it -> it.total.micros);
            double kilobytes = sorted(samples, size, it -> it.total.kilobytes)[median];
            System.out.printf(
                    Locale.ROOT,
                    "| %,d | %.0f (%.0f–%.0f) | %.1f | %.2f | %.1f | %.1f | %.2f |%n",
                    size,
                    micros[median],
                    micros[0],
                    micros[ROUNDS - 1],
                    sorted(samples, size, it -> it.snapshots.micros)[median],
                    micros[median] / baseMicros,
                    kilobytes,
                    sorted(samples, size, it -> it.snapshots.kilobytes)[median],
                    kilobytes / baseKilobytes);
        }
    }

    private static double[] sorted(List<Sample> samples, int size, ToDoubleFunction<Sample> figure) {
        return samples.stream().filter(it -> it.entries == size).mapToDouble(figure).sorted().toArray();
    }

    private static List<String> freeAddresses() throws IOException {
        var lines = new ArrayList<String>();
        var sockets = new ArrayList<ServerSocket>();
        for (int i = 0; i < NODES; i++) {
            sockets.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
            lines.add("host.node" + i + " = 127.0.0.1:" + sockets.getLast().getLocalPort());
        }
        for (var socket : sockets) {
            socket.close();
        }
        return lines;
    }

    private static List<Path> filesIn(Path folder, String prefix) throws IOException {
        try (var files = Files.list(folder)) {
            return files.filter(it -> it.getFileName().toString().startsWith(prefix)).sorted().toList();
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (var files = Files.walk(from)) {
            for (var file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }
}
