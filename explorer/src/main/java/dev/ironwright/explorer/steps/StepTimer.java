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
    private static final long MAX_POLL_INTERVAL = 1_000_000_000;

    private final LongSupplier nanoTime;
    private final Predicate<Thread> isSuspended;
    private @Nullable Object currentCall;
    private long lastPollNanos;
    private long elapsedNanos;

    StepTimer() {
        this(System::nanoTime, StepTimer::isSuspended);
    }

    /// @param isSuspended tests whether a debugger has suspended a thread
    StepTimer(LongSupplier nanoTime, Predicate<Thread> isSuspended) {
        this.nanoTime = nanoTime;
        this.isSuspended = isSuspended;
    }

    private static boolean isSuspended(Thread thread) {
        var info = ManagementFactory.getThreadMXBean().getThreadInfo(thread.threadId());
        return info != null && info.isSuspended();
    }

    /// Polls the timer, and returns true if the call has been running for at least `nanos`.
    ///
    /// @param call identifies the current call; a different object restarts the timer
    /// @param thread the thread that executes the call
    @SuppressWarnings("ReferenceEquality") // Two separate calls can be equal.
    synchronized boolean hasExceeded(Object call, Thread thread, long nanos) {
        long now = nanoTime.getAsLong();
        if (call == currentCall) {
            elapsedNanos += Math.min(now - lastPollNanos, MAX_POLL_INTERVAL);
        } else {
            currentCall = call;
            elapsedNanos = 0;
        }
        lastPollNanos = now;
        if (elapsedNanos >= nanos && isSuspended.test(thread)) {
            elapsedNanos = 0;
        }
        return elapsedNanos >= nanos;
    }
}
