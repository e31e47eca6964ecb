package dev.ironwright.workbench.state;

import dev.ironwright.workbench.picture.ExecutionDiagrams;
import dev.ironwright.workbench.run.RunState;
import dev.ironwright.workbench.run.RunViewModel;

import java.util.Optional;

/// Keeps the diagrams up to date with the latest search.
record DiagramBinder(ExecutionDiagrams diagrams) {

    /// Derives the state machines from the latest search that began in the initial states.
    void bindToSearch(RunViewModel searchRun) {
        var stateMachineDiagram = diagrams.machineViewModel();
        searchRun
                .stateProperty()
                .subscribe(runState -> {
                    switch (runState) {
                        case RunState.Finished(var subject, var report, _)
                                when subject.prefixTrace().isEmpty() ->
                                stateMachineDiagram.showMachines(
                                        subject.modelNameOrPath(), Optional.of(report));
                        case RunState.Idle _, RunState.Restored _ ->
                                stateMachineDiagram.showMachines("", Optional.empty());
                        case RunState.Finished _, RunState.Running _, RunState.Crashed _ -> {}
                    }
                });
    }
}
