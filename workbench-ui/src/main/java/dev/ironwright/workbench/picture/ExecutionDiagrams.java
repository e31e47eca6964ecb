package dev.ironwright.workbench.picture;

import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.workbench.machine.MachineViewModel;
import dev.ironwright.workbench.services.Threads;

import java.util.List;
import java.util.Optional;

/// Keeps the state machine, custom picture and client history in sync with a trace's selected
/// state.
public final class ExecutionDiagrams {

    private final MachineViewModel machine;
    private final PictureViewModel pictures;
    private final PictureViewModel histories;

    public ExecutionDiagrams(Threads threads) {
        machine = new MachineViewModel(threads);
        pictures = new PictureViewModel(StateDrawings.PICTURE, threads);
        histories = new PictureViewModel(StateDrawings.HISTORY, threads);
    }

    public MachineViewModel machine() {
        return machine;
    }

    PictureViewModel pictures() {
        return pictures;
    }

    PictureViewModel histories() {
        return histories;
    }

    /// Draws another execution.
    ///
    /// @param stateIndex the selected state
    public void show(Instance instance, Trace trace, int stateIndex) {
        machine.setTrace(Optional.of(trace));
        machine.select(stateIndex);
        pictures.show(Optional.of(instance), trace.states(), stateIndex);
        histories.show(Optional.of(instance), trace.states(), stateIndex);
    }

    public void clear() {
        machine.setTrace(Optional.empty());
        pictures.show(Optional.empty(), List.of(), 0);
        histories.show(Optional.empty(), List.of(), 0);
    }

    /// Draws this state of the execution.
    public void select(int stateIndex) {
        machine.select(stateIndex);
        pictures.select(stateIndex);
        histories.select(stateIndex);
    }
}
