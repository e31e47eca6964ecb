package dev.ironwright.benchmarks.servers;

import com.google.common.base.Splitter;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/// A Redis server without persistence, and the `redis-benchmark` load generator.
final class Redis implements AutoCloseable {

    private static final int SECONDS_TO_START = 20;

    private final Process server;
    private final int port;

    private Redis(Process server, int port) {
        this.server = server;
        this.port = port;
    }

    static Redis start() throws IOException, InterruptedException {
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
        var redis = new Redis(new ProcessBuilder(command).redirectOutput(DISCARD).start(), port);
        for (int attempt = 0; attempt < SECONDS_TO_START; attempt++) {
            if (redis.responds()) {
                return redis;
            }
            Thread.sleep(Duration.ofSeconds(1));
        }
        redis.close();
        throw new IOException("redis-server does not respond on port " + port);
    }

    private static final ProcessBuilder.Redirect DISCARD = ProcessBuilder.Redirect.DISCARD;

    static int freePort() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private boolean responds() throws IOException {
        return output(List.of("redis-cli", "-p", "" + port, "ping")).strip().equals("PONG");
    }

    Figures measure(int clients, int requests) throws IOException {
        return benchmark(port, List.of(server.toHandle()), clients, requests);
    }

    /// Runs SET against any server of the Redis protocol on loopback.
    static Figures benchmark(int port, List<ProcessHandle> servers, int clients, int requests)
            throws IOException {
        double cpuMicrosBefore = Figures.cpuMicros(servers);
        var lines =
                output(
                        List.of(
                                "redis-benchmark",
                                "-p",
                                "" + port,
                                "-t",
                                "set",
                                "-c",
                                "" + clients,
                                "-n",
                                "" + requests,
                                "--csv"));
        var cpuMicros = Figures.cpuMicros(servers) - cpuMicrosBefore;
        // "test","rps","avg_latency_ms","min_latency_ms","p50_latency_ms","p95…","p99…","max…"
        var lastLine = lines.strip().lines().reduce((_, line) -> line).orElse("");
        var figures = Splitter.on(',').splitToList(lastLine.replace("\"", ""));
        if (figures.size() < 7) {
            throw new IOException("cannot parse the output of redis-benchmark: " + lines);
        }
        return new Figures(
                Double.parseDouble(figures.get(1)),
                Double.parseDouble(figures.get(4)),
                Double.parseDouble(figures.get(6)),
                cpuMicros / requests);
    }

    private static String output(List<String> command) throws IOException {
        var process = new ProcessBuilder(command).redirectError(DISCARD).start();
        try (var out = process.getInputStream()) {
            return new String(out.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Override
    public void close() {
        server.destroy();
    }
}
