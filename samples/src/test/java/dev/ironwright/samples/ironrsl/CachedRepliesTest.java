package dev.ironwright.samples.ironrsl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.SessionTable;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class CachedRepliesTest {

    private static final long FIRST = SessionTable.FIRST_DISCARDABLE;
    private static final String VALUE = "x".repeat(100_000);

    private Application.State state = Application.KEY_VALUE.initialize(10_000);

    private Reply execute(int client, long number, String request) {
        var answered = state.answer(new Request(new HostId("client", client), number, request));
        state = answered.state();
        return answered.reply();
    }

    private long cachedLength() {
        var sessions = (Application.Sessions) ((Application.Once) state).app();
        return sessions.replies().values().stream().mapToLong(each -> each.reply().length()).sum();
    }

    @Test
    void longReadIsRepeatedInsteadOfCached() {
        execute(0, FIRST, "k=" + VALUE);
        assertEquals(VALUE, execute(1, FIRST + 1, "k").reply());
        assertEquals(VALUE, execute(1, FIRST + 1, "k").reply());
        assertTrue(cachedLength() < 100);
        assertEquals(FIRST, execute(1, FIRST, "older").seqno());
    }

    @Test
    void readOfAnEarlierReleaseIsStillCached() {
        execute(0, FIRST, "k=" + VALUE);
        execute(1, SessionTable.FIRST_EVICTABLE, "k");
        assertTrue(cachedLength() > VALUE.length());
    }

    @Tag("integration")
    @Test
    void writeWhoseReplyWasDiscardedIsNotExecutedAgain() {
        var random = Seeds.random(1);
        int rejectedCount = 0;
        execute(0, FIRST, "k=0" + VALUE);
        for (int i = 1; i < 800; i++) {
            assertEquals((i - 1) + VALUE, execute(i, FIRST + i, "k=" + i + VALUE).reply());
            int retried = random.nextInt(1, i + 1);
            var reply = execute(retried, FIRST + retried, "k=" + retried + VALUE);
            if (reply.isDiscarded()) {
                assertTrue(retried < i - 160);
                rejectedCount++;
            } else {
                assertEquals((retried - 1) + VALUE, reply.reply());
            }
            assertTrue(cachedLength() < 32 << 20);
        }
        assertTrue(rejectedCount > 100);
    }
}
