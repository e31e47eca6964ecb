package dev.ironwright.launcher.cli.server;

import com.google.common.base.Throwables;

import dev.ironwright.launcher.cli.common.CommandFailure;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.OutputFormat;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.console.InterruptHandler;
import dev.ironwright.runtime.Benchmark;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.ServerProcesses;
import dev.ironwright.runtime.Workload;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.TimeoutException;

/// Measures server throughput and latency for `run --bench`.
record ServerBenchmark(Benchmark.Load benchmarkLoad, Workload workload, OutputFormat format) {

    static final int MAX_CLIENTS = 1024;
    static final int MAX_VALUE_LENGTH = 1 << 16;
    private static final int CLIENTS_PER_CONNECTION = 64;
    private static final int KEY_COUNT = 1000;
    private static final Duration WARM_UP_TIME = Duration.ofSeconds(30);

    static ServerBenchmark of(ParsedOptions options) {
        int clientCount = options.positiveInt("--clients", MAX_CLIENTS).orElse(1);
        var measurementTime = options.durationValue("--bench").orElseThrow();
        int connectionCount = Math.ceilDiv(clientCount, CLIENTS_PER_CONNECTION);
        var request = LocalClusterRun.clientRequest(options).getBytes(StandardCharsets.UTF_8);
        var workload =
                options.positiveInt("--value-size", MAX_VALUE_LENGTH)
                        .map(ServerBenchmark::putWorkload)
                        .orElseGet(() -> Workload.fixed(request));
        var benchmarkLoad =
                new Benchmark.Load(clientCount, connectionCount, WARM_UP_TIME, measurementTime);
        return new ServerBenchmark(benchmarkLoad, workload, options.outputFormat());
    }

    private static Workload putWorkload(int valueLength) {
        var value = "v".repeat(valueLength);
        return random ->
                "%s=%s"
                        .formatted(random.nextInt(KEY_COUNT), value)
                        .getBytes(StandardCharsets.UTF_8);
    }

    ExitCode run(HostCode hostCode, ServerProcesses servers, Console console) throws IOException {
        InterruptHandler.onFirstInterrupt(Thread.currentThread()::interrupt);
        try {
            var result = Benchmark.run(hostCode, servers.configuration(), workload, benchmarkLoad);
            console.print(
                    format == OutputFormat.JSON ? result.json() : result.text().stripTrailing());
            return ExitCode.OK;
        } catch (TimeoutException e) {
            throw new IOException("the servers do not respond: " + e.getMessage(), e);
        } catch (IllegalStateException e) {
            var reason = String.valueOf(Throwables.getRootCause(e).getMessage());
            throw CommandFailure.usageError(reason, "Specify a valid request with --request.");
        } catch (InterruptedException _) {
            return ExitCode.INTERRUPTED;
        }
    }
}
