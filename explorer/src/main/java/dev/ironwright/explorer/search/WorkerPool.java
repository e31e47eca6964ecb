package dev.ironwright.explorer.search;

import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.steps.Watchdog;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.model.MistakeException;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/// The thread pool of a search. Waiting for a task also detects model code that hangs, whose
/// thread is then abandoned; see [Watchdog].
public final class WorkerPool implements AutoCloseable {

    private final Tables transitionTables;
    private final Plan plan;
    private final ExecutorService executor;
    private final Runnable onTermination;

    /// The number of unfinished tasks, plus one until the pool is closed.
    private final AtomicInteger unfinishedTaskCount = new AtomicInteger(1);

    /// @param onTermination runs once the pool is closed and all tasks have finished; never
    ///   runs if a step hangs
    public WorkerPool(Tables transitionTables, Plan plan, Runnable onTermination) {
        this.transitionTables = transitionTables;
        this.plan = plan;
        this.onTermination = onTermination;
        executor =
                Executors.newFixedThreadPool(
                        plan.workers(),
                        Thread.ofPlatform().daemon().name("explorer-", 0).factory());
    }

    public <T> CompletableFuture<T> submit(Callable<T> task) {
        var resultFuture = new CompletableFuture<T>();
        unfinishedTaskCount.incrementAndGet();
        executor.execute(() -> {
            try {
                resultFuture.complete(task.call());
            } catch (Throwable thrown) {
                resultFuture.completeExceptionally(thrown);
            } finally {
                onTaskFinished();
            }
        });
        return resultFuture;
    }

    /// Runs all tasks and returns their results in order.
    ///
    /// @throws MistakeException if a step exceeds the plan's step timeout
    public <T> List<T> runAll(List<Callable<T>> tasks) {
        return awaitAll(tasks.stream().map(this::submit).toList(), () -> {});
    }

    /// Waits until all tasks have ended, even if one fails, and returns their results in order.
    public <T> List<T> awaitAll(List<CompletableFuture<T>> taskFutures, Runnable tick) {
        var allTasksDone =
                CompletableFuture.allOf(taskFutures.toArray(CompletableFuture<?>[]::new));
        await(allTasksDone.handle((_, _) -> true), tick);
        return taskFutures.stream().map(task -> await(task, () -> {})).toList();
    }

    /// Runs a task on the calling thread, which must belong to this pool, and on all others.
    public void runOnAllThreads(Runnable task) {
        var backgroundTasks =
                IntStream.range(1, plan.workers())
                        .mapToObj(_ -> submit(Executors.callable(task)))
                        .toList();
        try {
            task.run();
        } finally {
            backgroundTasks.forEach(backgroundTask -> await(backgroundTask, () -> {}));
        }
    }

    private void onTaskFinished() {
        if (unfinishedTaskCount.decrementAndGet() == 0) {
            onTermination.run();
        }
    }

    /// Runs a task on one of the threads and waits for it.
    public <T> T callAndWait(Callable<T> task, Runnable periodicCallback) {
        return await(submit(task), periodicCallback);
    }

    /// Runs a task without a result on one of the threads and waits for it.
    public void runAndWait(Runnable task, Runnable periodicCallback) {
        var _ = callAndWait(Executors.callable(task), periodicCallback);
    }

    /// Waits for a task, calling `periodicCallback` every 100 ms.
    ///
    /// @throws MistakeException if a step exceeds the plan's step timeout
    public <T> T await(CompletableFuture<T> task, Runnable periodicCallback) {
        try {
            var _ = Watchdog.await(task, () -> pollForHang(periodicCallback));
            return Watchdog.resultOf(task);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CompletionException(e);
        }
    }

    /// Runs the periodic task and checks for hung model code. Always returns true.
    ///
    /// @throws MistakeException if a step of the model exceeds the step timeout
    private boolean pollForHang(Runnable periodicCallback) {
        periodicCallback.run();
        var hangError = transitionTables.hanging(plan.stepTime().toNanos());
        if (hangError.isPresent()) {
            throw new MistakeException(hangError.get());
        }
        return true;
    }

    @Override
    public void close() {
        executor.shutdown();
        onTaskFinished();
    }
}
