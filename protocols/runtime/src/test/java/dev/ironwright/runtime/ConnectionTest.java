package dev.ironwright.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.runtime.internal.net.CloseReason;
import dev.ironwright.runtime.internal.net.Connection;
import dev.ironwright.runtime.internal.net.Greeting;

import io.netty.channel.embedded.EmbeddedChannel;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.Map;

/// Tests that a client turns a server's redundant replies off and on.
final class ConnectionTest {

    private static final int REPLIES = 1000;
    private static final byte[] MESSAGE = {1};

    private final Side client = new Side();
    private final Side server = new Side();

    /// One end of a connection, without a network.
    private static final class Side implements Connection.EventHandler {

        private final EmbeddedChannel channel = new EmbeddedChannel();
        private final Connection connection = new Connection(channel, this, 1 << 20);
        private int received;

        Side() {
            channel.pipeline().addLast(connection);
        }

        void send(byte[] frame, Side to) {
            connection.send(0, frame);
            connection.flush();
            deliverTo(to);
        }

        void deliverTo(Side to) {
            for (var sent = channel.readOutbound(); sent != null; sent = channel.readOutbound()) {
                to.channel.writeInbound(sent);
            }
        }

        @Override
        public int onGreeting(Connection peerConnection, Greeting hello) {
            return 100;
        }

        @Override
        public void onFrame(Connection from, int number, byte[] frame) {
            received++;
        }

        @Override
        public void onClosed(Connection peerConnection, CloseReason reason, String detail) {}
    }

    @BeforeEach
    void greet() {
        var cluster = new Greeting.ClusterIdentity("test", "echo", "[]", Map.of());
        var hello = new Greeting(cluster, new HostName("client", 0), 1, 1).encode();
        client.send(hello, server);
        server.send(hello, client);
    }

    private void recordReplies(int times, boolean useful) {
        for (int i = 0; i < times; i++) {
            client.connection.recordReply(useful);
        }
        client.deliverTo(server);
    }

    @Test
    void connectionDisablesRepliesAfterManyRedundantOnes() {
        assertFalse(server.connection.repliesDisabled());
        recordReplies(REPLIES, false);
        assertTrue(server.connection.repliesDisabled());
        assertEquals(0, server.received);
    }

    @Test
    void connectionReenablesRepliesAfterOneUsefulReply() {
        recordReplies(REPLIES, false);
        recordReplies(1, true);
        assertFalse(server.connection.repliesDisabled());
    }

    @Test
    void connectionReenablesRepliesWhenANewRequestIsSent() {
        recordReplies(REPLIES, false);
        client.send(MESSAGE, server);
        assertEquals(1, server.received);
        assertFalse(server.connection.repliesDisabled());
        recordReplies(REPLIES, false);
        assertTrue(server.connection.repliesDisabled());
    }

    @Test
    void connectionKeepsRepliesEnabledWhenOnlySomeAreRedundant() {
        for (int i = 0; i < REPLIES; i++) {
            recordReplies(1, i % 2 == 0);
        }
        assertFalse(server.connection.repliesDisabled());
    }
}
