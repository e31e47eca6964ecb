package dev.ironwright.runtime.internal.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.embedded.EmbeddedChannel;

import org.junit.jupiter.api.Test;

class ReplyBacklogTest implements Connection.EventHandler {

    private static final byte[] LARGE = new byte[100_000];

    private final ReplyBacklog backlog = new ReplyBacklog(150_000, 250_000);
    private final Connection first = new Connection(new EmbeddedChannel(), this, 1 << 20);
    private final Connection second = new Connection(new EmbeddedChannel(), this, 1 << 20);

    @Test
    void fullQueuePausesRequestsUntilItIsRead() {
        assertTrue(backlog.send(first, 1, LARGE) && backlog.send(first, 1, LARGE.clone()));
        assertEquals(LARGE.length, first.sendQueue().waitingBytes());
        assertTrue(backlog.send(first, 2, LARGE));
        assertFalse(backlog.admitsRequest(first));
        assertTrue(backlog.admitsRequest(second));
        first.flush();
        assertTrue(backlog.admitsRequest(first) && first.channel().isOpen());
    }

    @Test
    void totalLimitSparesSmallRepliesToOtherClients() {
        for (int session = 0; session < 3; session++) {
            assertTrue(backlog.send(first, session, LARGE));
        }
        assertFalse(backlog.send(second, 9, LARGE));
        assertTrue(backlog.send(second, 9, new byte[10]));
        first.close(CloseReason.HERE, "");
        assertTrue(backlog.send(second, 9, LARGE));
    }

    @Override
    public int onGreeting(Connection connection, Greeting greeting) {
        return 0;
    }

    @Override
    public void onFrame(Connection connection, int clientId, byte[] frame) {}

    @Override
    public void onClosed(Connection connection, CloseReason reason, String detail) {}
}
