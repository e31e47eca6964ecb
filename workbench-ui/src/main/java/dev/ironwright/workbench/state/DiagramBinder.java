package dev.ironwright.workbench.state;

import dev.ironwright.workbench.picture.ExecutionDiagrams;
import dev.ironwright.workbench.run.RunState;
import dev.ironwright.workbench.run.RunViewModel;
import dev.ironwright.workbench.trace.TraceViewModel;

import java.util.Optional;

/// Keeps the diagrams up to date with the latest search and the displayed trace.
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

    /// Makes the diagrams follow the displayed trace and its selected step.
    void bindToTrace(TraceViewModel trace) {
        trace.displayedTraceProperty()
                .subscribe(newValue ->
                        newValue.ifPresentOrElse(
                                displayedTrace ->
                                        diagrams.showTrace(
                                                displayedTrace.overviewSubject(),
                                                trace.selectedStateIndexProperty().get()),
                                diagrams::clear));
        trace.selectedStateIndexProperty()
                .subscribe(newValue -> diagrams.selectState(newValue.intValue()));
    }
}
