package dev.ironwright.benchmarks.servers;

import com.google.common.base.Splitter;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/// A Redis server without persistence, and the `redis-benchmark` load generator.
final class RedisServer implements AutoCloseable {

    private static final int START_TIMEOUT_SECONDS = 20;

    private final Process serverProcess;
    private final int port;

    private RedisServer(Process serverProcess, int port) {
        this.serverProcess = serverProcess;
        this.port = port;
    }

    static RedisServer start() throws IOException, InterruptedException {
        int port = freePort();
        var command =
                List.of(
                        "redis-server",
                        "--bind",
                        "127.0.0.1",
                        "--port",
                        "" + port,
                        "--save",
                        "",
                        "--appendonly",
                        "no");
        var redis =
                new RedisServer(
                        new ProcessBuilder(command).redirectOutput(DISCARD_OUTPUT).start(), port);
        for (int attempt = 0; attempt < START_TIMEOUT_SECONDS; attempt++) {
            if (redis.respondsToPing()) {
                return redis;
            }
            Thread.sleep(Duration.ofSeconds(1));
        }
        redis.close();
        throw new IOException("redis-server does not respond on port " + port);
    }

    private static final ProcessBuilder.Redirect DISCARD_OUTPUT = ProcessBuilder.Redirect.DISCARD;

    static int freePort() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private boolean respondsToPing() throws IOException {
        return runAndCaptureOutput(List.of("redis-cli", "-p", "" + port, "ping"))
                .strip()
                .equals("PONG");
    }

    BenchmarkFigures measure(int clientCount, int requestCount) throws IOException {
        return runRedisBenchmark(
                port, List.of(serverProcess.toHandle()), clientCount, requestCount);
    }

    /// Runs SET against any server of the Redis protocol on loopback.
    static BenchmarkFigures runRedisBenchmark(
            int port, List<ProcessHandle> serverProcesses, int clientCount, int requestCount)
            throws IOException {
        double cpuMicrosBefore = BenchmarkFigures.totalCpuMicros(serverProcesses);
        var csvOutput =
                runAndCaptureOutput(
                        List.of(
                                "redis-benchmark",
                                "-p",
                                "" + port,
                                "-t",
                                "set",
                                "-c",
                                "" + clientCount,
                                "-n",
                                "" + requestCount,
                                "--csv"));
        var cpuMicros = BenchmarkFigures.totalCpuMicros(serverProcesses) - cpuMicrosBefore;
        // "test","rps","avg_latency_ms","min_latency_ms","p50_latency_ms","p95…","p99…","max…"
        var lastLine = csvOutput.strip().lines().reduce((_, line) -> line).orElse("");
        var csvFields = Splitter.on(',').splitToList(lastLine.replace("\"", ""));
        if (csvFields.size() < 7) {
            throw new IOException("cannot parse the output of redis-benchmark: " + csvOutput);
        }
        return new BenchmarkFigures(
                Double.parseDouble(csvFields.get(1)),
                Double.parseDouble(csvFields.get(4)),
                Double.parseDouble(csvFields.get(6)),
                cpuMicros / requestCount);
    }

    private static String runAndCaptureOutput(List<String> command) throws IOException {
        var process = new ProcessBuilder(command).redirectError(DISCARD_OUTPUT).start();
        try (var out = process.getInputStream()) {
            return new String(out.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Override
    public void close() {
        serverProcess.destroy();
    }
}
