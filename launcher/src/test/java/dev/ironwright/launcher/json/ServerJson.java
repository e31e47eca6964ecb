package dev.ironwright.launcher.json;

import com.google.gson.JsonObject;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Describes the output of `cluster` and `run --bench` for their schemas. The runtime, which is
/// copied into every export, builds that output from maps, so it has no records to describe.
final class ServerJson {

    private ServerJson() {}

    /// The output of `cluster MODEL status`.
    ///
    /// @param healthy This is true if every server is serving, all its peers are responsive, and
    ///     no states differ.
    /// @param serving This is true if a replica is serving. Without replication, every server
    ///     must be.
    /// @param lag The keys are the replicas, and each value is the number of applied log entries
    ///     by which that replica trails the most advanced one.
    /// @param states This is the comparison of the replicas' states.
    /// @param servers The keys are the reachable servers, and each value is the object that the
    ///     server's status port has at `/status.json`.
    /// @param unreachable The keys are the other servers, and the values are the errors.
    record Status(
            boolean healthy,
            boolean serving,
            Map<String, Long> lag,
            States states,
            Map<String, JsonObject> servers,
            Map<String, String> unreachable) {}

    /// A comparison of the replicas' states after the same log entry.
    ///
    /// @param index The states were compared after this entry.
    /// @param digests The keys are the replicas, and the values are the digests of their states.
    ///     There are none if no two replicas were seen at the same entry.
    /// @param differing The states of these replicas differ.
    /// @param notCompared These replicas were not seen at that entry.
    record States(
            long index,
            Map<String, String> digests,
            List<String> differing,
            List<String> notCompared) {}

    /// The output of `cluster MODEL request`.
    ///
    /// @param response This is the text of the response.
    record Response(String response) {}

    /// The output of `cluster MODEL bench` and of `run --bench`.
    ///
    /// @param requestsPerSecond This is the throughput.
    /// @param p50Millis This is the median latency in milliseconds.
    /// @param p99Millis This is the 99th percentile of the latency in milliseconds.
    /// @param serverMicrosPerRequest This is the CPU time of all servers for each request, in
    ///     microseconds. It requires that every server has a status page on this machine.
    /// @param serverMegabytes This is the resident memory of all servers at the end. It requires
    ///     that every server has a status page on this machine.
    record Benchmark(
            long requestsPerSecond,
            double p50Millis,
            double p99Millis,
            Optional<Double> serverMicrosPerRequest,
            Optional<Long> serverMegabytes) {}

    /// The output of `cluster MODEL backup`.
    ///
    /// @param file The backup was written to this file.
    /// @param bytes This is the size of the file.
    /// @param rebuilt These servers were unreachable, so their states come from the others.
    record Backup(String file, long bytes, List<String> rebuilt) {}

    /// The output of `cluster MODEL restore` and of `cluster MODEL replace`.
    ///
    /// @param directories These data directories were created.
    /// @param source If `replace` copied the state of one server, this is that server.
    record Directories(List<String> directories, Optional<String> source) {}

    /// The output of `cluster MODEL create`.
    ///
    /// @param missing The cluster was created without these servers, which join it later.
    record Creation(List<String> missing) {}

    /// The output of `cluster MODEL add` and of `cluster MODEL remove`.
    ///
    /// @param members These servers are now the voting members.
    record Members(List<String> members) {}
}
