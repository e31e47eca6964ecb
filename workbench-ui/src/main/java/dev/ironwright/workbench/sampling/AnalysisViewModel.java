package dev.ironwright.workbench.sampling;

import dev.ironwright.explorer.Control;
import dev.ironwright.protocols.Values;
import dev.ironwright.workbench.claims.ReportLine;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Threads;

import javafx.beans.binding.BooleanBinding;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;

import java.util.List;
import java.util.function.Function;

/// Runs one cancellable analysis in the background and holds its progress and report.
public final class AnalysisViewModel {

    private final BackgroundJob<String> analysisJob;
    private final ReadOnlyStringWrapper progressMessage = new ReadOnlyStringWrapper("");
    private final BooleanBinding isBusy = progressMessage.isNotEmpty();
    private final ReadOnlyObjectWrapper<List<ReportLine>> reportLines =
            new ReadOnlyObjectWrapper<>(List.of());

    private final ReadOnlyBooleanWrapper isOutdated = new ReadOnlyBooleanWrapper();

    public AnalysisViewModel(Threads threads) {
        analysisJob = new BackgroundJob<>(threads);
    }

    /// The progress message, or an empty string if no analysis is running.
    public ReadOnlyStringProperty progressMessageProperty() {
        return progressMessage.getReadOnlyProperty();
    }

    /// True while an analysis is running.
    public BooleanBinding isBusy() {
        return isBusy;
    }

    /// The report of the last analysis.
    public ReadOnlyObjectProperty<List<ReportLine>> reportLinesProperty() {
        return reportLines.getReadOnlyProperty();
    }

    /// Starts an analysis, unless one is running.
    ///
    /// @param initialMessage the message to show until the first progress report
    public void startAnalysis(
            String initialMessage,
            BackgroundJob.CancellableWork<String, List<ReportLine>> analysisWork) {
        startAnalysis(initialMessage, analysisWork, lines -> lines);
    }

    /// Starts an analysis whose result is more than its report, unless one is running.
    ///
    /// @param onResult receives the result on the JavaFX thread, and returns the report
    <R> void startAnalysis(
            String initialMessage,
            BackgroundJob.CancellableWork<String, R> analysisWork,
            Function<R, List<ReportLine>> onResult) {
        if (isBusy.get()) {
            return;
        }
        reportLines.set(List.of());
        isOutdated.set(false);
        progressMessage.set(initialMessage);
        analysisJob.start(
                analysisWork,
                progressMessage::set,
                result -> showReport(onResult.apply(result)),
                failure ->
                        showReport(
                                List.of(
                                        ReportLine.of(
                                                ReportLine.Style.BAD, errorMessage(failure)))));
    }

    /// Shows a finding of the run with this control until its report arrives. This method may be
    /// called on any thread.
    void postFinding(Control runControl, ReportLine line) {
        post(runControl, () -> reportLines.set(Values.append(reportLines.get(), line)));
    }

    /// Runs a callback on the JavaFX thread, unless the run with this control has ended by then.
    void post(Control runControl, Runnable callback) {
        analysisJob.post(
                runControl,
                () -> {
                    if (isBusy.get()) {
                        callback.run();
                    }
                });
    }

    /// True if the model or its settings have changed since the analysis started.
    public ReadOnlyBooleanProperty outdatedProperty() {
        return isOutdated.getReadOnlyProperty();
    }

    void markOutdated() {
        isOutdated.set(isBusy.get() || !reportLines.get().isEmpty());
    }

    /// Asks the analysis to stop. It still delivers its partial report.
    public void cancel() {
        analysisJob.stopControl().stop();
    }

    /// Discards the report and any running analysis.
    public void clear() {
        analysisJob.discardRun();
        isOutdated.set(false);
        progressMessage.set("");
        reportLines.set(List.of());
    }

    private void showReport(List<ReportLine> lines) {
        reportLines.set(lines);
        progressMessage.set("");
    }

    private static String errorMessage(Throwable failure) {
        return String.valueOf(failure.getMessage());
    }
}
