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
record Cluster(HostCode code, ServerProcesses servers, Path folder, Workload workload)
        implements AutoCloseable {

    private static final int SERVERS = 3;
    private static final int CLIENTS_PER_CONNECTION = 64;
    private static final Duration START_TIMEOUT = Duration.ofMinutes(1);

    /// A server implementation that the benchmark can launch.
    ///
    /// @param command the command line, to which `--host NAME --config FILE` is appended
    record Program(HostCode code, List<String> command) {

        /// Starts three servers, and waits until they respond to a request.
        Cluster start(Map<String, String> parameters, boolean onDisk, Workload workload)
                throws IOException,
                        BadConfigurationException,
                        InterruptedException,
                        TimeoutException {
            var folder = Files.createTempDirectory("ironwright-bench-");
            var roles = Map.of(code.serverRoles().getFirst(), SERVERS);
            var setting = new ServerProcesses.Setting(roles, parameters, onDisk);
            var servers =
                    parameters.containsValue("key_value")
                            ? ServerProcesses.startWithRedis(code, command, folder, setting)
                            : ServerProcesses.start(code, command, folder, setting);
            var cluster = new Cluster(code, servers, folder, workload);
            try (var client = Client.connect(code, servers.configuration(), 1)) {
                var _ = client.ask(workload.next(new SplittableRandom(1)), START_TIMEOUT);
            } catch (IOException | InterruptedException | TimeoutException e) {
                cluster.close();
                throw e;
            }
            return cluster;
        }
    }

    /// Returns the same servers with another workload.
    Cluster withWorkload(Workload newWorkload) {
        return new Cluster(code, servers, folder, newWorkload);
    }

    Figures measure(int clients, Duration warmUp, Duration time)
            throws IOException, InterruptedException, TimeoutException {
        return measure(clients, Math.ceilDiv(clients, CLIENTS_PER_CONNECTION), warmUp, time);
    }

    /// @param connections how many connections to each server the clients share
    Figures measure(int clients, int connections, Duration warmUp, Duration time)
            throws IOException, InterruptedException, TimeoutException {
        var load = new Benchmark.Load(clients, connections, warmUp, time);
        return Figures.of(Benchmark.run(code, servers.configuration(), workload, load));
    }

    /// Returns one field of a server's state from its status page, or an empty string if the
    /// server does not respond.
    String state(HostName server, String field) {
        return servers.status(server)
                .map(status -> status.getAsJsonObject("state").get(field).getAsString())
                .orElse("");
    }

    /// Stops the servers and deletes their files.
    @Override
    public void close() {
        servers.close();
        try {
            MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
