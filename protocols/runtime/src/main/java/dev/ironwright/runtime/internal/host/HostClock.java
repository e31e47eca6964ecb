package dev.ironwright.runtime.internal.host;

import java.time.Duration;

/// Derives a host's time, which never goes back, from a system clock that may jump.
public final class HostClock {

    /// A longer jump is ignored. It could not be undone, and `int` ticks last under seven years.
    private static final long MAX_JUMP = Duration.ofDays(365).toMillis();

    /// While the system clock is not followed, a longer interval between turns counts as this.
    private static final long MAX_INTERVAL = Duration.ofMinutes(1).toMillis();

    /// The start of 2026. An earlier time belongs to a new host or a clock that was never set.
    private static final long EARLIEST_VALID_TIME = 1_767_225_600_000L;

    private long previous = Long.MAX_VALUE;

    /// Returns the milliseconds to add to the host's time when the system clock shows `now`.
    public long elapsed(long hostTime, long now) {
        long interval = now > previous ? Math.min(now - previous, MAX_INTERVAL) : 0;
        previous = now;
        long lagMillis = now - hostTime;
        return lagMillis > 0 && (lagMillis <= MAX_JUMP || hostTime < EARLIEST_VALID_TIME)
                ? lagMillis
                : interval;
    }
}
