package dev.ironwright.explorer.steps;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

class StepTimerTest {

    private static final long SECOND = 1_000_000_000;

    private final AtomicLong clock = new AtomicLong();
    private final AtomicBoolean held = new AtomicBoolean();
    private final StepTimer timer = new StepTimer(clock::get, _ -> held.get());

    @Test
    void endsWhenTheSameCodeRunsForTooLong() {
        assertFalse(looksAfter(0, "step"));
        assertFalse(looksAfter(SECOND, "step"));
        assertTrue(looksAfter(SECOND, "step"));
    }

    @Test
    void beginsAnewWithOtherCode() {
        assertFalse(looksAfter(0, "step"));
        assertFalse(looksAfter(SECOND, "step"));
        assertFalse(looksAfter(SECOND, "another step"));
        assertFalse(looksAfter(SECOND, "another step"));
        assertTrue(looksAfter(SECOND, "another step"));
    }

    @Test
    void doesNotCountWhileTheWholeProcessWasStopped() {
        assertFalse(looksAfter(0, "step"));
        assertFalse(looksAfter(1000 * SECOND, "step"));
        assertTrue(looksAfter(SECOND, "step"));
    }

    @Test
    void doesNotCountWhileADebuggerHoldsTheThread() {
        held.set(true);
        for (int i = 0; i < 100; i++) {
            assertFalse(looksAfter(SECOND, "step"));
        }
        held.set(false);
        assertFalse(looksAfter(0, "another step"));
        assertFalse(looksAfter(SECOND, "another step"));
        assertTrue(looksAfter(SECOND, "another step"));
    }

    private boolean looksAfter(long nanos, String code) {
        clock.addAndGet(nanos);
        return timer.hasExceeded(code, Thread.currentThread(), 2 * SECOND);
    }
}
