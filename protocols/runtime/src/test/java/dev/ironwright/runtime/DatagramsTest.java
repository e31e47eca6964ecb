package dev.ironwright.runtime;

import static dev.ironwright.runtime.LocalCluster.TIMEOUT;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Tests the UDP transport between servers.
final class DatagramsTest {

    private static final EchoCode ECHO = new EchoCode(2);
    private static final Consumer<String> REPORTS = System.err::println;

    @TempDir Path folder;

    private static long count(LocalCluster cluster, int server, String name) {
        return (long) ((Map<?, ?>) cluster.networkStatus(server, "datagrams")).get(name);
    }

    private static void awaitUdp(LocalCluster cluster) {
        for (int server = 0; server < 3; server++) {
            int each = server;
            LocalCluster.await("datagrams", () -> count(cluster, each, "servers") == 2);
        }
    }

    @Test
    void smallRequestsAreSentOverUdpAndOneMebibyteRequestsStillSucceed() throws Exception {
        try (var cluster = LocalCluster.withUdp(ECHO, 3, folder);
                var client = Client.connect(ECHO, cluster.configuration())) {
            awaitUdp(cluster);
            long before = count(cluster, 0, "sent");
            for (byte number = 0; number < 20; number++) {
                assertArrayEquals(new byte[] {number}, client.ask(new byte[] {number}, TIMEOUT));
            }
            assertTrue(count(cluster, 0, "sent") >= before + 20);
            var largeRequest = new byte[1 << 20];
            Seeds.random(1).nextBytes(largeRequest);
            assertArrayEquals(largeRequest, client.ask(largeRequest, TIMEOUT));
            cluster.stop(1);
            cluster.start(1);
            assertArrayEquals(new byte[] {1}, client.ask(new byte[] {1}, TIMEOUT));
            awaitUdp(cluster);
        }
    }

    @Test
    void forgedOrTruncatedDatagramsAreDropped() throws Exception {
        try (var cluster = LocalCluster.withUdp(ECHO, 3, folder);
                var client = Client.connect(ECHO, cluster.configuration());
                var socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            awaitUdp(cluster);
            var random = Seeds.random(1);
            for (int length : new int[] {0, 1, 11, 12, 13, 1400, 60_000}) {
                long before = count(cluster, 0, "dropped");
                var bytes = new byte[length];
                random.nextBytes(bytes);
                socket.send(new DatagramPacket(bytes, length, cluster.running(0).address()));
                LocalCluster.await("dropped", () -> count(cluster, 0, "dropped") > before);
            }
            assertArrayEquals(new byte[] {1}, client.ask(new byte[] {1}, TIMEOUT));
        }
    }

    /// Datagrams from the first server to the second pass through a faulty relay.
    @Test
    void requestsSucceedDespiteLostDuplicatedAndReorderedDatagrams() throws Exception {
        var code = new EchoCode(1);
        var loopback = InetAddress.getLoopbackAddress();
        var first = new HostName("replica", 0);
        var second = new HostName("replica", 1);
        var free = new InetSocketAddress(loopback, 0);
        var unbound = configuration(Map.of(first, free, second, free));
        try (var network = new DatagramSocket(0, loopback)) {
            var firstTransport = TcpTransport.listen(first, unbound);
            var secondTransport = TcpTransport.listen(second, unbound);
            var cluster =
                    configuration(
                            Map.of(
                                    first,
                                    firstTransport.address(),
                                    second,
                                    secondTransport.address()));
            var viaRelay =
                    configuration(
                            Map.of(
                                    first,
                                    firstTransport.address(),
                                    second,
                                    (InetSocketAddress) network.getLocalSocketAddress()));
            Thread.ofVirtual().start(() -> relayWithFaults(network, secondTransport.address()));
            try (var _ = RunningServer.start(code, first, viaRelay, firstTransport, REPORTS);
                    var _ = RunningServer.start(code, second, cluster, secondTransport, REPORTS);
                    var client = Client.connect(code, cluster)) {
                for (int number = 0; number < 50; number++) {
                    var request = ByteBuffer.allocate(4).putInt(number).array();
                    assertArrayEquals(request, client.ask(request, TIMEOUT));
                }
            }
        }
    }

    private static void relayWithFaults(DatagramSocket network, InetSocketAddress to) {
        var random = Seeds.random(1);
        var delayed = new ArrayDeque<DatagramPacket>();
        try {
            while (true) {
                var packet = new DatagramPacket(new byte[2000], 2000);
                network.receive(packet);
                packet.setSocketAddress(to);
                int chance = random.nextInt(10);
                if (chance == 1) {
                    delayed.add(packet);
                } else if (chance > 1) {
                    network.send(packet);
                }
                if (chance > 7) {
                    network.send(delayed.isEmpty() ? packet : delayed.remove());
                }
            }
        } catch (IOException _) {
            // The test is over.
        }
    }

    private static ClusterConfiguration configuration(Map<HostName, InetSocketAddress> hosts) {
        return new ClusterConfiguration(
                "echo",
                "test",
                new TreeMap<>(hosts),
                Map.of("others", "1"),
                Optional.empty(),
                Optional.empty(),
                false,
                true,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Map.of(),
                ClusterConfiguration.Access.UNRESTRICTED,
                Optional.empty());
    }

    /// The system picks a UDP port even if a TCP socket has that number, so TCP picks it here.
    private static DatagramSocket occupyOnlyUdpPort() throws IOException {
        try (var probe = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return new DatagramSocket(probe.getLocalSocketAddress());
        }
    }

    @Test
    void listenFailsWhenUdpPortIsInUse() throws IOException {
        var server = new HostName("replica", 0);
        try (var occupiedSocket = occupyOnlyUdpPort()) {
            var address = (InetSocketAddress) occupiedSocket.getLocalSocketAddress();
            var refusal =
                    assertThrows(
                            IOException.class,
                            () ->
                                    TcpTransport.listen(
                                            server, configuration(Map.of(server, address))));
            assertEquals(
                    "cannot receive datagrams on %s:%d: Address already in use"
                            .formatted(address.getHostString(), address.getPort()),
                    refusal.getMessage());
        }
    }
}
