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

    private static TimeBudget clock(Duration time) {
        return new TimeBudget(InductionLimits.DEFAULT.withTime(time), new Control());
    }

    private static void over(Duration patience, Runnable deciding) {
        HangGuard.runWithWatchdog(patience, clock(Duration.ofMinutes(5)), deciding);
    }

    @Test
    void whatDoesNotReturnIsNamed() {
        var never = new CountDownLatch(1);
        var thrown =
                assertThrows(
                        MistakeException.class,
                        () ->
                                over(
                                        Duration.ofMillis(50),
                                        () -> HangGuard.invoke(() -> HERE, () -> waitFor(never))));
        assertEquals(Mistake.Kind.STEP_HANGS, thrown.mistake().kind());
        assertEquals(HERE, thrown.mistake().site());
        never.countDown();
    }

    @Test
    void codeThatReturnsMayBeAskedForLong() {
        long until = System.nanoTime() + 200_000_000;
        var asked = new AtomicInteger();
        over(
                Duration.ofMillis(50),
                () -> {
                    while (System.nanoTime() < until) {
                        asked.addAndGet(HangGuard.invoke(() -> HERE, () -> 1));
                    }
                });
        assertTrue(asked.get() > 0);
    }

    @Test
    void whatIsThrownIsThrownOn() {
        assertThrows(
                InductionException.class,
                () ->
                        over(
                                Duration.ofSeconds(10),
                                () -> {
                                    throw new InductionException("too many");
                                }));
    }

    @Test
    void theTimeLimitHoldsWhereverTheModelIsAsked() {
        var after = new AtomicInteger();
        HangGuard.runWithWatchdog(
                Duration.ofMinutes(5),
                clock(Duration.ofMillis(1)),
                () -> {
                    while (true) {
                        after.set(HangGuard.invoke(() -> HERE, () -> 1));
                    }
                });
        assertTrue(after.get() <= 1);
    }

    @Test
    void whatDoesNotNoticeTheTimeLimitIsLeftBehind() {
        var never = new CountDownLatch(1);
        HangGuard.runWithWatchdog(
                Duration.ofMinutes(5), clock(Duration.ofMillis(1)), () -> waitFor(never));
        assertEquals(1, never.getCount());
        never.countDown();
    }

    @Test
    void aPartOfTheTimeEndsWithoutTheRest() {
        var told = new ArrayList<Boolean>();
        over(
                Duration.ofMinutes(5),
                () -> {
                    var part = clock(Duration.ofMillis(1));
                    told.add(
                            HangGuard.within(
                                    part,
                                    () -> {
                                        while (true) {
                                            HangGuard.checkDeadline();
                                        }
                                    }));
                    told.add(
                            HangGuard.within(
                                    clock(Duration.ofMinutes(5)), HangGuard::checkDeadline));
                });
        assertEquals(List.of(false, true), told);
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
