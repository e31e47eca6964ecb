package dev.ironwright.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/// Tests which server a client session selects, both when all servers reply and when only one
/// does.
class NumberedSessionTest {

    private static final HostName A = new HostName("replica", 0);
    private static final HostName B = new HostName("replica", 1);
    private static final HostName C = new HostName("replica", 2);

    private final NumberedSession session =
            new NumberedSession(List.of(A, B, C), new NumberCodec());

    /// A codec whose messages consist of the request number only.
    private static final class NumberCodec implements NumberedSession.Wording {

        @Override
        public byte[] request(long number, byte[] content) {
            return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
        }

        @Override
        public Optional<NumberedSession.Answer> answer(byte[] message) {
            var number = ByteBuffer.wrap(message).getLong();
            return Optional.of(new NumberedSession.Answer(number, new byte[0]));
        }
    }

    private List<HostName> sendRequest() {
        return destinations(session.ask(new byte[0]));
    }

    private static List<HostName> destinations(List<Host.Sent> sent) {
        return sent.stream().map(Host.Sent::to).toList();
    }

    private boolean receiveReply(HostName source, long number) {
        return session.hear(source, new NumberCodec().request(number, new byte[0]))
                .answer()
                .isPresent();
    }

    @Test
    void retryGoesToAllServersAndOnlyFirstReplyCounts() {
        assertEquals(List.of(A), sendRequest());
        assertThrows(IllegalStateException.class, this::sendRequest);
        assertEquals(List.of(A, B, C), destinations(session.askAgain()));
        assertTrue(receiveReply(B, 1));
        assertTrue(!receiveReply(C, 1));
        assertEquals(List.of(), session.askAgain());
    }

    /// The new leader is C, but B is always the first to answer.
    @Test
    void clientFindsTheNewLeaderEvenIfAFollowerRepliesFirst() {
        int timeouts = 0;
        for (long number = 1; number <= 20; number++) {
            if (!sendRequest().equals(List.of(C))) {
                timeouts++;
                session.askAgain();
            }
            assertTrue(receiveReply(B, number));
            receiveReply(C, number);
        }
        assertTrue(timeouts <= 2, "asked in vain: " + timeouts);
        assertEquals(Optional.of(C), session.leader());
    }

    @Test
    void clientKeepsSendingToTheOnlyServerThatReplies() {
        assertEquals(List.of(A), sendRequest());
        session.askAgain();
        assertTrue(receiveReply(A, 1));
        assertEquals(List.of(A), sendRequest());
    }

    @Test
    void ignoresReplyToEarlierClientWithSameName() {
        session.startAfter(1L << 50);
        assertEquals(List.of(A), sendRequest());
        assertTrue(!receiveReply(A, 1));
        assertTrue(receiveReply(A, (1L << 50) + 1));
    }

    @Test
    void requestNumbersStartAtOneIfTheProtocolLimitsThemToIntRange() {
        var numbers = new NumberCodec();
        var small =
                new NumberedSession(
                        List.of(A),
                        new NumberedSession.Wording() {
                            @Override
                            public byte[] request(long number, byte[] content) {
                                int small = Math.toIntExact(number);
                                return numbers.request(small, content);
                            }

                            @Override
                            public Optional<NumberedSession.Answer> answer(byte[] message) {
                                return numbers.answer(message);
                            }
                        });
        small.startAfter(1L << 50);
        var sent = small.ask(new byte[0]).getFirst();
        assertEquals(1, numbers.answer(sent.message()).orElseThrow().number());
        assertTrue(small.hear(A, sent.message()).answer().isPresent());
    }

    @Test
    void followerRepliesCountAsRedundantOnlyWhileTheLeaderAlsoReplies() {
        for (long number = 1; number <= 9; number++) {
            sendRequest();
            receiveReply(B, number);
            assertEquals(number > 3 && number <= 7, session.isRedundant(B));
            assertTrue(!session.isRedundant(A));
            if (number >= 3 && number < 7) {
                receiveReply(A, number);
            }
        }
    }
}
