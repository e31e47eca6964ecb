package dev.ironwright.explorer.steps;

import org.jspecify.annotations.Nullable;

import java.lang.management.ManagementFactory;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/// Measures how long model code has been running, to detect steps that hang.
///
/// Long gaps between polls and debugger suspensions are discounted, so that a stopped process,
/// system sleep or a breakpoint does not cause a timeout.
final class StepTimer {

    /// The most that one interval between polls can count. A longer gap means that the whole
    /// process was stopped.
    private static final long MAX_POLL_INTERVAL_NANOS = 1_000_000_000;

    private final LongSupplier nanoClock;
    private final Predicate<Thread> isSuspended;
    private @Nullable Object currentCall;
    private long lastPollNanos;
    private long elapsedNanos;

    StepTimer() {
        this(System::nanoTime, StepTimer::isSuspended);
    }

    /// @param isSuspended tests whether a debugger has suspended a thread
    StepTimer(LongSupplier nanoClock, Predicate<Thread> isSuspended) {
        this.nanoClock = nanoClock;
        this.isSuspended = isSuspended;
    }

    private static boolean isSuspended(Thread thread) {
        var threadInfo = ManagementFactory.getThreadMXBean().getThreadInfo(thread.threadId());
        return threadInfo != null && threadInfo.isSuspended();
    }

    /// Polls the timer, and returns true if the call has been running for at least `timeoutNanos`.
    ///
    /// @param callIdentity identifies the current call; a different object restarts the timer
    /// @param thread the thread that executes the call
    @SuppressWarnings("ReferenceEquality") // Two separate calls can be equal.
    synchronized boolean hasExceededTimeout(Object callIdentity, Thread thread, long timeoutNanos) {
        long nowNanos = nanoClock.getAsLong();
        if (callIdentity == currentCall) {
            elapsedNanos += Math.min(nowNanos - lastPollNanos, MAX_POLL_INTERVAL_NANOS);
        } else {
            currentCall = callIdentity;
            elapsedNanos = 0;
        }
        lastPollNanos = nowNanos;
        if (elapsedNanos >= timeoutNanos && isSuspended.test(thread)) {
            elapsedNanos = 0;
        }
        return elapsedNanos >= timeoutNanos;
    }
}
