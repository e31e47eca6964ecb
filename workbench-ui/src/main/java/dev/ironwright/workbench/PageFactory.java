package dev.ironwright.workbench;

import atlantafx.base.theme.Styles;

import dev.ironwright.invariants.report.diagram.ExportableContent;
import dev.ironwright.workbench.bounds.BoundsView;
import dev.ironwright.workbench.claims.ClaimsPage;
import dev.ironwright.workbench.cluster.ClusterView;
import dev.ironwright.workbench.commands.WorkbenchCommands;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.explore.ExploreContext;
import dev.ironwright.workbench.explore.ExploreView;
import dev.ironwright.workbench.picture.DiagramViews;
import dev.ironwright.workbench.run.SearchView;
import dev.ironwright.workbench.services.FileChoosers;
import dev.ironwright.workbench.session.WorkbenchViewModel;
import dev.ironwright.workbench.source.SourceView;
import dev.ironwright.workbench.theme.Appearance;
import dev.ironwright.workbench.trace.TraceView;

import javafx.scene.control.Button;
import javafx.scene.control.SplitPane;

import java.util.List;

/// Creates the pages of the main window, and connects them to its commands.
record PageFactory(
        WorkbenchViewModel viewModel,
        WorkbenchCommands commands,
        SourceView sourceView,
        Appearance appearance,
        FileChoosers choosers) {

    TraceView createTracePage() {
        return new TraceView(
                viewModel.trace(),
                appearance.palette(),
                commands.fileCommands().compareWithStoredTrace(),
                DiagramViews.createDiagrams(
                        viewModel.diagrams(), appearance.palette(), this::saveDrawing),
                SearchTabs.atomicStepsTab(viewModel, commands),
                commands.fileCommands().saveTrace(),
                commands.navigationCommands().exploreFromHere(),
                commands.navigationCommands().searchFromHere(),
                commands.viewCommands().togglePresentation());
    }

    ExploreView createExplorePage() {
        return new ExploreView(
                viewModel.explore(),
                appearance.palette(),
                choosers,
                viewModel.library().protocolsProperty(),
                new ExploreContext(
                        viewModel.manualExploration().isOutdated(),
                        viewModel.source().openingProperty(),
                        viewModel.manualExploration()::beginExploration,
                        viewModel.manualExploration()::replayOnEditedModel,
                        new WorkbenchBanner(viewModel, sourceView)::showClaimInSource,
                        commands.navigationCommands().searchFromHere(),
                        DiagramViews.createDiagrams(
                                viewModel.explore().diagrams(),
                                appearance.palette(),
                                this::saveDrawing)));
    }

    SearchView createSearchPage() {
        var tabs =
                SearchTabs.createAnalysisTabs(
                        viewModel, commands, sourceView, choosers, this::saveDrawing);
        var page = new SearchView(viewModel.searchRun(), appearance.palette(), tabs);
        var analyses = viewModel.analyses();
        for (var analysis : List.of(analyses.mutationTesting(), analyses.codeGeneration())) {
            analysis.isBusy()
                    .subscribe(isBusy -> {
                        if (isBusy) {
                            page.collapseChart();
                        }
                    });
        }
        return page;
    }

    ClaimsPage createClaimsPage() {
        return new ClaimsPageFactory(viewModel, commands, sourceView, choosers).create();
    }

    ClusterView createClusterPage() {
        var startButton = commands.runCommands().startCluster().createButton();
        startButton.setId("start-cluster");
        startButton.getStyleClass().add(Styles.ACCENT);
        var followLogsButton = commands.runCommands().followLogs().createButton();
        followLogsButton.setId("follow-logs");
        var stopButton = commands.runCommands().stopCluster().createButton();
        stopButton.setId("end-cluster");
        return new ClusterView(
                viewModel.cluster(),
                appearance.palette(),
                commands.navigationCommands().exploreFromHere(),
                viewModel::openTrace,
                startButton,
                followLogsButton,
                stopButton);
    }

    CoursePanes createCoursePanes() {
        return new CoursePanes(viewModel, commands, choosers);
    }

    SplitPane createModelPage() {
        var boundsView =
                new BoundsView(viewModel.form(), viewModel.runDisabledReason(), runButton());
        boundsView.setMinWidth(270);
        var page = new SplitPane(sourceView, boundsView);
        // Both panes still hold the previous model. Hiding them would move the focus.
        viewModel
                .source()
                .openingProperty()
                .subscribe(isOpening -> {
                    sourceView.setOpacity(isOpening ? 0 : 1);
                    boundsView.setOpacity(isOpening ? 0 : 1);
                });
        Panes.setLastItemWidth(page, boundsView, 310);
        return page;
    }

    private Button runButton() {
        var button = commands.runCommands().startSearch().createButton();
        button.getStyleClass().add(Styles.ACCENT);
        button.setId("run");
        return button;
    }

    private void saveDrawing(ExportableContent<?> drawing) {
        viewModel.diagramExporter().save(drawing, choosers);
    }
}
