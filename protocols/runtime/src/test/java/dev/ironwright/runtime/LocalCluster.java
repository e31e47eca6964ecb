package dev.ironwright.runtime;

import static org.junit.jupiter.api.Assertions.fail;

import dev.ironwright.runtime.ClusterConfiguration.Certificates;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/// Runs a test cluster in this process, on ephemeral ports.
public final class LocalCluster implements AutoCloseable {

    static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final HostCode code;
    private final boolean udp;
    private final Optional<Path> data;
    private final Function<HostName, Optional<Certificates>> certificates;
    private final Map<HostName, InetSocketAddress> addresses = new LinkedHashMap<>();
    private final Map<HostName, RunningServer> running = new LinkedHashMap<>();

    public LocalCluster(HostCode code, int servers) throws IOException {
        this(code, servers, Optional.empty(), _ -> Optional.empty());
    }

    /// Starts servers that exchange small frames over UDP.
    static LocalCluster withUdp(HostCode code, int servers, Path data) throws IOException {
        return new LocalCluster(code, servers, Optional.of(data), _ -> Optional.empty(), true);
    }

    /// @param data the parent of the servers' data directories, which a restart requires
    /// @param certificates returns each server's certificates
    LocalCluster(
            HostCode code,
            int servers,
            Optional<Path> data,
            Function<HostName, Optional<Certificates>> certificates)
            throws IOException {
        this(code, servers, data, certificates, false);
    }

    private LocalCluster(
            HostCode code,
            int servers,
            Optional<Path> data,
            Function<HostName, Optional<Certificates>> certificates,
            boolean udp)
            throws IOException {
        this.code = code;
        this.udp = udp;
        this.data = data;
        this.certificates = certificates;
        for (int index = 0; index < servers; index++) {
            addresses.put(
                    server(index), new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        }
        var transports = new LinkedHashMap<HostName, TcpTransport>();
        for (var server : addresses.keySet()) {
            transports.put(server, TcpTransport.listen(server, configuration(server)));
        }
        transports.forEach((server, transport) -> addresses.put(server, transport.address()));
        for (var server : addresses.keySet()) {
            var transport = transports.get(server);
            running.put(server, start(server, transport));
            // A test may stop a server before it has met the others.
            running.get(server).execute((loop, _) -> loop.formation().join());
        }
    }

    HostName server(int index) {
        return new HostName(code.serverRoles().getFirst(), index);
    }

    /// Returns the configuration for a client without a certificate.
    public ClusterConfiguration configuration() {
        return configuration(Optional.empty());
    }

    private ClusterConfiguration configuration(HostName server) {
        return configuration(certificates.apply(server));
    }

    ClusterConfiguration configuration(Optional<Certificates> certificate) {
        return new ClusterConfiguration(
                code.protocol(),
                "test",
                addresses,
                code.parameters(),
                data,
                certificate,
                false,
                udp,
                Optional.of(0),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Map.of(),
                new ClusterConfiguration.Access(
                        certificate.isPresent(), Set.of(), certificate.isPresent()),
                Optional.empty());
    }

    RunningServer running(int index) {
        return running.get(server(index));
    }

    void stop(int index) throws IOException {
        running.remove(server(index)).close();
    }

    /// Restarts a stopped server on its previous address.
    void start(int index) throws IOException {
        var server = server(index);
        running.put(server, start(server, TcpTransport.listen(server, configuration(server))));
    }

    private RunningServer start(HostName server, TcpTransport transport) throws IOException {
        return RunningServer.start(
                code, server, configuration(server), transport, System.err::println);
    }

    /// Returns an entry of a server's network status, retrying while the server is busy.
    Object networkStatus(int index, String name) {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            try {
                return ((Map<?, ?>) running(index).statusFields().get("network")).get(name);
            } catch (TimeoutException e) {
                if (System.nanoTime() > end) {
                    throw new AssertionError("a server does not answer", e);
                }
            } catch (ExecutionException | InterruptedException e) {
                throw new AssertionError("a server does not answer", e);
            }
        }
    }

    /// Returns the number of connections that a server has closed for this reason.
    long closedCount(int index, String reason) {
        var count = ((Map<?, ?>) networkStatus(index, "closed")).get(reason);
        return count == null ? 0 : (long) count;
    }

    static void await(String description, BooleanSupplier condition) {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > end) {
                fail("this never came: " + description);
            }
            LockSupport.parkNanos(1_000_000);
        }
    }

    @Override
    public void close() throws IOException {
        for (var server : running.values()) {
            server.close();
        }
    }
}
