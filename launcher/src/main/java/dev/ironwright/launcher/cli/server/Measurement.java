package dev.ironwright.launcher.cli.server;

import com.google.common.base.Throwables;

import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.Failure;
import dev.ironwright.launcher.cli.common.Format;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.console.Interruption;
import dev.ironwright.runtime.Benchmark;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.ServerProcesses;
import dev.ironwright.runtime.Workload;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.TimeoutException;

/// Measures server throughput and latency for `run --bench`.
record Measurement(Benchmark.Load load, Workload workload, Format format) {

    private static final int MAX_CLIENTS = 1024;
    private static final int MAX_VALUE_SIZE = 1 << 16;
    private static final int CLIENTS_PER_CONNECTION = 64;
    private static final int KEYS = 1000;
    private static final Duration WARM_UP = Duration.ofSeconds(30);

    static Measurement of(ParsedOptions options) {
        int clients = options.number("--clients", MAX_CLIENTS).orElse(1);
        var time = options.time("--bench").orElseThrow();
        int connections = Math.ceilDiv(clients, CLIENTS_PER_CONNECTION);
        var request = LocalRun.request(options).getBytes(StandardCharsets.UTF_8);
        var workload =
                options.number("--value-size", MAX_VALUE_SIZE)
                        .map(Measurement::putWorkload)
                        .orElseGet(() -> Workload.fixed(request));
        var load = new Benchmark.Load(clients, connections, WARM_UP, time);
        return new Measurement(load, workload, options.format());
    }

    private static Workload putWorkload(int size) {
        var value = "v".repeat(size);
        return random ->
                "%d=%s".formatted(random.nextInt(KEYS), value).getBytes(StandardCharsets.UTF_8);
    }

    ExitCode run(HostCode code, ServerProcesses servers, Console console) throws IOException {
        Interruption.onFirst(Thread.currentThread()::interrupt);
        try {
            var result = Benchmark.run(code, servers.configuration(), workload, load);
            console.print(format == Format.JSON ? result.json() : result.text().stripTrailing());
            return ExitCode.OK;
        } catch (TimeoutException e) {
            throw new IOException("the servers do not respond: " + e.getMessage(), e);
        } catch (IllegalStateException e) {
            var reason = String.valueOf(Throwables.getRootCause(e).getMessage());
            throw Failure.refused(reason, "Specify a valid request with --request.");
        } catch (InterruptedException _) {
            return ExitCode.INTERRUPTED;
        }
    }
}
