package dev.ironwright.samples.ironrsl;

import static dev.ironwright.protocols.SessionTable.FIRST_DISCARDABLE;
import static dev.ironwright.samples.ironrsl.RslMachine.Fate.EXECUTED;
import static dev.ironwright.samples.ironrsl.RslMachine.Fate.REJECTED;
import static dev.ironwright.samples.ironrsl.RslMachine.Fate.REPEATED;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.SessionTable;
import dev.ironwright.protocols.Values;
import dev.ironwright.samples.ironrsl.RslMachine.Fate;
import dev.ironwright.samples.ironrsl.RslMachine.State;

import org.junit.jupiter.api.Test;

import java.util.List;

/// Tests the specification's rule for sessions, with room for two clients.
class RslMachineTest {
    private static final State EMPTY = RslMachine.initial(Application.KEY_VALUE, 2);
    private static final Request READ = request(0, 5, "k");

    private static Request request(int client, long number, String text) {
        return new Request(HostId.of(Client.class, client), FIRST_DISCARDABLE + number, text);
    }

    private static List<Fate> fatesOfRead(State state) {
        var successors = state.afterBatch(new RequestBatch(List.of(READ)));
        return Values.map(successors, it -> it.steps().getLast().fate());
    }

    private static boolean readMayExpire(State state) {
        var error = SessionTable.discardedReply(READ.seqno());
        return state.allowsReply(READ.client(), READ.seqno(), error);
    }

    @Test
    void requestIsRejectedOnlyIfOthersFillTheTable() {
        var oneRival = EMPTY.take(request(1, 5, "k"), EXECUTED);

        assertEquals(List.of(EXECUTED), fatesOfRead(EMPTY));
        assertEquals(List.of(EXECUTED), fatesOfRead(oneRival.take(request(2, 4, "k"), EXECUTED)));
        assertEquals(
                List.of(EXECUTED, REJECTED),
                fatesOfRead(oneRival.take(request(2, 6, "k"), EXECUTED)));
    }

    @Test
    void duplicateIsIgnoredAndDoesNotExpire() {
        var executed = EMPTY.take(READ, EXECUTED);

        assertEquals(List.of(REPEATED), fatesOfRead(executed));
        assertFalse(readMayExpire(executed.take(READ, REPEATED)));
    }

    @Test
    void requestExpiresAfterARejectionALongAnswerOrALaterRequest() {
        var written = EMPTY.take(request(1, 1, "k=" + "x".repeat(65)), EXECUTED);

        assertTrue(readMayExpire(EMPTY.take(READ, REJECTED)));
        assertTrue(readMayExpire(written.take(READ, EXECUTED)));
        assertTrue(readMayExpire(EMPTY.take(request(0, 6, "k"), EXECUTED)));
        assertFalse(readMayExpire(written));
    }
}
