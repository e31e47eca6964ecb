package dev.ironwright.workbench;

import dev.ironwright.diagrams.ExportableContent;
import dev.ironwright.workbench.commands.WorkbenchCommands;
import dev.ironwright.workbench.machine.StateMachineView;
import dev.ironwright.workbench.sampling.AnalysisTabs;
import dev.ironwright.workbench.session.WorkbenchViewModel;
import dev.ironwright.workbench.source.SourceView;
import dev.ironwright.workbench.state.Page;

import javafx.scene.control.Tab;

import java.util.function.Consumer;

/// Connects the analysis tabs, such as size estimation and simulation, to their commands.
final class SearchTabs {

    private SearchTabs() {}

    static Tab[] createAnalysisTabs(
            WorkbenchViewModel workbench,
            WorkbenchCommands commands,
            SourceView sourceView,
            Consumer<ExportableContent<?>> drawingSaver) {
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
            stateMachineTab(workbench, drawingSaver),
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

    private static Tab stateMachineTab(
            WorkbenchViewModel workbench, Consumer<ExportableContent<?>> drawingSaver) {
        var tab = new Tab("State machine");
        tab.setContent(
                new StateMachineView(
                        workbench.diagrams().machineViewModel(),
                        drawingSaver,
                        tab.selectedProperty()));
        return tab;
    }
}
