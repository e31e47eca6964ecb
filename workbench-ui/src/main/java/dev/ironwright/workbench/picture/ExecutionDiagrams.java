package dev.ironwright.workbench.picture;

import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.workbench.machine.StateMachineViewModel;
import dev.ironwright.workbench.services.Threads;

import java.util.List;
import java.util.Optional;

/// Keeps the state machine, custom picture and client history in sync with a trace's selected
/// state.
public final class ExecutionDiagrams {

    private final StateMachineViewModel machineViewModel;
    private final PictureViewModel pictureViewModel;
    private final PictureViewModel historyViewModel;

    public ExecutionDiagrams(Threads threads) {
        machineViewModel = new StateMachineViewModel(threads);
        pictureViewModel = new PictureViewModel(StateDrawingKind.PICTURE, threads);
        historyViewModel = new PictureViewModel(StateDrawingKind.HISTORY, threads);
    }

    public StateMachineViewModel machineViewModel() {
        return machineViewModel;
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
    public void showTrace(Instance instance, Trace trace, int stateIndex) {
        machineViewModel.setTrace(Optional.of(trace));
        machineViewModel.selectStep(stateIndex);
        pictureViewModel.showStates(Optional.of(instance), trace.states(), stateIndex);
        historyViewModel.showStates(Optional.of(instance), trace.states(), stateIndex);
    }

    public void clear() {
        machineViewModel.setTrace(Optional.empty());
        pictureViewModel.showStates(Optional.empty(), List.of(), 0);
        historyViewModel.showStates(Optional.empty(), List.of(), 0);
    }

    /// Draws this state of the execution.
    public void selectState(int stateIndex) {
        machineViewModel.selectStep(stateIndex);
        pictureViewModel.selectState(stateIndex);
        historyViewModel.selectState(stateIndex);
    }
}
