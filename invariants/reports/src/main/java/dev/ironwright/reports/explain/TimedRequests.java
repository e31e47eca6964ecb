package dev.ironwright.reports.explain;

import com.google.common.base.Throwables;

import dev.ironwright.explorer.steps.Watchdog;
import dev.ironwright.protocols.loader.MemoryCompiler;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/// Runs requests for explanations, which share their compilations. Their time limit is for model
/// code, so it starts again if it expires during or just after a compilation.
///
/// @param <C> the result of the first compilation
public final class TimedRequests<C> {
    private static final Duration TIME_LIMIT = Duration.ofSeconds(30);

    private final Callable<C> compiler;
    private final Consumer<Throwable> failureListener;
    private final Duration timeLimit;
    private final ReentrantLock compilerLock = new ReentrantLock();
    private final AtomicInteger finishedCompilations = new AtomicInteger();
    private volatile @Nullable Future<C> firstCompilation;

    /// A request that has exceeded the time limit. No other starts until it ends.
    private volatile @Nullable Future<?> overdueTask;

    public TimedRequests(Callable<C> compiler, Consumer<Throwable> failureListener) {
        this(compiler, failureListener, TIME_LIMIT);
    }

    TimedRequests(Callable<C> compiler, Consumer<Throwable> failureListener, Duration timeLimit) {
        this.compiler = compiler;
        this.failureListener = failureListener;
        this.timeLimit = timeLimit;
    }

    /// Returns the result of the first compilation, which the first call runs.
    public C compiled() throws ExecutionException, InterruptedException {
        var known = firstCompilation;
        return (known != null ? known : compile(this::compileOnce)).get();
    }

    private Future<C> compileOnce() {
        var known = firstCompilation;
        if (known != null) {
            return known;
        }
        var task = new FutureTask<>(compiler);
        task.run();
        // A cancellation is no fault of the code, so the next request tries again.
        if (!Thread.currentThread().isInterrupted()) {
            firstCompilation = task;
        }
        return task;
    }

    /// Runs a compilation for a request, after any other has ended.
    <T> T compile(Callable<T> compilation) throws ExecutionException, InterruptedException {
        compilerLock.lockInterruptibly();
        try {
            return MemoryCompiler.interruptibly(compilation);
        } catch (Exception e) {
            throw new ExecutionException(e);
        } finally {
            finishedCompilations.incrementAndGet();
            compilerLock.unlock();
        }
    }

    /// Runs a request. If it fails or takes too long, notifies the listener and returns empty. An
    /// interrupt of the caller, as when the window closes, cancels the request's compilation.
    public <T> Optional<T> attempt(Callable<Optional<T>> request) {
        var overdue = overdueTask;
        if (overdue != null && !overdue.isDone()) {
            return Optional.empty();
        }
        var task = Watchdog.startDaemon("explainer", request);
        try {
            return await(task);
        } catch (ExecutionException e) {
            failureListener.accept(Throwables.getRootCause(e));
        } catch (TimeoutException e) {
            overdueTask = task;
            failureListener.accept(e);
        } catch (InterruptedException _) {
            task.cancel(true);
            Thread.currentThread().interrupt();
        }
        return Optional.empty();
    }

    private <T> T await(Future<T> task)
            throws ExecutionException, InterruptedException, TimeoutException {
        while (true) {
            int finishedBefore = finishedCompilations.get();
            try {
                return task.get(timeLimit.toMillis(), TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                if (!compilerLock.isLocked() && finishedCompilations.get() == finishedBefore) {
                    throw e;
                }
            }
        }
    }
}
