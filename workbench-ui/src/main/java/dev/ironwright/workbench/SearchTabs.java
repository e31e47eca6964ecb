package dev.ironwright.workbench;

import dev.ironwright.workbench.commands.WorkbenchCommands;
import dev.ironwright.workbench.sampling.AnalysisTabs;
import dev.ironwright.workbench.session.WorkbenchViewModel;
import dev.ironwright.workbench.source.SourceView;
import dev.ironwright.workbench.state.Page;

import javafx.scene.control.Tab;

/// Connects the analysis tabs, such as size estimation and simulation, to their commands.
final class SearchTabs {

    private SearchTabs() {}

    static Tab[] createAnalysisTabs(
            WorkbenchViewModel workbench, WorkbenchCommands commands, SourceView sourceView) {
        var analyses = workbench.analyses();
        return new Tab[] {
            AnalysisTabs.createEstimationTab(
                    analyses.sizeEstimation(),
                    commands.runCommands().estimateSize(),
                    workbench::openTrace),
            AnalysisTabs.createSimulationTab(
                    analyses.simulation(),
                    analyses.simulationForm(),
                    commands.runCommands().simulate(),
                    workbench::openTrace),
            AnalysisTabs.createMutationTab(
                    analyses,
                    commands.modelCommands().runMutationTesting(),
                    location -> {
                        workbench.pageProperty().set(Page.MODEL);
                        sourceView.jumpTo(location.file(), location.line(), 1);
                    })
        };
    }

    /// Creates the Explore page's tab that reduces a trace to atomic steps.
    static Tab atomicStepsTab(WorkbenchViewModel workbench, WorkbenchCommands commands) {
        return AnalysisTabs.createReductionTab(
                workbench.analyses().traceReduction(),
                commands.modelCommands().reduceTrace(),
                workbench::openTrace);
    }
}
