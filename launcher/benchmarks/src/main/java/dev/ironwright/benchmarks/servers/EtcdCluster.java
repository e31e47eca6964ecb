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
final class EtcdCluster implements AutoCloseable {

    private static final int NODE_COUNT = 3;

    private final List<Process> processes = new ArrayList<>();
    private final List<String> clientAndPeerUrls;

    EtcdCluster(Path folder) throws IOException {
        var freeUrls = new LinkedHashSet<String>();
        while (freeUrls.size() < 2 * NODE_COUNT) {
            freeUrls.add("http://127.0.0.1:" + RedisServer.freePort());
        }
        clientAndPeerUrls = List.copyOf(freeUrls);
        var initialClusterOption =
                "n0=%s,n1=%s,n2=%s"
                        .formatted(
                                clientAndPeerUrls.get(3),
                                clientAndPeerUrls.get(4),
                                clientAndPeerUrls.get(5));
        for (int i = 0; i < NODE_COUNT; i++) {
            processes.add(
                    new ProcessBuilder(
                                    "etcd",
                                    "--name=n" + i,
                                    "--data-dir=" + folder.resolve("etcd" + i),
                                    "--listen-client-urls=" + clientAndPeerUrls.get(i),
                                    "--advertise-client-urls=" + clientAndPeerUrls.get(i),
                                    "--listen-peer-urls=" + clientAndPeerUrls.get(NODE_COUNT + i),
                                    "--initial-advertise-peer-urls="
                                            + clientAndPeerUrls.get(NODE_COUNT + i),
                                    "--initial-cluster=" + initialClusterOption)
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start());
        }
    }

    private int awaitLeaderPort() throws IOException, InterruptedException {
        for (int attempt = 0; attempt < 200; attempt++) {
            var metricsUri = URI.create(clientAndPeerUrls.get(attempt % NODE_COUNT) + "/metrics");
            var connection = metricsUri.toURL().openConnection();
            connection.setReadTimeout(1_000);
            try (var in = connection.getInputStream()) {
                if (new String(in.readAllBytes(), StandardCharsets.UTF_8)
                        .contains("\netcd_server_is_leader 1")) {
                    return metricsUri.getPort();
                }
            } catch (IOException _) {
                // The node is still starting.
            }
            Thread.sleep(100);
        }
        throw new IOException("etcd elected no leader");
    }

    BenchmarkFigures measure(int clientCount, Duration measurementTime)
            throws IOException, InterruptedException, ExecutionException {
        int port = awaitLeaderPort();
        var latencyHistogram = new ConcurrentHistogram(Duration.ofMinutes(1).toNanos(), 3);
        var processHandles = processes.stream().map(Process::toHandle).toList();
        double cpuMicrosBefore = BenchmarkFigures.totalCpuMicros(processHandles);
        long startNanos = System.nanoTime();
        Callable<Boolean> clientTask =
                () -> {
                    try (var connection = new EtcdConnection(port)) {
                        while (System.nanoTime() - startNanos < measurementTime.toNanos()) {
                            long sentNanos = System.nanoTime();
                            connection.sendPutAndAwait();
                            latencyHistogram.recordValue(System.nanoTime() - sentNanos);
                        }
                    }
                    return true;
                };
        try (var clientPool = Executors.newFixedThreadPool(clientCount)) {
            for (var clientFuture :
                    clientPool.invokeAll(Collections.nCopies(clientCount, clientTask))) {
                clientFuture.get();
            }
        }
        double requestCount = (double) latencyHistogram.getTotalCount();
        return new BenchmarkFigures(
                requestCount * 1e9 / (System.nanoTime() - startNanos),
                latencyHistogram.getValueAtPercentile(50) / 1e6,
                latencyHistogram.getValueAtPercentile(99) / 1e6,
                (BenchmarkFigures.totalCpuMicros(processHandles) - cpuMicrosBefore) / requestCount);
    }

    @Override
    public void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }
}
