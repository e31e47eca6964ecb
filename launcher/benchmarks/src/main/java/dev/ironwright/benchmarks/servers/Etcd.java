package dev.ironwright.benchmarks.servers;

import org.HdrHistogram.ConcurrentHistogram;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;

/// Three etcd nodes with default settings. Each client has its own connection to the leader.
final class Etcd implements AutoCloseable {

    private static final int NODES = 3;

    private final List<Process> processes = new ArrayList<>();
    private final List<String> urls;

    Etcd(Path folder) throws IOException {
        var freeUrls = new LinkedHashSet<String>();
        while (freeUrls.size() < 2 * NODES) {
            freeUrls.add("http://127.0.0.1:" + Redis.freePort());
        }
        urls = List.copyOf(freeUrls);
        var members = "n0=%s,n1=%s,n2=%s".formatted(urls.get(3), urls.get(4), urls.get(5));
        for (int i = 0; i < NODES; i++) {
            processes.add(
                    new ProcessBuilder(
                                    "etcd",
                                    "--name=n" + i,
                                    "--data-dir=" + folder.resolve("etcd" + i),
                                    "--listen-client-urls=" + urls.get(i),
                                    "--advertise-client-urls=" + urls.get(i),
                                    "--listen-peer-urls=" + urls.get(NODES + i),
                                    "--initial-advertise-peer-urls=" + urls.get(NODES + i),
                                    "--initial-cluster=" + members)
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start());
        }
    }

    private int leaderPort() throws IOException, InterruptedException {
        for (int attempt = 0; attempt < 200; attempt++) {
            var metrics = URI.create(urls.get(attempt % NODES) + "/metrics");
            var connection = metrics.toURL().openConnection();
            connection.setReadTimeout(1_000);
            try (var in = connection.getInputStream()) {
                if (new String(in.readAllBytes(), StandardCharsets.UTF_8)
                        .contains("\netcd_server_is_leader 1")) {
                    return metrics.getPort();
                }
            } catch (IOException _) {
                // The node is still starting.
            }
            Thread.sleep(100);
        }
        throw new IOException("etcd elected no leader");
    }

    Figures measure(int clients, Duration time)
            throws IOException, InterruptedException, ExecutionException {
        int port = leaderPort();
        var latencies = new ConcurrentHistogram(Duration.ofMinutes(1).toNanos(), 3);
        var handles = processes.stream().map(Process::toHandle).toList();
        double cpu = Figures.cpuMicros(handles);
        long start = System.nanoTime();
        Callable<Boolean> client =
                () -> {
                    try (var connection = new EtcdConnection(port)) {
                        while (System.nanoTime() - start < time.toNanos()) {
                            long sentNanos = System.nanoTime();
                            connection.put();
                            latencies.recordValue(System.nanoTime() - sentNanos);
                        }
                    }
                    return true;
                };
        try (var threads = Executors.newFixedThreadPool(clients)) {
            for (var result : threads.invokeAll(Collections.nCopies(clients, client))) {
                result.get();
            }
        }
        double count = (double) latencies.getTotalCount();
        return new Figures(
                count * 1e9 / (System.nanoTime() - start),
                latencies.getValueAtPercentile(50) / 1e6,
                latencies.getValueAtPercentile(99) / 1e6,
                (Figures.cpuMicros(handles) - cpu) / count);
    }

    @Override
    public void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }
}
