package dev.ironwright.runtime.internal.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.util.List;

class HostClockTest {
    private static final long START = 1_800_000_000_000L;

    @ParameterizedTest
    @ValueSource(ints = {-20_000, -1, 1, 300, 4000})
    void hostTimeKeepsItsRateAcrossClockJumpsAndRestarts(int days) {
        long timeAfterJump = START + Duration.ofDays(days).toMillis();
        for (boolean restarts : List.of(false, true)) {
            var clock = new HostClock();
            long time = 0;
            for (long now :
                    List.of(
                            START,
                            timeAfterJump,
                            START + 1000,
                            timeAfterJump + 2000,
                            START + 3000)) {
                clock = restarts ? new HostClock() : clock;
                long jump = clock.elapsedMillis(time, now);
                assertTrue(jump >= 0);
                time += jump;
                assertEquals(10, clock.elapsedMillis(time, now + 10));
                time += 10;
            }
            // Repeated jumps do not add up, and one of years is not followed.
            assertEquals(
                    days > 0 && days < 365 ? days : 0, Duration.ofMillis(time - START).toDays());
        }
    }
}
