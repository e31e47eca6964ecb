package dev.ironwright.runtime.internal.host;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.runtime.HostName;

import org.junit.jupiter.api.Test;

class RetryFilterTest {

    private static final HostName CLIENT = new HostName("client", 7);
    private static final byte[] REQUEST = {1};

    private boolean isReplyQueued;
    private final RetryFilter filter = new RetryFilter(_ -> isReplyQueued);

    @Test
    void retryIsDeliveredOnlyAfterTheLargeReplyHadTimeToArrive() {
        assertTrue(filter.admits(CLIENT, REQUEST, 0));
        filter.onReply(CLIENT, 1 << 20);
        assertFalse(filter.admits(CLIENT, REQUEST, 5000));
        isReplyQueued = true;
        assertFalse(filter.admits(CLIENT, REQUEST, 7000));
        isReplyQueued = false;
        assertTrue(filter.admits(CLIENT, REQUEST, 9000));
        assertFalse(filter.admits(CLIENT, REQUEST, 9000));
    }

    @Test
    void newRequestsAndRetriesWithSmallRepliesAreDelivered() {
        assertTrue(filter.admits(CLIENT, REQUEST, 0));
        filter.onReply(CLIENT, 100);
        assertTrue(filter.admits(CLIENT, REQUEST, 1));
        filter.onReply(CLIENT, 1 << 20);
        assertTrue(filter.admits(CLIENT, new byte[] {2}, 2));
    }

    @Test
    void followerIgnoresTheFirstCopyOfARequestWhileItsReplyIsQueued() {
        filter.onReply(CLIENT, 1 << 20);
        isReplyQueued = true;
        assertFalse(filter.admits(CLIENT, REQUEST, 0));
        isReplyQueued = false;
        assertTrue(filter.admits(CLIENT, REQUEST, 1));
    }
}
