package dev.ironwright.runtime;

import static dev.ironwright.runtime.LocalCluster.TIMEOUT;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/// Tests that a client that never reads responses is disconnected without affecting others.
final class SlowClientTest {

    private static final EchoCode ECHO = new EchoCode(0);
    private static final int REQUEST = 1 << 20;

    @Test
    void clientThatNeverReadsIsDisconnectedWithoutAffectingOthers() throws Exception {
        try (var cluster = new LocalCluster(ECHO, 2);
                var otherClient = Client.connect(ECHO, cluster.configuration())) {
            var address = cluster.running(0).address();
            try (var socket = new Socket(address.getAddress(), address.getPort())) {
                var out = new DataOutputStream(socket.getOutputStream());
                send(out, 0, greeting());
                assertArrayEquals(new byte[] {1}, otherClient.ask(new byte[] {1}, TIMEOUT));
                sendUntilClosed(out);
            }
            LocalCluster.await("a reason", () -> cluster.closedCount(0, "tooSlow") == 1);
            assertArrayEquals(new byte[] {2}, otherClient.ask(new byte[] {2}, TIMEOUT));
            assertEquals("connected", cluster.networkStatus(0, "replica1"));
        }
    }

    private static byte[] greeting() {
        return """
        ironwright 1
        cluster=test
        protocol=echo
        servers=[replica0, replica1]
        set.others=0
        role=client
        index=5
        names=1
        process=1
        """
                .getBytes(StandardCharsets.UTF_8);
    }

    private static void send(DataOutputStream out, int client, byte[] frame) throws IOException {
        out.writeInt(frame.length);
        out.writeInt(client);
        out.write(frame);
    }

    private static void sendUntilClosed(DataOutputStream out) {
        var request = new byte[REQUEST];
        try {
            for (int i = 0; i < 1000; i++) {
                send(out, 5, request);
            }
        } catch (IOException e) {
            return;
        }
        throw new AssertionError("a server keeps a gigabyte for a client that does not read");
    }
}
