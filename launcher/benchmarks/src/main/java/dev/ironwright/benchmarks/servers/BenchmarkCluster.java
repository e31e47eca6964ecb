package dev.ironwright.benchmarks.servers;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;

import dev.ironwright.runtime.BadConfigurationException;
import dev.ironwright.runtime.Benchmark;
import dev.ironwright.runtime.Client;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.ServerProcesses;
import dev.ironwright.runtime.Workload;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeoutException;

/// Three running server processes, and the workload with which they are benchmarked.
record BenchmarkCluster(
        HostCode hostCode, ServerProcesses servers, Path dataFolder, Workload workload)
        implements AutoCloseable {

    private static final int SERVER_COUNT = 3;
    private static final int CLIENTS_PER_CONNECTION = 64;
    private static final Duration START_TIMEOUT = Duration.ofMinutes(1);

    /// A server implementation that the benchmark can launch.
    ///
    /// @param command the command line, to which `--host NAME --config FILE` is appended
    record ServerProgram(HostCode hostCode, List<String> command) {

        /// Starts three servers, and waits until they respond to a request.
        BenchmarkCluster startCluster(
                Map<String, String> parameters, boolean storesOnDisk, Workload workload)
                throws IOException,
                        BadConfigurationException,
                        InterruptedException,
                        TimeoutException {
            var dataFolder = Files.createTempDirectory("ironwright-bench-");
            var serverCountsByRole = Map.of(hostCode.serverRoles().getFirst(), SERVER_COUNT);
            var serverSettings =
                    new ServerProcesses.Setting(serverCountsByRole, parameters, storesOnDisk);
            var servers =
                    parameters.containsValue("key_value")
                            ? ServerProcesses.startWithRedis(
                                    hostCode, command, dataFolder, serverSettings)
                            : ServerProcesses.start(hostCode, command, dataFolder, serverSettings);
            var cluster = new BenchmarkCluster(hostCode, servers, dataFolder, workload);
            try (var client = Client.connect(hostCode, servers.configuration(), 1)) {
                var _ = client.ask(workload.next(new SplittableRandom(1)), START_TIMEOUT);
            } catch (IOException | InterruptedException | TimeoutException e) {
                cluster.close();
                throw e;
            }
            return cluster;
        }
    }

    /// Returns the same servers with another workload.
    BenchmarkCluster withWorkload(Workload newWorkload) {
        return new BenchmarkCluster(hostCode, servers, dataFolder, newWorkload);
    }

    BenchmarkFigures measure(int clientCount, Duration warmUpTime, Duration measurementTime)
            throws IOException, InterruptedException, TimeoutException {
        return measure(
                clientCount,
                Math.ceilDiv(clientCount, CLIENTS_PER_CONNECTION),
                warmUpTime,
                measurementTime);
    }

    /// @param connectionCount how many connections to each server the clients share
    BenchmarkFigures measure(
            int clientCount, int connectionCount, Duration warmUpTime, Duration measurementTime)
            throws IOException, InterruptedException, TimeoutException {
        var load = new Benchmark.Load(clientCount, connectionCount, warmUpTime, measurementTime);
        return BenchmarkFigures.of(
                Benchmark.run(hostCode, servers.configuration(), workload, load));
    }

    /// Returns one field of a server's state from its status page, or an empty string if the
    /// server does not respond.
    String stateField(HostName server, String fieldName) {
        return servers.status(server)
                .map(status -> status.getAsJsonObject("state").get(fieldName).getAsString())
                .orElse("");
    }

    /// Stops the servers and deletes their files.
    @Override
    public void close() {
        servers.close();
        try {
            MoreFiles.deleteRecursively(dataFolder, RecursiveDeleteOption.ALLOW_INSECURE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
