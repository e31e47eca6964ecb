package dev.ironwright.workbench.picture;

import dev.ironwright.reports.overview.TraceOverview;
import dev.ironwright.workbench.machine.StateMachineViewModel;
import dev.ironwright.workbench.services.Threads;

import java.util.List;
import java.util.Optional;

/// Keeps the strip, overview, state machine, custom picture and client history in sync with a
/// trace's selected state.
public final class ExecutionDiagrams {

    private final OverviewViewModel overviewViewModel;
    private final StateMachineViewModel machineViewModel;
    private final PictureViewModel pictureViewModel;
    private final PictureViewModel historyViewModel;
    private final StripViewModel strip;

    public ExecutionDiagrams(Threads threads) {
        overviewViewModel = new OverviewViewModel(threads);
        machineViewModel = new StateMachineViewModel(threads);
        pictureViewModel = new PictureViewModel(StateDrawingKind.PICTURE, threads);
        historyViewModel = new PictureViewModel(StateDrawingKind.HISTORY, threads);
        strip = new StripViewModel(threads);
    }

    public StripViewModel strip() {
        return strip;
    }

    public StateMachineViewModel machineViewModel() {
        return machineViewModel;
    }

    OverviewViewModel overviewViewModel() {
        return overviewViewModel;
    }

    PictureViewModel pictureViewModel() {
        return pictureViewModel;
    }

    PictureViewModel historyViewModel() {
        return historyViewModel;
    }

    /// Draws another execution.
    ///
    /// @param stateIndex the selected state
    public void showTrace(TraceOverview.Subject subject, int stateIndex) {
        var instance = subject.instance();
        var trace = subject.trace();
        strip.showTrace(subject, stateIndex);
        overviewViewModel.showTrace(Optional.of(subject));
        overviewViewModel.selectState(stateIndex);
        machineViewModel.setTrace(Optional.of(trace));
        machineViewModel.selectStep(stateIndex);
        pictureViewModel.showStates(Optional.of(instance), trace.states(), stateIndex);
        historyViewModel.showStates(Optional.of(instance), trace.states(), stateIndex);
    }

    /// Marks the suspects of a trace in its overview, or none.
    public void markSuspects(Optional<TraceOverview.Subject> analysedTrace) {
        overviewViewModel.markSuspects(analysedTrace);
    }

    public void clear() {
        strip.clear();
        overviewViewModel.showTrace(Optional.empty());
        machineViewModel.setTrace(Optional.empty());
        pictureViewModel.showStates(Optional.empty(), List.of(), 0);
        historyViewModel.showStates(Optional.empty(), List.of(), 0);
    }

    /// Draws this state of the execution.
    public void selectState(int stateIndex) {
        strip.selectState(stateIndex);
        overviewViewModel.selectState(stateIndex);
        machineViewModel.selectStep(stateIndex);
        pictureViewModel.selectState(stateIndex);
        historyViewModel.selectState(stateIndex);
    }
}
