package dev.ironwright.explorer.steps;

import dev.ironwright.protocols.model.Mistake;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Detects model code that hangs. Each thread records its current call in a [Watch], and the
/// thread that waits for the result polls those records.
///
/// Java cannot stop a thread in an infinite loop, so model code runs on daemon threads, which
/// are abandoned when they hang.
public final class Watchdog {

    private static final long POLL_INTERVAL_MILLIS = 100;

    private static final long GRACE_NANOS = 1_000_000_000;

    private volatile Watch[] threadWatches = {};
    private volatile @Nullable BooleanSupplier shouldAbort;

    /// Returns a condition that is false for the next second, and then equals the given one. This
    /// lets short work finish although a limit has been reached.
    public static BooleanSupplier afterGracePeriod(BooleanSupplier condition) {
        long startNanos = System.nanoTime();
        return () -> System.nanoTime() - startNanos > GRACE_NANOS && condition.getAsBoolean();
    }

    /// See [ModelInvoker#runUnless].
    <T> Optional<T> runUnless(BooleanSupplier condition, Supplier<T> work) {
        var outerCondition = shouldAbort;
        shouldAbort = condition;
        try {
            return Optional.of(work.get());
        } catch (CallAbortedError _) {
            return Optional.empty();
        } finally {
            shouldAbort = outerCondition;
        }
    }

    void abortIfRequested() {
        var condition = shouldAbort;
        if (condition != null && condition.getAsBoolean()) {
            throw new CallAbortedError();
        }
    }

    /// Returns the watch of the current thread.
    @SuppressWarnings("ReferenceEquality")
    Watch currentThreadWatch() {
        for (var watch : threadWatches) {
            if (watch.thread() == Thread.currentThread()) {
                return watch;
            }
        }
        return newWatch();
    }

    private synchronized Watch newWatch() {
        var watch = new Watch(this);
        var liveWatches =
                Stream.of(threadWatches).filter(existingWatch -> existingWatch.thread().isAlive());
        threadWatches = Stream.concat(liveWatches, Stream.of(watch)).toArray(Watch[]::new);
        return watch;
    }

    /// Runs model code on the current thread, so that [#hangingCallSite] can report it.
    public <T> T runWatched(Supplier<Mistake.Site> siteSupplier, Supplier<T> modelCode) {
        var watch = currentThreadWatch();
        watch.enter(new Watch.LazySiteCall(siteSupplier));
        try {
            return modelCode.get();
        } finally {
            watch.leave();
        }
    }

    /// Returns the site of a call of [#runWatched] that has exceeded the timeout, if any.
    public Optional<Mistake.Site> hangingCallSite(Duration timeout) {
        return hangingCall(timeout.toNanos())
                .map(call -> ((Watch.LazySiteCall) call).siteSupplier().get());
    }

    /// Returns a call that has been running for longer than the given time, if any.
    Optional<Watch.ModelCall> hangingCall(long timeoutNanos) {
        return Stream.of(threadWatches)
                .flatMap(watch -> watch.hangingCall(timeoutNanos).stream())
                .findFirst();
    }

    /// Starts a task on a new daemon thread.
    public static <T> Future<T> startDaemon(String threadName, Callable<T> task) {
        var future = new FutureTask<>(task);
        Thread.ofPlatform().daemon().name(threadName).start(future);
        return future;
    }

    /// Runs a task on a new daemon thread, and returns its result, or empty after the timeout.
    ///
    /// @throws ExecutionException if the task throws
    public static <T> Optional<T> callWithTimeout(
            String threadName, Duration timeout, Callable<T> task)
            throws InterruptedException, ExecutionException {
        var future = new FutureTask<>(task);
        var thread = Thread.ofPlatform().daemon().name(threadName).start(future);
        var timer = new StepTimer();
        BooleanSupplier isWithinTimeout =
                () -> !timer.hasExceededTimeout(future, thread, timeout.toNanos());
        var _ = isWithinTimeout.getAsBoolean(); // Starts the timer.
        return await(future, isWithinTimeout) ? Optional.of(future.get()) : Optional.empty();
    }

    /// Waits until a task ends, normally or with an exception.
    ///
    /// @param keepWaiting called every 100 ms; it may throw to report a hang
    /// @return false if `keepWaiting` returned false first
    public static boolean await(Future<?> task, BooleanSupplier keepWaiting)
            throws InterruptedException {
        while (true) {
            try {
                task.get(POLL_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
                return true;
            } catch (ExecutionException _) {
                return true;
            } catch (TimeoutException _) {
                if (!keepWaiting.getAsBoolean()) {
                    return false;
                }
            }
        }
    }

    /// Returns the result of a task that has ended, or rethrows its exception.
    public static <T> T resultOf(Future<T> task) {
        if (task.state() == Future.State.SUCCESS) {
            return task.resultNow();
        }
        throw switch (task.exceptionNow()) {
            case RuntimeException cause -> cause;
            case Error cause -> throw cause;
            case Throwable cause -> new CompletionException(cause);
        };
    }
}
