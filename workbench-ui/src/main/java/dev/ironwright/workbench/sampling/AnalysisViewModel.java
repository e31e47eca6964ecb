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
    private final ReadOnlyStringWrapper doing = new ReadOnlyStringWrapper("");
    private final BooleanBinding working = doing.isNotEmpty();
    private final ReadOnlyObjectWrapper<List<ReportLine>> told =
            new ReadOnlyObjectWrapper<>(List.of());

    public AnalysisViewModel(Threads threads) {
        job = new BackgroundJob<>(threads);
    }

    /// How far it is; empty when nothing is asked.
    public ReadOnlyStringProperty doingProperty() {
        return doing.getReadOnlyProperty();
    }

    /// True until it has ended.
    public BooleanBinding working() {
        return working;
    }

    /// What came of it.
    public ReadOnlyObjectProperty<List<ReportLine>> toldProperty() {
        return told.getReadOnlyProperty();
    }

    /// Asks, unless something is being asked.
    ///
    /// @param what it is, in words, until there are figures
    /// @param work answers in lines, and reports how far it is in words
    public void ask(String what, BackgroundJob.Work<String, List<ReportLine>> work) {
        if (working.get()) {
            return;
        }
        told.set(List.of());
        doing.set(what);
        job.start(
                work,
                doing::set,
                this::end,
                thrown -> end(List.of(ReportLine.of(ReportLine.Style.BAD, text(thrown)))));
    }

    /// Ends it soon; it tells what it found by then.
    public void cancel() {
        job.control().stop();
    }

    /// Forgets what was told, and what is being asked.
    public void clear() {
        job.drop();
        doing.set("");
        told.set(List.of());
    }

    private void end(List<ReportLine> answer) {
        told.set(answer);
        doing.set("");
    }

    private static String text(Throwable thrown) {
        return String.valueOf(thrown.getMessage());
    }
}
