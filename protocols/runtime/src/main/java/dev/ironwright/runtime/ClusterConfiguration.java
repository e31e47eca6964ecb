package dev.ironwright.runtime;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// What all servers and clients of a cluster know: who runs where, with which parameters.
///
/// One file serves them all:
///
/// ```
/// host.replica0 = 127.0.0.1:7400
/// host.replica1 = 127.0.0.1:7401
/// host.replica2 = 127.0.0.1:7402
/// set.batchSize = 32
/// data          = /var/lib/ironwright
/// status        = 7500
/// log           = steps
/// ```
///
/// @param protocol the name of the protocol that the cluster runs
/// @param name tells clusters of one protocol apart
/// @param hosts where each server listens, role by role in the order of the protocol
/// @param parameters all parameters of the protocol, also those that keep their default
/// @param data the folder in which each server has one of its own; absent when all is in memory
/// @param open true when everybody may connect to addresses that others reach
/// @param udp true when short packets between servers go by UDP
/// @param status the port of the first server's status page; each next server has the next port
/// @param log the folder for a [StepLog] of each server, when they write one
/// @param redis the first server's Redis port; each next server has the next port
public record ClusterConfiguration(
        String protocol,
        String name,
        Map<HostName, InetSocketAddress> hosts,
        Map<String, String> parameters,
        Optional<Path> data,
        Optional<Certificates> tls,
        boolean open,
        boolean udp,
        Optional<Integer> status,
        Optional<Path> log,
        Optional<Integer> redis) {

    public ClusterConfiguration {
        hosts = Collections.unmodifiableMap(new LinkedHashMap<>(hosts));
        parameters = Collections.unmodifiableMap(new TreeMap<>(parameters));
    }

    /// Creates a configuration without Redis listeners.
    public ClusterConfiguration(
            String protocol,
            String name,
            Map<HostName, InetSocketAddress> hosts,
            Map<String, String> parameters,
            Optional<Path> data,
            Optional<Certificates> tls,
            boolean open,
            boolean udp,
            Optional<Integer> status,
            Optional<Path> log) {
        this(
                protocol,
                name,
                hosts,
                parameters,
                data,
                tls,
                open,
                udp,
                status,
                log,
                Optional.empty());
    }

    /// Where the certificates of a process are, as PEM files.
    ///
    /// @param certificate its own, followed by those between it and an authority
    /// @param key the private key that belongs to it
    /// @param authorities whose certificates are accepted
    public record Certificates(Path certificate, Path key, Path authorities) {}

    /// The names of all servers, in order.
    public List<HostName> servers() {
        return List.copyOf(hosts.keySet());
    }

    /// Where a server listens.
    ///
    /// @throws IllegalArgumentException when there is no such server
    public InetSocketAddress address(HostName server) {
        var address = hosts.get(server);
        if (address == null) {
            throw new IllegalArgumentException(
                    "there is no such server: %s, only %s".formatted(server, hosts.keySet()));
        }
        return address;
    }

    /// The port of a server's status page.
    ///
    /// @throws java.util.NoSuchElementException when there are none
    public int statusPort(HostName server) {
        int first = status.orElseThrow();
        return first == 0 ? 0 : first + servers().indexOf(server);
    }

    /// Returns the port of a server's Redis listener.
    ///
    /// @throws java.util.NoSuchElementException if none is configured
    public int redisPort(HostName server) {
        return redis.orElseThrow() + servers().indexOf(server);
    }

    /// Reads the configuration of a cluster that runs this protocol.
    ///
    /// @throws BadConfigurationException naming the line that is wrong
    public static ClusterConfiguration read(Path file, HostCode code)
            throws BadConfigurationException {
        return new ClusterReader(ConfigurationFile.read(file), code).read();
    }
}
