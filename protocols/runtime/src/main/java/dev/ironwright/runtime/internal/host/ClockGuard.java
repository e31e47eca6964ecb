package dev.ironwright.runtime.internal.host;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Advances a host's time, and suspends its steps while its ticks would be wrong. A host that reads
/// no ticks is never suspended.
///
/// [HostClock] adds up the errors of the system clock. So if a model limits the skew, host time is
/// instead the highest system time so far, and steps wait until the system clock shows it again.
public final class ClockGuard {

    private static final long NOTICE_MILLIS = Duration.ofDays(365).toMillis();
    private static final long NOTICE_INTERVAL_MILLIS = Duration.ofDays(1).toMillis();
    private static final long PROBLEM_INTERVAL_MILLIS = Duration.ofMinutes(1).toMillis();

    private enum Status {
        RUNNING,
        ENDS_SOON,
        /// The system clock went back by at most a tick, which every skew allows.
        SLIGHTLY_AHEAD,
        AHEAD,
        NOT_STARTED,
        ENDED
    }

    private final HostClock steadyClock = new HostClock();
    private final boolean readsTicks;
    private final boolean limitsSkew;
    private final TickRange range;
    private final long startMillis;
    private final long endMillis;
    private final Consumer<String> log;

    private Status status = Status.RUNNING;
    private Status loggedStatus = Status.RUNNING;
    private long loggedAtMillis;
    private long aheadMillis;

    /// @param ticks empty if the host reads none
    public ClockGuard(Optional<TickRange> ticks, boolean limitsSkew, Consumer<String> log) {
        this.log = log;
        readsTicks = ticks.isPresent();
        this.limitsSkew = limitsSkew;
        range = ticks.orElse(TickRange.DEFAULT);
        startMillis = range.startMillis();
        endMillis = range.endMillis();
    }

    /// Returns the milliseconds to add to the host's time at the start of a turn.
    public long elapsedMillis(long hostMillis, long systemMillis) {
        long steadyMillis = steadyClock.elapsedMillis(hostMillis, systemMillis);
        if (!readsTicks && !limitsSkew) {
            return steadyMillis;
        }
        boolean followsSystem = limitsSkew || hostMillis < startMillis;
        long nextMillis =
                followsSystem ? Math.max(hostMillis, systemMillis) : hostMillis + steadyMillis;
        aheadMillis = nextMillis - systemMillis;
        status = statusAt(nextMillis);
        logIfDue(nextMillis, systemMillis);
        // Such a system time may be a mistake, which could not be corrected once it was adopted.
        return followsSystem && status == Status.ENDED ? 0 : nextMillis - hostMillis;
    }

    private Status statusAt(long hostMillis) {
        if (readsTicks && hostMillis < startMillis) {
            return Status.NOT_STARTED;
        }
        if (readsTicks && hostMillis >= endMillis) {
            return Status.ENDED;
        }
        if (limitsSkew && aheadMillis > 0) {
            return aheadMillis > TickRange.TICK_MILLIS ? Status.AHEAD : Status.SLIGHTLY_AHEAD;
        }
        boolean endsSoon = readsTicks && endMillis - hostMillis <= NOTICE_MILLIS;
        return endsSoon ? Status.ENDS_SOON : Status.RUNNING;
    }

    private void logIfDue(long hostMillis, long systemMillis) {
        long intervalMillis = allowsSteps() ? NOTICE_INTERVAL_MILLIS : PROBLEM_INTERVAL_MILLIS;
        if (status != loggedStatus || Math.abs(systemMillis - loggedAtMillis) >= intervalMillis) {
            loggedStatus = status;
            loggedAtMillis = systemMillis;
            warningAt(hostMillis).ifPresent(log);
        }
    }

    private Optional<String> warningAt(long hostMillis) {
        var upgrade =
                "upgrade to a model with a later @ClockEpoch, as the export's README describes.";
        return switch (status) {
            case RUNNING, SLIGHTLY_AHEAD -> Optional.empty();
            case ENDS_SOON ->
                    Optional.of(
                            "the clock's ticks end on %s, and this server then takes no steps. Before that day, %s"
                                    .formatted(range.end(), upgrade));
            case AHEAD ->
                    Optional.of(
                            "suspended: host time is %s ms ahead of the system clock, and stands still until that shows %s. Check the system clock; leases may have overlapped while it was wrong."
                                    .formatted(aheadMillis, Instant.ofEpochMilli(hostMillis)));
            case NOT_STARTED ->
                    Optional.of(
                            "suspended: the clock's ticks start on %s. Set the system clock, or correct the model's @ClockEpoch."
                                    .formatted(range.start()));
            case ENDED ->
                    Optional.of(
                            "suspended: the clock's ticks ended on %s. Correct the system clock, or %s"
                                    .formatted(range.end(), upgrade));
        };
    }

    /// Returns whether the host may take steps in this turn.
    public boolean allowsSteps() {
        return status == Status.RUNNING || status == Status.ENDS_SOON;
    }

    /// Returns the reason why the server is not serving, if its clock is one.
    public Optional<String> problem() {
        return switch (status) {
            case RUNNING, ENDS_SOON, SLIGHTLY_AHEAD -> Optional.empty();
            case AHEAD -> Optional.of("host time is ahead of the system clock");
            case NOT_STARTED -> Optional.of("ticks have not started");
            case ENDED -> Optional.of("ticks have ended");
        };
    }

    /// Adds the fields of `/status.json` that describe the ticks.
    public void addTo(Map<String, Object> fields, long hostMillis) {
        if (readsTicks) {
            long leftMillis = status == Status.ENDED ? 0 : endMillis - hostMillis;
            fields.put("clockAheadMillis", aheadMillis);
            fields.put("clockSecondsLeft", Duration.ofMillis(leftMillis).toSeconds());
        }
    }
}
