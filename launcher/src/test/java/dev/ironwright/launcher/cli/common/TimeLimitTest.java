package dev.ironwright.launcher.cli.common;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.ironwright.explorer.Control;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;

class TimeLimitTest {

    private static final Duration LONG = Duration.ofMinutes(5);

    private final Control control = new Control();
    private final CountDownLatch neverReleased = new CountDownLatch(1);

    private int hang() {
        try {
            neverReleased.await();
            return 0;
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void returnsTheResultOfATaskThatFinishesInTime() {
        assertEquals(Optional.of(7), new TimeLimit(LONG, control).runWithinLimit("test", () -> 7));
    }

    @Test
    void interruptAbandonsTheTask() {
        var limit = new TimeLimit(LONG, control);
        assertEquals(
                Optional.empty(),
                limit.runWithinLimit(
                        "test",
                        () -> {
                            control.stop();
                            return hang();
                        }));
    }

    @Test
    void expiredTimeLimitAbandonsTheTask() {
        var limit = new TimeLimit(Duration.ofMillis(20), control);
        assertEquals(Optional.empty(), limit.runWithinLimit("test", this::hang));
    }

    @Test
    void loadTimeoutIsReportedAsADistinctFailure() {
        var limit = new TimeLimit(Duration.ofMillis(20));
        var thrown = assertThrows(CommandFailure.class, () -> limit.loadWithinLimit(this::hang));
        assertEquals(ExitCode.LIMIT, thrown.exitCode());
    }

    @Test
    void exceptionOfTheTaskIsRethrown() {
        var limit = new TimeLimit(LONG, control);
        assertThrows(
                CommandFailure.class,
                () ->
                        limit.runWithinLimit(
                                "test",
                                () -> {
                                    throw CommandFailure.usageError("no such model");
                                }));
    }
}
