package dev.ironwright.explorer.steps;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

class StepTimerTest {

    private static final long SECOND = 1_000_000_000;

    private final AtomicLong clock = new AtomicLong();
    private final AtomicBoolean suspended = new AtomicBoolean();
    private final StepTimer timer = new StepTimer(clock::get, _ -> suspended.get());

    @Test
    void timerExpiresWhenOneCallExceedsLimit() {
        assertFalse(expiresAfter(0, "step"));
        assertFalse(expiresAfter(SECOND, "step"));
        assertTrue(expiresAfter(SECOND, "step"));
    }

    @Test
    void timerRestartsForEachNewCall() {
        assertFalse(expiresAfter(0, "step"));
        assertFalse(expiresAfter(SECOND, "step"));
        assertFalse(expiresAfter(SECOND, "another step"));
        assertFalse(expiresAfter(SECOND, "another step"));
        assertTrue(expiresAfter(SECOND, "another step"));
    }

    @Test
    void timerIgnoresTimeWhileProcessIsSuspended() {
        assertFalse(expiresAfter(0, "step"));
        assertFalse(expiresAfter(1000 * SECOND, "step"));
        assertTrue(expiresAfter(SECOND, "step"));
    }

    @Test
    void timerIgnoresTimeWhileDebuggerSuspendsThread() {
        suspended.set(true);
        for (int i = 0; i < 100; i++) {
            assertFalse(expiresAfter(SECOND, "step"));
        }
        suspended.set(false);
        assertFalse(expiresAfter(0, "another step"));
        assertFalse(expiresAfter(SECOND, "another step"));
        assertTrue(expiresAfter(SECOND, "another step"));
    }

    private boolean expiresAfter(long nanos, String code) {
        clock.addAndGet(nanos);
        return timer.hasExceededTimeout(code, Thread.currentThread(), 2 * SECOND);
    }
}
