package dev.ironwright.workbench.claims;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Progress;
import dev.ironwright.invariants.report.Words;
import dev.ironwright.workbench.run.Subject;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Services;
import dev.ironwright.workbench.services.Threads;

import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;

import java.time.Duration;
import java.util.function.Consumer;

/// Runs the Claims page's searches in the background, one at a time.
final class ClaimSearch {

    private final Services.Check check;
    private final BackgroundJob<Progress.Snapshot> job;
    private final ReadOnlyStringWrapper progress = new ReadOnlyStringWrapper("");

    ClaimSearch(Services.Check check, Threads threads) {
        this.check = check;
        job = new BackgroundJob<>(threads);
    }

    /// The search's progress, such as `12,345 states`; empty until the first report.
    ReadOnlyStringProperty progressProperty() {
        return progress.getReadOnlyProperty();
    }

    /// Starts a search. The previous one must have ended.
    void start(Subject subject, Consumer<Evidence> onDone, Consumer<Throwable> onFailure) {
        progress.set("");
        job.start(
                (control, progress) -> runSearch(subject, control, progress),
                this::showProgress,
                onDone,
                onFailure);
    }

    /// Asks the search to stop. It still delivers its partial result.
    void cancel() {
        job.control().stop();
    }

    private Evidence runSearch(
            Subject subject, Control control, Consumer<Progress.Snapshot> progress) {
        long start = System.nanoTime();
        var result = check.check(subject.request(), control, BackgroundJob.snapshots(progress));
        return new Evidence(subject, result, Duration.ofNanos(System.nanoTime() - start));
    }

    private void showProgress(Progress.Snapshot snapshot) {
        progress.set(Words.count(snapshot.census().distinct()) + " states");
    }
}
