package dev.ironwright.protocols.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

import java.util.Set;

/// Checks histories of two clients against a register.
class LinearizationTest {

    private static final Register.Read READ = new Register.Read();
    private static final Register.Write WRITE = new Register.Write("new");
    private static final History WRITING = History.of(2).invoked(0, WRITE);

    private final Linearization linearization = new Linearization(new Register("old"), 1);

    private boolean isLinearizable(History history) {
        return linearization.order(history).isPresent();
    }

    private static History read(History history, String result) {
        return history.invoked(1, READ).returned(1, result);
    }

    @Test
    void readDuringWriteMayReturnEitherValue() {
        assertEquals(Set.of("old", "new"), linearization.results(WRITING.invoked(1, READ), 1));
    }

    @Test
    void readAfterCompletedWriteMustReturnNewValue() {
        var written = WRITING.returned(0, Sequential.Done.DONE);
        assertTrue(isLinearizable(read(written, "new")));
        assertFalse(isLinearizable(read(written, "old")));
    }

    @Test
    void abandonedWriteMayTakeEffectLateButIsNotUndone() {
        var abandoned = WRITING.abandoned(0);
        assertTrue(isLinearizable(read(read(abandoned, "old"), "new")));
        assertFalse(isLinearizable(read(read(abandoned, "new"), "old")));
    }

    @Test
    void retryOfPendingOperationLeavesHistoryUnchanged() {
        assertEquals(WRITING, WRITING.invoked(0, WRITE));
    }

    @Test
    void orderOfConcurrentInvocationsDoesNotAffectEquality() {
        assertEquals(WRITING.invoked(1, READ), History.of(2).invoked(1, READ).invoked(0, WRITE));
    }
}
