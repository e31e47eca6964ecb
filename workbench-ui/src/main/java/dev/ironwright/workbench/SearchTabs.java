package dev.ironwright.workbench;

import dev.ironwright.invariants.report.diagram.Exported;
import dev.ironwright.workbench.machine.MachineView;
import dev.ironwright.workbench.sampling.AnalysisTabs;
import dev.ironwright.workbench.source.SourceView;

import javafx.scene.control.Tab;

import java.util.function.Consumer;

/// Connects the analysis tabs, such as size estimation and simulation, to their commands.
final class SearchTabs {

    private SearchTabs() {}

    static Tab[] of(
            WorkbenchViewModel model,
            Commands commands,
            SourceView source,
            Consumer<Exported<?>> save) {
        var analyses = model.analyses();
        return new Tab[] {
            AnalysisTabs.estimation(
                    analyses.estimation(), commands.runs().estimate(), model::openTrace),
            AnalysisTabs.simulation(
                    analyses.simulation(),
                    analyses.form(),
                    commands.runs().simulate(),
                    model::openTrace),
            stateMachineTab(model, save),
            AnalysisTabs.mutation(
                    analyses,
                    commands.modelCommands().mutate(),
                    location -> {
                        model.pageProperty().set(WorkbenchViewModel.Page.MODEL);
                        source.jump(location.file(), location.line(), 1);
                    }),
            AnalysisTabs.generation(
                    analyses.generation(), commands.modelCommands().generate(), model::openTrace)
        };
    }

    /// Creates the Trace page's tab that reduces a trace to atomic steps.
    static Tab atomicStepsTab(WorkbenchViewModel model, Commands commands) {
        return AnalysisTabs.reduction(
                model.analyses().reduction(), commands.modelCommands().reduce(), model::openTrace);
    }

    private static Tab stateMachineTab(WorkbenchViewModel model, Consumer<Exported<?>> save) {
        var tab = new Tab("State machine");
        tab.setContent(new MachineView(model.diagrams().machine(), save, tab.selectedProperty()));
        return tab;
    }
}
