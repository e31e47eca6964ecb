package dev.ironwright.workbench.sampling;

import dev.ironwright.workbench.claims.ReportLine;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Threads;

import javafx.beans.binding.BooleanBinding;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;

import java.util.List;

/// Runs one cancellable analysis in the background and holds its progress and report.
public final class AnalysisViewModel {

    private final BackgroundJob<String> job;
    private final ReadOnlyStringWrapper status = new ReadOnlyStringWrapper("");
    private final BooleanBinding busy = status.isNotEmpty();
    private final ReadOnlyObjectWrapper<List<ReportLine>> report =
            new ReadOnlyObjectWrapper<>(List.of());

    public AnalysisViewModel(Threads threads) {
        job = new BackgroundJob<>(threads);
    }

    /// The progress message, or an empty string if no analysis is running.
    public ReadOnlyStringProperty statusProperty() {
        return status.getReadOnlyProperty();
    }

    /// True while an analysis is running.
    public BooleanBinding isBusy() {
        return busy;
    }

    /// The report of the last analysis.
    public ReadOnlyObjectProperty<List<ReportLine>> reportProperty() {
        return report.getReadOnlyProperty();
    }

    /// Starts an analysis, unless one is running.
    ///
    /// @param initialStatus the message to show until the first progress report
    public void start(String initialStatus, BackgroundJob.Work<String, List<ReportLine>> work) {
        if (busy.get()) {
            return;
        }
        report.set(List.of());
        status.set(initialStatus);
        job.start(
                work,
                status::set,
                this::finish,
                thrown -> finish(List.of(ReportLine.of(ReportLine.Style.BAD, text(thrown)))));
    }

    /// Asks the analysis to stop. It still delivers its partial report.
    public void cancel() {
        job.control().stop();
    }

    /// Discards the report and any running analysis.
    public void clear() {
        job.discard();
        status.set("");
        report.set(List.of());
    }

    private void finish(List<ReportLine> lines) {
        report.set(lines);
        status.set("");
    }

    private static String text(Throwable thrown) {
        return String.valueOf(thrown.getMessage());
    }
}
