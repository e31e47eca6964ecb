package dev.ironwright.reports.explain;

import com.google.common.base.Throwables;

import dev.ironwright.explorer.steps.Watchdog;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/// Runs requests for explanations, which share one compilation. Their time limit is for model
/// code, so it starts again if it expires during or just after the compilation.
///
/// @param <C> the result of the compilation
public final class TimedRequests<C> {
    private static final Duration TIME_LIMIT = Duration.ofSeconds(30);

    private final FutureTask<C> compilation;
    private final Consumer<Throwable> failureListener;
    private final Duration timeLimit;
    private volatile boolean hasStartedCompiling;

    /// A request that has exceeded the time limit. No other starts until it ends.
    private volatile @Nullable Future<?> overdueTask;

    public TimedRequests(Callable<C> compiler, Consumer<Throwable> failureListener) {
        this(compiler, failureListener, TIME_LIMIT);
    }

    TimedRequests(Callable<C> compiler, Consumer<Throwable> failureListener, Duration timeLimit) {
        compilation = new FutureTask<>(compiler);
        this.failureListener = failureListener;
        this.timeLimit = timeLimit;
    }

    /// Returns the result of the compilation, which the first call runs.
    public C compiled() throws ExecutionException, InterruptedException {
        hasStartedCompiling = true;
        compilation.run();
        return compilation.get();
    }

    /// Runs a request. If it fails or takes too long, notifies the listener and returns empty.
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
            Thread.currentThread().interrupt();
        }
        return Optional.empty();
    }

    private <T> T await(Future<T> task)
            throws ExecutionException, InterruptedException, TimeoutException {
        while (true) {
            boolean wasCompiled = compilation.isDone();
            try {
                return task.get(timeLimit.toMillis(), TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                if (wasCompiled || !hasStartedCompiling) {
                    throw e;
                }
            }
        }
    }
}
