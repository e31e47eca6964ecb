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

    /// Above this between two looks, something held the one who looks as well.
    private static final long LONGEST_LOOK = 1_000_000_000;

    private final LongSupplier nanoTime;
    private final Predicate<Thread> held;
    private @Nullable Object code;
    private long looked;
    private long ran;

    StepTimer() {
        this(System::nanoTime, StepTimer::isHeld);
    }

    /// @param held whether a debugger holds a thread
    StepTimer(LongSupplier nanoTime, Predicate<Thread> held) {
        this.nanoTime = nanoTime;
        this.held = held;
    }

    private static boolean isHeld(Thread thread) {
        var info = ManagementFactory.getThreadMXBean().getThreadInfo(thread.threadId());
        return info != null && info.isSuspended();
    }

    /// Looks: true when the code has been running for longer than this.
    ///
    /// @param running what runs now, another object each time that code of the model is run
    /// @param thread where it runs
    @SuppressWarnings("ReferenceEquality") // two runs of the same code are equal
    synchronized boolean hasExceeded(Object running, Thread thread, long nanos) {
        long now = nanoTime.getAsLong();
        if (running == code) {
            ran += Math.min(now - looked, LONGEST_LOOK);
        } else {
            code = running;
            ran = 0;
        }
        looked = now;
        if (ran >= nanos && held.test(thread)) {
            ran = 0;
        }
        return ran >= nanos;
    }
}
