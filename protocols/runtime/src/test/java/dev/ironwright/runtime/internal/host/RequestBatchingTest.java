package dev.ironwright.runtime.internal.host;

import static dev.ironwright.runtime.internal.host.RequestBatching.FULL_BATCH;
import static dev.ironwright.runtime.internal.host.RequestBatching.MAX_DELAY_MILLIS;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

final class RequestBatchingTest {

    private final RequestBatching batching = new RequestBatching();

    @Test
    void requestsWaitForTheRoundInFlightUnlessTheyFillABatch() {
        batching.turnEnded(false, true, 1);
        batching.turnEnded(true, false, 1);
        assertEquals(MAX_DELAY_MILLIS, batching.delay(1, 1));
        assertEquals(0, batching.delay(FULL_BATCH, 1));
        batching.turnEnded(false, true, 1);
        assertEquals(0, batching.delay(1, 1));
    }

    @Test
    void hostThatStopsReplyingDelaysOnlyOneBatch() {
        batching.turnEnded(false, true, 0);
        batching.turnEnded(true, false, 0);
        assertEquals(0, batching.delay(1, MAX_DELAY_MILLIS));
        batching.turnEnded(true, false, MAX_DELAY_MILLIS);
        assertEquals(0, batching.delay(1, MAX_DELAY_MILLIS));
    }
}
