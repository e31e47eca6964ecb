package dev.ironwright.invariants.induction.budget;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.invariants.induction.domain.InductionException;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

/// Tests the detection of model code that hangs during an induction check.
class HangGuardTest {

    private static final Mistake.Site HERE = Mistake.Site.of(HangGuardTest.class, "step");

    private static TimeBudget budget(Duration time) {
        return new TimeBudget(InductionLimits.DEFAULT.withTotalTimeLimit(time), new Control());
    }

    private static void runGuarded(Duration callTimeout, Runnable task) {
        HangGuard.runWithWatchdog(callTimeout, budget(Duration.ofMinutes(5)), task);
    }

    @Test
    void hangingModelCodeIsReportedWithItsLocation() {
        var never = new CountDownLatch(1);
        var thrown =
                assertThrows(
                        MistakeException.class,
                        () ->
                                runGuarded(
                                        Duration.ofMillis(50),
                                        () ->
                                                HangGuard.invokeModelCode(
                                                        () -> HERE, () -> waitFor(never))));
        assertEquals(Mistake.Kind.STEP_HANGS, thrown.mistake().kind());
        assertEquals(HERE, thrown.mistake().site());
        never.countDown();
    }

    @Test
    void manyShortCallsDoNotTriggerTheCallTimeout() {
        long until = System.nanoTime() + 200_000_000;
        var calls = new AtomicInteger();
        runGuarded(
                Duration.ofMillis(50),
                () -> {
                    while (System.nanoTime() < until) {
                        calls.addAndGet(HangGuard.invokeModelCode(() -> HERE, () -> 1));
                    }
                });
        assertTrue(calls.get() > 0);
    }

    @Test
    void exceptionFromTaskIsRethrownToCaller() {
        assertThrows(
                InductionException.class,
                () ->
                        runGuarded(
                                Duration.ofSeconds(10),
                                () -> {
                                    throw new InductionException("too many");
                                }));
    }

    @Test
    void expiredBudgetAbortsTaskAtNextModelCall() {
        var after = new AtomicInteger();
        HangGuard.runWithWatchdog(
                Duration.ofMinutes(5),
                budget(Duration.ofMillis(1)),
                () -> {
                    while (true) {
                        after.set(HangGuard.invokeModelCode(() -> HERE, () -> 1));
                    }
                });
        assertTrue(after.get() <= 1);
    }

    @Test
    void taskThatIgnoresTheDeadlineIsAbandoned() {
        var never = new CountDownLatch(1);
        HangGuard.runWithWatchdog(
                Duration.ofMinutes(5), budget(Duration.ofMillis(1)), () -> waitFor(never));
        assertEquals(1, never.getCount());
        never.countDown();
    }

    @Test
    void expiredNestedTimeBudgetAbortsOnlyTheNestedTask() {
        var completed = new ArrayList<Boolean>();
        runGuarded(
                Duration.ofMinutes(5),
                () -> {
                    var part = budget(Duration.ofMillis(1));
                    completed.add(
                            HangGuard.runWithinBudget(
                                    part,
                                    () -> {
                                        while (true) {
                                            HangGuard.checkDeadline();
                                        }
                                    }));
                    completed.add(
                            HangGuard.runWithinBudget(
                                    budget(Duration.ofMinutes(5)), HangGuard::checkDeadline));
                });
        assertEquals(List.of(false, true), completed);
    }

    private static int waitFor(CountDownLatch latch) {
        try {
            latch.await();
            return 0;
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
