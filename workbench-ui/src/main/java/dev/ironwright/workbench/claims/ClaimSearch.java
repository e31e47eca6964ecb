package dev.ironwright.workbench.claims;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Progress;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.run.LongSearch;
import dev.ironwright.workbench.services.BackendServices;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Threads;

import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;

import java.time.Duration;
import java.util.function.Consumer;

/// Runs the Claims page's searches in the background, one at a time.
final class ClaimSearch {

    private final BackendServices.CheckService checkService;
    private final BackgroundJob<Progress.Snapshot> job;
    private final ReadOnlyStringWrapper progressText = new ReadOnlyStringWrapper("");

    private final LongSearch longSearch = new LongSearch();

    ClaimSearch(BackendServices.CheckService checkService, Threads threads) {
        this.checkService = checkService;
        job = new BackgroundJob<>(threads);
    }

    /// The search's progress, such as `12,345 states`; empty until the first report.
    ReadOnlyStringProperty progressProperty() {
        return progressText.getReadOnlyProperty();
    }

    LongSearch longSearch() {
        return longSearch;
    }

    /// Starts a search. The previous one must have ended.
    void start(
            ConfiguredModel subject,
            Consumer<SearchEvidence> onDone,
            Consumer<Throwable> onFailure) {
        progressText.set("");
        longSearch.reset();
        job.start(
                (control, progressSink) -> runSearch(subject, control, progressSink),
                snapshot -> showProgress(subject, snapshot),
                onDone,
                onFailure);
    }

    /// Asks the search to stop. It still delivers its partial result.
    void cancel() {
        job.stopControl().stop();
    }

    private SearchEvidence runSearch(
            ConfiguredModel subject, Control control, Consumer<Progress.Snapshot> progressSink) {
        long startNanos = System.nanoTime();
        var livenessReport =
                checkService.check(
                        subject.checkRequest(),
                        control,
                        BackgroundJob.snapshotListener(progressSink));
        return new SearchEvidence(
                subject, livenessReport, Duration.ofNanos(System.nanoTime() - startNanos));
    }

    private void showProgress(ConfiguredModel subject, Progress.Snapshot snapshot) {
        longSearch.onProgress(subject, snapshot);
        progressText.set(TextFormat.formatCount(snapshot.census().distinct()) + " states");
    }
}
