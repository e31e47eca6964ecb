package dev.ironwright.samples.ironrsl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.HostId;
import dev.ironwright.samples.ironrsl.RslMessage.Message2a;
import dev.ironwright.samples.ironrsl.RslMessage.Message2b;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Set;

class ByteLimitsTest {

    /// Between the sizes of two and three requests.
    private static final int LIMIT = 2500;

    private static final Parameters PARAMETERS =
            new Parameters(
                    Scheduling.FREE,
                    Application.KEY_VALUE,
                    100,
                    100,
                    0,
                    1,
                    1,
                    1000,
                    false,
                    1000,
                    true,
                    1,
                    10,
                    true,
                    true,
                    LIMIT,
                    LIMIT,
                    LIMIT,
                    true,
                    0,
                    true,
                    true);
    private static final Ballot BALLOT = new Ballot(1, 0);
    private static final RequestBatch BATCH = new RequestBatch(List.of(request(0)));

    private static Request request(int client) {
        return new Request(new HostId("client", client), 1, "x".repeat(1000));
    }

    @Test
    void requestsBeyondTheBatchLimitStayQueued() {
        var proposer = Proposer.initial(0, PARAMETERS).enterNewView();
        for (int client = 0; client < 3; client++) {
            assertTrue(proposer.electionState().hasRoomFor(request(client), PARAMETERS));
            proposer = proposer.processRequest(request(client), PARAMETERS);
        }
        assertFalse(proposer.electionState().hasRoomFor(request(3), PARAMETERS));
        var batch = proposer.nextBatch(PARAMETERS).limitToBytes(LIMIT);
        assertEquals(
                List.of(request(2)),
                proposer.nominateNewValue(batch, 0, PARAMETERS).requestQueue());
        assertEquals(BATCH, batch.limitToBytes(1));
    }

    @Test
    void fullLogAdmitsOnlyGapsUntilItIsTruncated() {
        var acceptor = Acceptor.initial(3);
        for (int opn = 1; opn <= 3; opn++) {
            acceptor = acceptor.castVote(new Message2a(BALLOT, opn, BATCH), 100);
        }
        assertFalse(acceptor.hasRoomFor(BATCH, 4, PARAMETERS));
        assertTrue(acceptor.hasRoomFor(BATCH, 0, PARAMETERS));
        assertTrue(acceptor.truncateLog(2).hasRoomFor(BATCH, 4, PARAMETERS));
    }

    @Test
    void sampledScansStopTheLogSoonAfterItsLimit() {
        var small = new RequestBatch(List.of(new Request(new HostId("client", 0), 1, "x")));
        for (int firstSlot = 0; firstSlot < 50; firstSlot++) {
            var acceptor = Acceptor.initial(3);
            int opn = firstSlot;
            while (opn < 100 && acceptor.hasRoomFor(small, opn, PARAMETERS)) {
                acceptor = acceptor.castVote(new Message2a(BALLOT, opn++, small), 100);
            }
            long size = (opn - firstSlot) * small.bytes();
            assertTrue(
                    size >= LIMIT && size < LIMIT * 9 / 8, size + " bytes from slot " + firstSlot);
        }
    }

    @Test
    void laggingLearnerDropsItsOldestTruncatedVotes() {
        var learner = Learner.initial();
        for (int opn = 0; opn < 7; opn++) {
            learner =
                    learner.process2b(new HostId("replica", 0), new Message2b(BALLOT, opn, BATCH));
        }
        assertEquals(
                Set.of(3L, 4L, 5L, 6L),
                learner.evictSlotsOverByteLimit(6, LIMIT).unexecutedLearnerState().keySet());
        assertEquals(learner, learner.evictSlotsOverByteLimit(0, LIMIT));
    }
}
