package dev.ironwright.runtime;

import dev.ironwright.runtime.internal.config.ClusterConfigReader;
import dev.ironwright.runtime.internal.config.ConfigurationFile;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// A cluster's addresses, parameters and storage settings. Servers and clients read the same
/// file:
///
/// ```
/// host.replica0 = 127.0.0.1:7400
/// host.replica1 = 127.0.0.1:7401
/// host.replica2 = 127.0.0.1:7402
/// set.batchSize = 32
/// data = /var/lib/ironwright
/// status = 7500
/// log = steps
/// ```
///
/// @param protocol the protocol's name
/// @param name distinguishes clusters that run the same protocol
/// @param hosts the address of each server, grouped by role in the protocol's order
/// @param parameters all protocol parameters, including defaults
/// @param data the parent of the servers' data directories; empty to keep state in memory only,
///     which a file specifies with `data = none`
/// @param open whether non-loopback addresses are allowed without TLS
/// @param udp whether servers exchange small frames over UDP
/// @param status the first server's status port; the others use consecutive ports
/// @param log the directory for each server's [StepLog]; empty to disable step logging
/// @param redis the first server's Redis port; the others use consecutive ports
/// @param healthAddress a further address on which the status port serves health and metrics
/// @param timers the durations that replace the defaults of [HostCode#timers], by action
/// @param access the restrictions on clients and the status page
/// @param predecessor the configuration of the cluster whose service moves to this one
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
        Optional<Integer> redis,
        Optional<InetAddress> healthAddress,
        Map<String, Duration> timers,
        Access access,
        Optional<Path> predecessor) {

    public ClusterConfiguration {
        hosts = Collections.unmodifiableMap(new LinkedHashMap<>(hosts));
        parameters = Collections.unmodifiableMap(new TreeMap<>(parameters));
        timers = Map.copyOf(timers);
        if (access.reservesMembership() && tls.isEmpty()) {
            throw new IllegalArgumentException(
                    "administrators are identified by their certificates; configure TLS");
        }
    }

    /// The PEM files that a process uses for mutual TLS.
    ///
    /// @param certificate its certificate, followed by any intermediate certificates
    /// @param key its private key
    /// @param authorities the trusted CA certificates
    public record Certificates(Path certificate, Path key, Path authorities) {}

    /// The restrictions on clients and the status page.
    ///
    /// @param reservesMembership whether only administrators may change the members; requires TLS
    /// @param administrators the certificate names of administrators, in addition to the servers'
    /// @param hidesValues whether the status omits the host's state
    public record Access(
            boolean reservesMembership, Set<String> administrators, boolean hidesValues) {

        /// Any client may change the members, and the status includes the state.
        public static final Access UNRESTRICTED = new Access(false, Set.of(), false);

        public Access {
            administrators = Set.copyOf(administrators);
        }
    }

    /// Returns the configuration with which this process connects to another cluster of its service.
    ClusterConfiguration at(String otherName, Map<HostName, InetSocketAddress> otherHosts) {
        return new ClusterConfiguration(
                protocol,
                otherName,
                otherHosts,
                parameters,
                data,
                tls,
                open,
                udp,
                status,
                log,
                redis,
                healthAddress,
                timers,
                access,
                predecessor);
    }

    /// The names of all servers, in order.
    public List<HostName> servers() {
        return List.copyOf(hosts.keySet());
    }

    /// Returns a server's address.
    ///
    /// @throws IllegalArgumentException if the server is not in this configuration
    public InetSocketAddress address(HostName server) {
        var address = hosts.get(server);
        if (address == null) {
            throw new IllegalArgumentException(
                    "unknown server %s; use one of %s".formatted(server, hosts.keySet()));
        }
        return address;
    }

    /// Returns the port of a server's status page.
    ///
    /// @throws java.util.NoSuchElementException if none is configured
    public int statusPort(HostName server) {
        int firstPort = status.orElseThrow();
        return firstPort == 0 ? 0 : firstPort + servers().indexOf(server);
    }

    /// Returns the port of a server's Redis listener.
    ///
    /// @throws java.util.NoSuchElementException if none is configured
    public int redisPort(HostName server) {
        return redis.orElseThrow() + servers().indexOf(server);
    }

    /// Reads a configuration file and validates it against the protocol.
    ///
    /// @throws BadConfigurationException if the file is unreadable or invalid
    public static ClusterConfiguration read(Path file, HostCode hostCode)
            throws BadConfigurationException {
        return new ClusterConfigReader(ConfigurationFile.read(file), hostCode).read();
    }
}
