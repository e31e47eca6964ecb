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

    private final NumberedSession session = new NumberedSession(List.of(A, B, C), new Numbers());

    /// Messages that are the number alone.
    private static final class Numbers implements NumberedSession.Wording {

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

    private List<HostName> ask() {
        return to(session.ask(new byte[0]));
    }

    private static List<HostName> to(List<Host.Sent> sent) {
        return sent.stream().map(Host.Sent::to).toList();
    }

    private boolean hear(HostName source, long number) {
        return session.hear(source, new Numbers().request(number, new byte[0]))
                .answer()
                .isPresent();
    }

    @Test
    void asksAllWhenItAsksAgainAndHearsOneAnswerOnly() {
        assertEquals(List.of(A), ask());
        assertThrows(IllegalStateException.class, this::ask);
        assertEquals(List.of(A, B, C), to(session.askAgain()));
        assertTrue(hear(B, 1));
        assertTrue(!hear(C, 1));
        assertEquals(List.of(), session.askAgain());
    }

    /// The new leader is C, but B is always the first to answer.
    @Test
    void findsTheServerThatServes() {
        int inVain = 0;
        for (long number = 1; number <= 20; number++) {
            if (!ask().equals(List.of(C))) {
                inVain++;
                session.askAgain();
            }
            assertTrue(hear(B, number));
            hear(C, number);
        }
        assertTrue(inVain <= 2, "asked in vain: " + inVain);
        assertEquals(Optional.of(C), session.leader());
    }

    @Test
    void staysWithTheOnlyServerThatAnswers() {
        assertEquals(List.of(A), ask());
        session.askAgain();
        assertTrue(hear(A, 1));
        assertEquals(List.of(A), ask());
    }

    @Test
    void takesNoAnswerToAnEarlierClientOfItsName() {
        session.startAfter(1L << 50);
        assertEquals(List.of(A), ask());
        assertTrue(!hear(A, 1));
        assertTrue(hear(A, (1L << 50) + 1));
    }

    @Test
    void countsFromOneWhereNumbersAreShort() {
        var numbers = new Numbers();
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
    void anotherServerIsRedundantOnlyIfTheOneAskedRepliesToo() {
        for (long number = 1; number <= 9; number++) {
            ask();
            hear(B, number);
            assertEquals(number > 3 && number <= 7, session.isRedundant(B));
            assertTrue(!session.isRedundant(A));
            if (number >= 3 && number < 7) {
                hear(A, number);
            }
        }
    }
}
