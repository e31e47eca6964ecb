package dev.ironwright.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import dev.ironwright.runtime.internal.net.Greeting;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

@Timeout(60)
final class ServerConnectionsRetirementTest {
    private static final HostName SERVER = new HostName("replica", 0);
    private static final int HEARTBEAT_ID = -1;

    private static final class NeverConnected implements ServerConnections.Listener {
        @Override
        public void connected(HostName server) {
            fail("retired connections have connected");
        }

        @Override
        public void disconnected(HostName server) {}

        @Override
        public boolean received(HostName server, HostName sessionName, byte[] message) {
            return false;
        }
    }

    /// The server has accepted the client by then, and would take any frame for a request.
    @Test
    void clientThatRetiresDuringTheHandshakeSendsNothingMore() throws IOException {
        try (var listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var configuration = configuration((InetSocketAddress) listener.getLocalSocketAddress());
            try (var client = ServerConnections.of(configuration, 1)) {
                client.start(new NeverConnected());
                try (var socket = listener.accept()) {
                    var in = new DataInputStream(socket.getInputStream());
                    in.skipNBytes(in.readInt() + Integer.BYTES);
                    CompletableFuture.runAsync(client::retire, client).join();

                    var hello =
                            new Greeting(Greeting.ClusterIdentity.of(configuration), SERVER, 1, 1)
                                    .encode();
                    var frame = ByteBuffer.allocate(2 * Integer.BYTES + hello.length);
                    socket.getOutputStream()
                            .write(frame.putInt(hello.length).putInt(0).put(hello).array());

                    var rest = ByteBuffer.wrap(in.readAllBytes());
                    while (rest.hasRemaining()) {
                        assertEquals(0, rest.getInt());
                        assertEquals(HEARTBEAT_ID, rest.getInt());
                    }
                }
            }
        }
    }

    private static ClusterConfiguration configuration(InetSocketAddress address) {
        return new ClusterConfiguration(
                "echo",
                "test",
                Map.of(SERVER, address),
                Map.of(),
                Optional.empty(),
                Optional.empty(),
                false,
                false,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Map.of(),
                ClusterConfiguration.Access.UNRESTRICTED,
                Optional.empty());
    }
}
