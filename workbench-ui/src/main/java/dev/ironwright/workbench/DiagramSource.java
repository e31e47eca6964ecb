package dev.ironwright.workbench;

import dev.ironwright.workbench.picture.ExecutionDiagrams;
import dev.ironwright.workbench.run.RunState;
import dev.ironwright.workbench.run.RunViewModel;
import dev.ironwright.workbench.trace.TraceViewModel;

import java.util.Optional;

/// Keeps the diagrams up to date with the latest search and the displayed trace.
record DiagramSource(ExecutionDiagrams diagrams) {

    /// Derives the state machines from the latest search that began in the initial states.
    void bindToSearch(RunViewModel run) {
        var machine = diagrams.machine();
        run.stateProperty()
                .subscribe(state -> {
                    switch (state) {
                        case RunState.Finished(var subject, var report, _)
                                when subject.prefix().isEmpty() ->
                                machine.show(subject.modelNameOrPath(), Optional.of(report));
                        case RunState.Idle _ -> machine.show("", Optional.empty());
                        case RunState.Finished _, RunState.Running _, RunState.Crashed _ -> {}
                    }
                });
    }

    /// Makes the diagrams follow the displayed trace and its selected step.
    void bindToTrace(TraceViewModel trace) {
        trace.displayedTraceProperty()
                .subscribe(value ->
                        value.ifPresentOrElse(
                                it ->
                                        diagrams.show(
                                                it.subject().instance(),
                                                it.trace(),
                                                trace.selectedProperty().get()),
                                diagrams::clear));
        trace.selectedProperty().subscribe(value -> diagrams.select(value.intValue()));
    }
}
