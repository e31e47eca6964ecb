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

    private static final long LOOK_MILLIS = 50;

    private final long start = System.nanoTime();
    private final Duration most;
    private final Control control;

    public TimeLimit(Duration most, Control control) {
        this.most = most;
        this.control = control;
    }

    /// For a command that an interrupt ends while its model is loaded.
    public TimeLimit(Duration most) {
        this(most, new Control());
    }

    /// Loads a model, or throws a [Failure] if the time limit expires first.
    public <T> T load(Supplier<T> work) {
        return wait("loading", work).orElseThrow(() -> Failure.timedOut());
    }

    public Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - start);
    }

    /// What is left; never less than a millisecond.
    public Duration left() {
        var left = most.minus(elapsed());
        return left.toMillis() < 1 ? Duration.ofMillis(1) : left;
    }

    /// Runs uninterruptible work, such as compiling, on a daemon thread. On timeout or
    /// cancellation, abandons the thread and returns empty.
    public <T> Optional<T> wait(String name, Supplier<T> work) {
        var task = new FutureTask<>(work::get);
        Thread.ofPlatform().daemon().name(name).start(task);
        while (!control.stopped() && elapsed().compareTo(most) < 0) {
            try {
                return Optional.of(
                        Uninterruptibles.getUninterruptibly(
                                task, LOOK_MILLIS, TimeUnit.MILLISECONDS));
            } catch (TimeoutException _) {
                // Check the limits again.
            } catch (ExecutionException e) {
                var cause = Objects.requireNonNull(e.getCause());
                Throwables.throwIfUnchecked(cause);
                throw new IllegalStateException(cause);
            }
        }
        return Optional.empty();
    }
}
