package dev.ironwright.workbench.services;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Progress;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// A cancellable background job that delivers only its latest run's results. Restarting or
/// dropping the job makes earlier runs stale: their progress, results and failures are ignored.
/// All methods and callbacks run on the JavaFX thread.
///
/// @param <P> the type of progress reports
public final class BackgroundJob<P> {

    private final Threads threads;
    private Run<P> latestRun;

    /// A cancellable computation with progress reports of type `P` and a result of type `R`.
    @FunctionalInterface
    public interface Work<P, R> {
        /// Runs until it has a result or `control` stops it.
        R run(Control control, Consumer<P> progress) throws Exception;
    }

    public BackgroundJob(Threads threads) {
        this.threads = threads;
        latestRun = new Run<>(_ -> {});
    }

    /// Returns a search listener that forwards only progress snapshots.
    public static Progress.Listener snapshots(Consumer<? super Progress.Snapshot> progress) {
        return event -> {
            if (event instanceof Progress.Snapshot snapshot) {
                progress.accept(snapshot);
            }
        };
    }

    /// Starts a run. An earlier run becomes stale, but is not stopped.
    ///
    /// @param progress receives the latest report; intermediate reports may be skipped
    /// @param onDone receives the result, after the last report
    public <R> void start(
            Work<P, R> work,
            Consumer<P> progress,
            Consumer<? super R> onDone,
            Consumer<Throwable> onFailure) {
        var run = new Run<>(progress);
        latestRun = run;
        add(() -> work.run(run.control, report -> queueProgress(run, report)), onDone, onFailure);
    }

    /// Starts a run that reports no progress. Earlier runs become stale.
    public <R> void start(
            Threads.Task<R> task, Consumer<? super R> onDone, Consumer<Throwable> onFailure) {
        start((_, _) -> task.run(), _ -> {}, onDone, onFailure);
    }

    /// Starts a run that reports no progress and sends failures to [Threads#failed].
    public <R> void start(Threads.Task<R> task, Consumer<? super R> onDone) {
        start(task, onDone, threads.failed());
    }

    /// Adds a task to the latest run, so that both become stale together.
    public <R> void add(
            Threads.Task<R> task, Consumer<? super R> onDone, Consumer<Throwable> onFailure) {
        var run = latestRun;
        threads.submit(
                task,
                result -> finishIfCurrent(run, () -> onDone.accept(result)),
                thrown -> finishIfCurrent(run, () -> onFailure.accept(thrown)));
    }

    /// Returns a test of whether the latest run is still current, for tasks whose side effects
    /// must be recorded even when they are stale.
    public BooleanSupplier stillCurrent() {
        var run = latestRun;
        return () -> run == latestRun;
    }

    /// Returns the latest run's control. A stopped run still delivers its partial result.
    public Control control() {
        return latestRun.control;
    }

    /// Stops the latest run and ignores its result.
    public void discard() {
        latestRun.control.stop();
        latestRun = new Run<>(_ -> {});
    }

    /// Posts a progress report from the worker thread to the JavaFX thread. At most one report
    /// is queued, to avoid flooding that thread.
    private void queueProgress(Run<P> run, P report) {
        if (run.pendingReport.getAndSet(report) == null) {
            threads.fx().execute(() -> deliverProgress(run));
        }
    }

    private void deliverProgress(Run<P> run) {
        var report = run.pendingReport.getAndSet(null);
        if (report != null && run == latestRun) {
            run.progress.accept(report);
        }
    }

    private void finishIfCurrent(Run<P> run, Runnable callback) {
        if (run == latestRun) {
            deliverProgress(run);
            callback.run();
        }
    }

    private static final class Run<P> {

        private final Control control = new Control();
        private final AtomicReference<@Nullable P> pendingReport = new AtomicReference<>();
        private final Consumer<P> progress;

        Run(Consumer<P> progress) {
            this.progress = progress;
        }
    }
}
