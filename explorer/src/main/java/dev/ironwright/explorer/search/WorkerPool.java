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

    private final Tables tables;
    private final Plan plan;
    private final ExecutorService threads;
    private final Runnable onTermination;

    /// The number of unfinished tasks, plus one until the pool is closed.
    private final AtomicInteger unfinishedCount = new AtomicInteger(1);

    /// @param onTermination runs once the pool is closed and all tasks have finished; never
    ///   runs if a step hangs
    public WorkerPool(Tables tables, Plan plan, Runnable onTermination) {
        this.tables = tables;
        this.plan = plan;
        this.onTermination = onTermination;
        threads =
                Executors.newFixedThreadPool(
                        plan.workers(),
                        Thread.ofPlatform().daemon().name("explorer-", 0).factory());
    }

    public <T> CompletableFuture<T> start(Callable<T> task) {
        var resultFuture = new CompletableFuture<T>();
        unfinishedCount.incrementAndGet();
        threads.execute(() -> {
            try {
                resultFuture.complete(task.call());
            } catch (Throwable thrown) {
                resultFuture.completeExceptionally(thrown);
            } finally {
                taskFinished();
            }
        });
        return resultFuture;
    }

    /// Runs all tasks and returns their results in order.
    ///
    /// @throws MistakeException if a step exceeds the plan's step timeout
    public <T> List<T> all(List<Callable<T>> tasks) {
        return awaitAll(tasks.stream().map(this::start).toList(), () -> {});
    }

    /// Waits until all tasks have ended, even if one fails, and returns their results in order.
    public <T> List<T> awaitAll(List<CompletableFuture<T>> taskFutures, Runnable tick) {
        var allTasksDone =
                CompletableFuture.allOf(taskFutures.toArray(CompletableFuture<?>[]::new));
        await(allTasksDone.handle((_, _) -> true), tick);
        return taskFutures.stream().map(task -> await(task, () -> {})).toList();
    }

    /// Runs a task on the calling thread, which must belong to this pool, and on all others.
    public void share(Runnable task) {
        var backgroundTasks =
                IntStream.range(1, plan.workers())
                        .mapToObj(_ -> start(Executors.callable(task)))
                        .toList();
        try {
            task.run();
        } finally {
            backgroundTasks.forEach(other -> await(other, () -> {}));
        }
    }

    private void taskFinished() {
        if (unfinishedCount.decrementAndGet() == 0) {
            onTermination.run();
        }
    }

    /// Runs a task on one of the threads and waits for it.
    public <T> T call(Callable<T> task, Runnable tick) {
        return await(start(task), tick);
    }

    /// Runs a task without a result on one of the threads and waits for it.
    public void run(Runnable task, Runnable tick) {
        var _ = call(Executors.callable(task), tick);
    }

    /// Waits for a task, calling `tick` every 100 ms.
    ///
    /// @throws MistakeException if a step exceeds the plan's step timeout
    public <T> T await(CompletableFuture<T> task, Runnable tick) {
        try {
            var _ = Watchdog.await(task, () -> poll(tick));
            return Watchdog.resultOf(task);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CompletionException(e);
        }
    }

    /// Runs the periodic task and checks for hung model code. Always returns true.
    ///
    /// @throws MistakeException if a step of the model exceeds the step timeout
    private boolean poll(Runnable tick) {
        tick.run();
        var hang = tables.hanging(plan.stepTime().toNanos());
        if (hang.isPresent()) {
            throw new MistakeException(hang.get());
        }
        return true;
    }

    @Override
    public void close() {
        threads.shutdown();
        taskFinished();
    }
}
