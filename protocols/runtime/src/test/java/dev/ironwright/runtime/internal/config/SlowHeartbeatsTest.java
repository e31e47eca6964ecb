package dev.ironwright.runtime.internal.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.runtime.ActionTimer;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;
import java.util.Map;

class SlowHeartbeatsTest {

    private static final ActionTimer ELECTION =
            new ActionTimer("Elect", 500, true, List.of("Follow"));

    private static ActionTimer periodic(String action, long millis) {
        return new ActionTimer(action, millis, false, List.of());
    }

    private static void assertWarns(String period, String timeout, List<String> warnings) {
        assertEquals(1, warnings.size(), warnings::toString);
        assertTrue(
                warnings.getFirst()
                        .contains(
                                "(timer.%s) is not faster than the timeout (timer.%s)"
                                        .formatted(period, timeout)),
                warnings::toString);
    }

    @Test
    void defaultsAndSettingsAreCompared() {
        var timers = List.of(ELECTION, periodic("Ping", 500));
        assertWarns("Ping = 500ms", "Elect = 500ms", SlowHeartbeats.inTimers(timers, Map.of()));
        assertEquals(
                List.of(), SlowHeartbeats.inTimers(timers, Map.of("Ping", Duration.ofMillis(499))));
        assertWarns(
                "Ping = 500ms",
                "Elect = 50ms",
                SlowHeartbeats.inTimers(timers, Map.of("Elect", Duration.ofMillis(50))));
    }

    @Test
    void otherPeriodicActionsNeitherCauseNorHideAWarning() {
        assertEquals(
                List.of(),
                SlowHeartbeats.inTimers(
                        List.of(ELECTION, periodic("Ping", 100), periodic("Compact", 60_000)),
                        Map.of()));
        assertWarns(
                "SendHeartbeat = 900ms",
                "Elect = 500ms",
                SlowHeartbeats.inTimers(
                        List.of(ELECTION, periodic("Flush", 10), periodic("SendHeartbeat", 900)),
                        Map.of()));
    }

    @Test
    void timeoutThatNothingRestartsCountsOnlyIfSettingsReverseTheOrder() {
        var timers =
                List.of(
                        new ActionTimer("Retry", 50, true, List.of()),
                        new ActionTimer("Suspect", 500, true, List.of()),
                        periodic("Ping", 100));
        assertEquals(List.of(), SlowHeartbeats.inTimers(timers, Map.of()));
        assertWarns(
                "Ping = 2000ms",
                "Suspect = 500ms",
                SlowHeartbeats.inTimers(timers, Map.of("Ping", Duration.ofSeconds(2))));
    }
}
