package dev.ironwright.runtime.internal.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.runtime.internal.status.PrometheusFormatter;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

class ClockGuardTest {

    private static final long START = 1_800_000_000_000L;
    private static final long END = TickRange.DEFAULT.endMillis();
    private static final long DAY = Duration.ofDays(1).toMillis();

    private final List<String> log = new ArrayList<>();
    private long hostMillis;

    private ClockGuard guard(boolean limitsSkew) {
        return new ClockGuard(Optional.of(TickRange.DEFAULT), limitsSkew, log::add);
    }

    private boolean stepsAt(ClockGuard guard, long systemMillis) {
        hostMillis += guard.elapsedMillis(hostMillis, systemMillis);
        return guard.allowsSteps();
    }

    @Test
    void withALimitedSkewEveryStepHasTheSystemTime() {
        var guard = guard(true);
        var random = Seeds.random(1);
        long highest = 0;
        for (long now = START; now < START + 10_000; now += 10) {
            long systemMillis = now + random.nextLong(-50, 51);
            highest = Math.max(highest, systemMillis);
            assertEquals(systemMillis == highest, stepsAt(guard, systemMillis));
            assertEquals(highest, hostMillis);
        }
        assertEquals(List.of(), log);
    }

    @Test
    void standingStillIsReportedUntilItEnds() {
        var guard = guard(true);
        hostMillis = START + 90_000;
        for (long now = START; now < hostMillis; now += 1500) {
            assertFalse(stepsAt(guard, now));
        }
        assertEquals(2, log.size(), log::toString);
        assertEquals(Optional.of("host time is ahead of the system clock"), guard.problem());
        var status = new HashMap<String, Object>();
        guard.addTo(status, hostMillis);
        var metrics = PrometheusFormatter.format(status);
        assertTrue(metrics.contains("ironwright_clock_ahead_seconds 1.5\n"), metrics);
        assertTrue(metrics.contains("left_seconds " + (END - hostMillis) / 1000), metrics);

        assertTrue(stepsAt(guard, hostMillis));
        assertEquals(Optional.empty(), guard.problem());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void endIsAnnouncedDailyForAYear(boolean limitsSkew) {
        var guard = guard(limitsSkew);
        for (long now = END - 400 * DAY; now < END; now += DAY / 4) {
            assertTrue(stepsAt(guard, now));
        }
        assertEquals(365, log.size());
        assertTrue(stepsAt(guard, END - 1));
        assertFalse(stepsAt(guard, END));
        assertEquals(Optional.of("ticks have ended"), guard.problem());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void hostResumesWhenAClockOutsideTheTicksIsCorrected(boolean limitsSkew) {
        var guard = guard(limitsSkew);
        assertFalse(stepsAt(guard, 1000));
        assertFalse(stepsAt(guard, END + DAY));
        assertTrue(stepsAt(guard, START));
        assertEquals(START, hostMillis);
    }

    @Test
    void hostWithoutTicksIsNeverSuspended() {
        var guard = new ClockGuard(Optional.empty(), false, log::add);
        for (long now : List.of(1000L, END + DAY, START, START + 10)) {
            assertTrue(stepsAt(guard, now));
        }
        assertEquals(END + DAY + 10, hostMillis);
        assertEquals(List.of(), log);
    }

    @Test
    void everyRangeEndsTwentyDaysBeforeAnOverflow() {
        for (int year = 2026; year < 2430; year++) {
            var range = new TickRange(year);
            long millis = range.endMillis() + 20 * DAY - range.startMillis();
            assertTrue(millis / TickRange.TICK_MILLIS <= Integer.MAX_VALUE, range::toString);
        }
    }
}
