package dev.ironwright.runtime.internal.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.runtime.ActionTimer;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

final class TimersTest {

    private static final ActionTimer TIMEOUT =
            new ActionTimer("Elect", 100, true, List.of("Follow"));

    private static List<Long> expiries(ActionTimer timer, long seed) {
        var timers = new Timers(List.of(timer), seed);
        return LongStream.range(0, 10_000)
                .filter(now -> timers.poll(now).get(timer.action()))
                .boxed()
                .toList();
    }

    @Test
    void timeoutsAreRandomAndBelowTwiceTheirDuration() {
        var times = expiries(TIMEOUT, 1);
        var delays =
                IntStream.range(1, times.size())
                        .mapToLong(i -> times.get(i) - times.get(i - 1))
                        .distinct()
                        .summaryStatistics();
        assertTrue(
                delays.getMin() >= 100 && delays.getMax() < 200 && delays.getCount() > 20,
                delays::toString);
        assertNotEquals(times, expiries(TIMEOUT, 2));
    }

    @Test
    void periodicTimerUsesItsConfiguredDuration() {
        var timer =
                new ActionTimer("Beat", 100, false, List.of())
                        .configuredBy(Map.of("Beat", Duration.ofSeconds(3)));
        assertEquals(List.of(3000L, 6000L, 9000L), expiries(timer, 1));
    }

    @Test
    void onlyTheNamedActionsRestartATimer() {
        var timers = new Timers(List.of(TIMEOUT), 1);
        for (long now = 0; now <= 1000; now += 50) {
            timers.onStep("Follow");
            assertFalse(timers.poll(now).get("Elect"));
        }
        timers.onStep("Other");
        assertTrue(timers.poll(1200).get("Elect"));
    }

    @Test
    void overdueTimersExpireOnceEachInTheOrderOfTheirDeadlines() {
        var timers = new Timers(List.of(TIMEOUT, new ActionTimer("Beat", 10, false, List.of())), 1);
        assertEquals(timers.noneExpired(), timers.poll(0));
        assertEquals(Map.of("Elect", false, "Beat", true), timers.poll(60_000));
        assertEquals(Map.of("Elect", true, "Beat", false), timers.poll(60_000));
        assertEquals(timers.noneExpired(), timers.poll(60_000));
    }
}
