package dev.ironwright.launcher.cli.common;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;

import dev.ironwright.explorer.Control;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/// The time limit of a command, counted from its start.
public final class TimeLimit {

    private static final long POLL_MILLIS = 50;

    private final long startNanos = System.nanoTime();
    private final Duration maxDuration;
    private final Control searchControl;

    public TimeLimit(Duration maxDuration, Control searchControl) {
        this.maxDuration = maxDuration;
        this.searchControl = searchControl;
    }

    /// Creates a limit that cannot be cancelled. An interrupt during loading then ends the
    /// process.
    public TimeLimit(Duration maxDuration) {
        this(maxDuration, new Control());
    }

    /// Loads a model, or throws a [CommandFailure] if the time limit expires first.
    public <T> T loadWithinLimit(Supplier<T> work) {
        return loadWithinLimit(work, () -> {});
    }

    /// Loads a model on another thread, while this thread runs a short task.
    public <T> T loadWithinLimit(Supplier<T> work, Runnable concurrentTask) {
        var loadingTask = startDaemon("loading", work);
        concurrentTask.run();
        return awaitWithinLimit(loadingTask).orElseThrow(() -> CommandFailure.timedOut());
    }

    public Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    /// Returns the remaining time, but at least a millisecond.
    public Duration timeLeft() {
        var remainingTime = maxDuration.minus(elapsed());
        return remainingTime.toMillis() < 1 ? Duration.ofMillis(1) : remainingTime;
    }

    /// Runs uninterruptible work, such as compiling, on a daemon thread. On timeout or
    /// cancellation, abandons the thread and returns empty.
    public <T> Optional<T> runWithinLimit(String threadName, Supplier<T> work) {
        return awaitWithinLimit(startDaemon(threadName, work));
    }

    private static <T> FutureTask<T> startDaemon(String threadName, Supplier<T> work) {
        var task = new FutureTask<>(work::get);
        Thread.ofPlatform().daemon().name(threadName).start(task);
        return task;
    }

    private <T> Optional<T> awaitWithinLimit(FutureTask<T> task) {
        while (!searchControl.stopped() && elapsed().compareTo(maxDuration) < 0) {
            try {
                return Optional.of(
                        Uninterruptibles.getUninterruptibly(
                                task, POLL_MILLIS, TimeUnit.MILLISECONDS));
            } catch (TimeoutException _) {
                TerminalRunner.throwIfObsolete();
            } catch (ExecutionException e) {
                var cause = Objects.requireNonNull(e.getCause());
                Throwables.throwIfUnchecked(cause);
                throw new IllegalStateException(cause);
            }
        }
        return Optional.empty();
    }
}
