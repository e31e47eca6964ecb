package dev.ironwright.workbench.picture;

import dev.ironwright.diagrams.picture.OverviewTable;
import dev.ironwright.reports.overview.TraceOverview;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Threads;

import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

import java.util.Optional;

/// Computes the overview of a trace in the background, but only while its view is visible.
final class OverviewViewModel {

    private final BackgroundJob<Void> job;
    private final ReadOnlyObjectWrapper<Optional<OverviewTable>> table =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyObjectWrapper<Integer> selectedStateIndex =
            new ReadOnlyObjectWrapper<>(0);
    private Optional<TraceOverview.Subject> subject = Optional.empty();
    private Optional<TraceOverview.Subject> analysedTrace = Optional.empty();
    private Optional<String> groupField = Optional.empty();
    private boolean isViewVisible;
    private boolean isUpToDate;

    OverviewViewModel(Threads threads) {
        job = new BackgroundJob<>(threads);
    }

    /// The table of the current trace, once it is ready.
    ReadOnlyObjectProperty<Optional<OverviewTable>> tableProperty() {
        return table.getReadOnlyProperty();
    }

    ReadOnlyObjectProperty<Integer> selectedStateIndexProperty() {
        return selectedStateIndex.getReadOnlyProperty();
    }

    /// Shows another trace, or nothing. The chosen grouping lasts while the instance is the same.
    void showTrace(Optional<TraceOverview.Subject> newSubject) {
        if (newSubject.equals(subject)) {
            return;
        }
        if (!newSubject
                .map(TraceOverview.Subject::instance)
                .equals(subject.map(TraceOverview.Subject::instance))) {
            groupField = Optional.empty();
        }
        subject = newSubject;
        table.set(Optional.empty());
        invalidate();
    }

    /// Marks and unfolds the suspects of a trace whenever that trace is shown.
    void markSuspects(Optional<TraceOverview.Subject> newAnalysedTrace) {
        var before = markedSubject();
        analysedTrace = newAnalysedTrace;
        if (!markedSubject().equals(before)) {
            invalidate();
        }
    }

    private Optional<TraceOverview.Subject> markedSubject() {
        return subject.map(it -> it.withSuspectsOf(analysedTrace));
    }

    void selectState(int stateIndex) {
        selectedStateIndex.set(stateIndex);
    }

    /// Groups the rows by a field, or not at all if its name is empty.
    void groupBy(String field) {
        groupField = Optional.of(field);
        invalidate();
    }

    void setVisible(boolean isVisible) {
        isViewVisible = isVisible;
        computeIfVisible();
    }

    private void invalidate() {
        job.discardRun();
        isUpToDate = false;
        computeIfVisible();
    }

    private void computeIfVisible() {
        if (isViewVisible && !isUpToDate && subject.isPresent()) {
            isUpToDate = true;
            var shown = markedSubject().orElseThrow();
            var field = groupField;
            job.start(() -> Optional.of(OverviewTable.of(shown, field)), table::set);
        }
    }
}
