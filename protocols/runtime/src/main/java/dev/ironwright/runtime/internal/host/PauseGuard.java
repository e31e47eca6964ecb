package dev.ironwright.runtime.internal.host;

import java.util.concurrent.TimeUnit;

/// Delays a host's first turn after a pause of its process, so that the heartbeats that wait in
/// its sockets are read before its timeouts are evaluated.
public final class PauseGuard {

    /// Turns normally start at least every 20 ms.
    private static final long MIN_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private long lastTurnNanos;
    private long resumeNanos;
    private boolean isDelaying;

    public PauseGuard(long nowNanos) {
        lastTurnNanos = nowNanos;
    }

    /// Returns 0 if a turn may start now, or else the milliseconds to wait. A turn follows each
    /// delay, so a slow host still makes progress.
    public long delayMillis(long nowNanos) {
        if (!isDelaying && nowNanos - lastTurnNanos >= MIN_PAUSE_NANOS) {
            isDelaying = true;
            resumeNanos = nowNanos + DELAY_NANOS;
        }
        if (isDelaying && resumeNanos - nowNanos > 0) {
            return Math.ceilDiv(resumeNanos - nowNanos, TimeUnit.MILLISECONDS.toNanos(1));
        }
        isDelaying = false;
        lastTurnNanos = nowNanos;
        return 0;
    }
}
