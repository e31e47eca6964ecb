package dev.ironwright.runtime.internal.host;

import static dev.ironwright.runtime.internal.host.RequestBatching.FULL_BATCH_PACKETS;
import static dev.ironwright.runtime.internal.host.RequestBatching.MAX_DELAY_MILLIS;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

final class RequestBatchingTest {

    private final RequestBatching batching = new RequestBatching();

    @Test
    void newRequestsWaitForThePreviousBatchUnlessTheyFillAWholeBatch() {
        batching.onTurnEnded(false, true, 1);
        batching.onTurnEnded(true, false, 1);
        assertEquals(MAX_DELAY_MILLIS, batching.remainingDelayMillis(1, 1));
        assertEquals(0, batching.remainingDelayMillis(FULL_BATCH_PACKETS, 1));
        batching.onTurnEnded(false, true, 1);
        assertEquals(0, batching.remainingDelayMillis(1, 1));
    }

    @Test
    void hostThatStopsReplyingDelaysOnlyOneBatch() {
        batching.onTurnEnded(false, true, 0);
        batching.onTurnEnded(true, false, 0);
        assertEquals(0, batching.remainingDelayMillis(1, MAX_DELAY_MILLIS));
        batching.onTurnEnded(true, false, MAX_DELAY_MILLIS);
        assertEquals(0, batching.remainingDelayMillis(1, MAX_DELAY_MILLIS));
    }
}
