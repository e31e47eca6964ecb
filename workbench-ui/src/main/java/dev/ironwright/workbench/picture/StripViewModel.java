package dev.ironwright.workbench.picture;

import dev.ironwright.diagrams.picture.LogTable;
import dev.ironwright.diagrams.picture.Strip;
import dev.ironwright.reports.overview.TraceOverview;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Threads;

import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

import java.util.List;

/// The strip of an execution and the logs of its selected state, computed in the background.
public final class StripViewModel {

    /// The strip, with the logs of each state.
    public record Content(Strip strip, List<LogTable> logsByState, int stateIndex) {
        static final Content EMPTY = new Content(Strip.EMPTY, List.of(LogTable.EMPTY), 0);

        public LogTable logs() {
            return logsByState.get(stateIndex);
        }

        Content at(int index) {
            return new Content(strip, logsByState, Math.clamp(index, 0, logsByState.size() - 1));
        }
    }

    private final ReadOnlyObjectWrapper<Content> content =
            new ReadOnlyObjectWrapper<>(Content.EMPTY);
    private final BackgroundJob<Void> job;
    private int selectedIndex;
    private boolean isLoading;

    StripViewModel(Threads threads) {
        job = new BackgroundJob<>(threads);
    }

    /// Observe it with an invalidation listener: comparing two values would read every log.
    public ReadOnlyObjectProperty<Content> contentProperty() {
        return content.getReadOnlyProperty();
    }

    void showTrace(TraceOverview.Subject subject, int stateIndex) {
        selectedIndex = stateIndex;
        isLoading = true;
        job.start(
                () ->
                        new Content(
                                Strip.of(subject),
                                LogTable.ofStates(subject.instance(), subject.trace().states()),
                                0),
                loaded -> {
                    isLoading = false;
                    content.set(loaded.at(selectedIndex));
                });
    }

    void selectState(int stateIndex) {
        selectedIndex = stateIndex;
        if (!isLoading) {
            content.set(content.get().at(stateIndex));
        }
    }

    void clear() {
        job.discardRun();
        isLoading = false;
        content.set(Content.EMPTY);
    }
}
