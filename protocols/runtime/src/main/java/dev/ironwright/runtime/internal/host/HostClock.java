package dev.ironwright.runtime.internal.host;

import java.time.Duration;

/// Derives a host's time, which never goes back, from a system clock that may jump.
public final class HostClock {

    /// A longer jump is ignored. It could not be undone, and `int` ticks last under seven years.
    private static final long MAX_JUMP_MILLIS = Duration.ofDays(365).toMillis();

    /// While the system clock is not followed, a longer interval between turns counts as this.
    private static final long MAX_INTERVAL_MILLIS = Duration.ofMinutes(1).toMillis();

    /// The start of 2026. An earlier time belongs to a new host or a clock that was never set.
    private static final long MIN_VALID_EPOCH_MILLIS = 1_767_225_600_000L;

    private long previousSystemMillis = Long.MAX_VALUE;

    /// Returns the milliseconds to add to the host's time when the system clock shows
    /// `systemMillis`.
    public long elapsedMillis(long hostMillis, long systemMillis) {
        long intervalMillis =
                systemMillis > previousSystemMillis
                        ? Math.min(systemMillis - previousSystemMillis, MAX_INTERVAL_MILLIS)
                        : 0;
        previousSystemMillis = systemMillis;
        long lagMillis = systemMillis - hostMillis;
        return lagMillis > 0
                        && (lagMillis <= MAX_JUMP_MILLIS || hostMillis < MIN_VALID_EPOCH_MILLIS)
                ? lagMillis
                : intervalMillis;
    }
}
