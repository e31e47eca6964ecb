package dev.ironwright.runtime;

import static dev.ironwright.runtime.LocalCluster.TIMEOUT;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/// Tests that malformed input closes its own connection without affecting others.
final class HostileBytesTest {

    private static final EchoCode ECHO = new EchoCode();

    private static Socket connect(LocalCluster cluster) throws IOException {
        var address = cluster.running(0).address();
        return new Socket(address.getAddress(), address.getPort());
    }

    private interface Payload {
        void send(DataOutputStream out) throws IOException;
    }

    private static void assertClosedFor(String reason, Payload payload) throws Exception {
        try (var cluster = new LocalCluster(ECHO, 2);
                var client = Client.connect(ECHO, cluster.configuration())) {
            assertArrayEquals(new byte[] {1}, client.ask(new byte[] {1}, TIMEOUT));
            long before = cluster.closedCount(0, reason);
            try (var socket = connect(cluster)) {
                // Write everything at once, because the server may close after the first
                // bytes.
                var bytes = new ByteArrayOutputStream();
                payload.send(new DataOutputStream(bytes));
                socket.getOutputStream().write(bytes.toByteArray());
                LocalCluster.await(
                        "closed for " + reason, () -> cluster.closedCount(0, reason) == before + 1);
            }
            assertEquals("connected", cluster.networkStatus(0, "replica1"));
            assertArrayEquals(new byte[] {2}, client.ask(new byte[] {2}, TIMEOUT));
        }
    }

    @Test
    void oversizedFrameLengthClosesConnection() throws Exception {
        assertClosedFor("badFrame", out -> out.writeLong(Long.MAX_VALUE));
    }

    @Test
    void httpRequestClosesConnection() throws Exception {
        assertClosedFor(
                "badFrame", out -> out.writeBytes("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n"));
    }

    @Test
    void invalidGreetingClosesConnection() throws Exception {
        assertClosedFor(
                "noHello",
                out -> {
                    out.writeInt(4);
                    out.writeInt(0);
                    out.writeInt(0x7fffffff);
                });
    }

    @Test
    void incompleteGreetingClosesConnection() throws Exception {
        assertClosedFor(
                "noHello",
                out -> {
                    var text = "ironwright 1\ncluster=test\nprotocol=echo\n";
                    out.writeInt(text.length());
                    out.writeInt(0);
                    out.write(text.getBytes(StandardCharsets.UTF_8));
                });
    }

    @Tag("integration")
    @Test
    void serverKeepsServingAfterConnectionsSendRandomBytes() throws Exception {
        try (var cluster = new LocalCluster(ECHO, 2);
                var client = Client.connect(ECHO, cluster.configuration())) {
            var random = Seeds.random(1);
            for (int i = 0; i < 200; i++) {
                var bytes = new byte[random.nextInt(100)];
                random.nextBytes(bytes);
                try (var socket = connect(cluster)) {
                    socket.getOutputStream().write(bytes);
                }
            }
            LocalCluster.await(
                    "all are closed",
                    () ->
                            cluster.closedCount(0, "badFrame")
                                            + cluster.closedCount(0, "noHello")
                                            + cluster.closedCount(0, "byPeer")
                                            + cluster.closedCount(0, "broken")
                                    >= 200);
            assertArrayEquals(new byte[] {2}, client.ask(new byte[] {2}, TIMEOUT));
        }
    }
}
