package dev.ironwright.runtime.internal.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.NumberedSession;
import dev.ironwright.runtime.RequestFailedException;
import dev.ironwright.runtime.internal.session.RequestTracker.PendingRequest;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

class RequestFailureTest {

    private static final HostName SERVER = new HostName("node", 0);

    /// Requests and replies are only their number.
    private static final class Numbers implements NumberedSession.Wording {
        @Override
        public byte[] request(long number, byte[] payload) {
            return new byte[] {(byte) number};
        }

        @Override
        public Optional<NumberedSession.Answer> answer(byte[] message) {
            return Optional.of(new NumberedSession.Answer(message[0], message));
        }
    }

    private final RequestTracker tracker =
            new RequestTracker(new NumberedSession(List.of(SERVER), new Numbers()), _ -> true);

    private void startRequest() {
        assertTrue(
                tracker.startRequest(
                        new PendingRequest(new byte[0], new CompletableFuture<>()), 0));
    }

    private RequestFailedException fail(int number) {
        var failure = RequestFailure.encode(new byte[] {(byte) number}, "no");
        return assertThrows(
                RequestFailedException.class, () -> tracker.receive(SERVER, failure, 0));
    }

    @Test
    void lateFailureOfAnAnsweredRequestIsIgnored() {
        var lateFailure = RequestFailure.encode(new byte[] {1}, "repeated");
        startRequest();
        tracker.receive(SERVER, new byte[] {1}, 0).run();
        assertNull(tracker.receive(SERVER, lateFailure, 0));
        startRequest();
        assertNull(tracker.receive(SERVER, lateFailure, 0));
        assertEquals("the request failed at node0: no", fail(2).getMessage());
    }

    @Test
    void failureReportsWhetherAnotherCopyWasSent() {
        startRequest();
        assertFalse(fail(1).wasResent());
        tracker.retransmitIfOverdue(Long.MAX_VALUE / 2);
        assertTrue(fail(1).wasResent());
    }
}
