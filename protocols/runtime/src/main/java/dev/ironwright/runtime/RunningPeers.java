package dev.ironwright.runtime;

import dev.ironwright.runtime.internal.host.PeerMachines;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// Queries the other servers of a cluster before this one has recovered its data.
record RunningPeers(ClusterConfiguration configuration, HostName self) implements PeerMachines {

    /// A peer that is starting too accepts the connection, but does not respond.
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    @Override
    public List<HostName> peersWithMachine(String digest) throws IOException {
        var peers = configuration.servers().stream().filter(it -> !it.equals(self)).toList();
        try (var client = AdminClient.connect(configuration, peers, TIMEOUT)) {
            return client.statusByServer.entrySet().stream()
                    .filter(it ->
                            ReconfigurationStatus.in(it.getValue())
                                    .map(ReconfigurationStatus::machine)
                                    .filter(machine -> machine.digest().equals(digest))
                                    .isPresent())
                    .map(Map.Entry::getKey)
                    .toList();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the start was interrupted", e);
        }
    }
}
