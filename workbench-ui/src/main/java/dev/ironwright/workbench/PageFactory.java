package dev.ironwright.workbench;

import atlantafx.base.theme.Styles;

import dev.ironwright.diagrams.ExportableContent;
import dev.ironwright.workbench.actions.HostCounts;
import dev.ironwright.workbench.bounds.BoundsView;
import dev.ironwright.workbench.claims.ClaimCommands;
import dev.ironwright.workbench.claims.ClaimsPage;
import dev.ironwright.workbench.cluster.ClusterView;
import dev.ironwright.workbench.cluster.ImplementationPage;
import dev.ironwright.workbench.commands.WorkbenchCommands;
import dev.ironwright.workbench.controls.OutdatedStyle;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.course.HintBar;
import dev.ironwright.workbench.explore.ExploreContext;
import dev.ironwright.workbench.explore.ExploreView;
import dev.ironwright.workbench.picture.DiagramViews;
import dev.ironwright.workbench.results.CounterexamplesView;
import dev.ironwright.workbench.run.SearchView;
import dev.ironwright.workbench.sampling.CodeExportView;
import dev.ironwright.workbench.services.FileChoosers;
import dev.ironwright.workbench.session.WorkbenchViewModel;
import dev.ironwright.workbench.source.SourceView;
import dev.ironwright.workbench.state.Page;
import dev.ironwright.workbench.theme.Appearance;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.SplitPane;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

import java.util.ArrayList;
import java.util.Optional;

/// Creates the pages of the main window, and connects them to its commands.
record PageFactory(
        WorkbenchViewModel viewModel,
        WorkbenchCommands commands,
        SourceView sourceView,
        Appearance appearance,
        FileChoosers choosers) {

    ExploreView createExplorePage() {
        var page =
                new ExploreView(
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
                                exploreCommands(),
                                exploreViews()));
        OutdatedStyle.bind(page, viewModel.manualExploration().isOutdated());
        return page;
    }

    private ExploreContext.Commands exploreCommands() {
        return new ExploreContext.Commands(
                commands.navigationCommands().searchFromHere(),
                commands.fileCommands().saveTrace(),
                commands.fileCommands().compareWithStoredTrace(),
                commands.modelCommands().reduceTrace(),
                commands.viewCommands().togglePresentation(),
                new HostCounts(viewModel, viewModel.manualExploration())::choices);
    }

    private ExploreContext.Views exploreViews() {
        return new ExploreContext.Views(
                DiagramViews.createDiagrams(
                        viewModel.diagrams(),
                        appearance.palette(),
                        viewModel.trace()::selectState,
                        this::saveDrawing),
                DiagramViews.createStateMachine(viewModel.diagrams(), this::saveDrawing),
                SearchTabs.atomicStepsTab(viewModel, commands),
                viewModel.analyses().traceReduction().isBusy(),
                new HintBar(viewModel.course().lab(), viewModel.trace().displayedTraceProperty()));
    }

    SearchView createSearchPage() {
        var tabs = SearchTabs.createAnalysisTabs(viewModel, commands, sourceView);
        var page = new SearchView(viewModel.searchRun(), appearance.palette(), tabs);
        viewModel
                .analyses()
                .mutationTesting()
                .isBusy()
                .subscribe(isBusy -> {
                    if (isBusy) {
                        page.collapseChart();
                    }
                });
        return page;
    }

    ClaimsPage createClaimsPage() {
        return new ClaimsPageFactory(viewModel, commands, sourceView, choosers).create();
    }

    Node createImplementationPage() {
        var exportButton = commands.modelCommands().generateCode().createButton();
        exportButton.setId("generate");
        exportButton.getStyleClass().add(Styles.ACCENT);
        var startButton = commands.runCommands().startCluster().createButton();
        startButton.setId("start-cluster");

        var followLogsButton = commands.runCommands().followLogs().createButton();
        followLogsButton.setId("follow-logs");
        var stopButton = commands.runCommands().stopCluster().createButton();
        stopButton.setId("end-cluster");
        var cluster =
                new ClusterView(
                        viewModel.cluster(),
                        appearance.palette(),
                        commands.navigationCommands().exploreFromHere(),
                        viewModel::openTrace);
        VBox.setVgrow(cluster, Priority.ALWAYS);
        var isOutdated = viewModel.clusterOutdatedProperty();
        OutdatedStyle.bind(cluster, isOutdated);
        var clusterSection =
                new VBox(
                        OutdatedStyle.note("This run predates your last changes.", isOutdated),
                        cluster);
        var export = viewModel.analyses().codeExport();
        var actions =
                new CodeExportView.Actions(
                        viewModel::openTrace,
                        choosers::showFolder,
                        viewModel.runActions()::generateKeepingEdits);
        return new ImplementationPage(
                new CodeExportView(export, actions),
                export.analysis().isBusy(),
                clusterSection,
                viewModel.cluster(),
                exportButton,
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
        VBox.setVgrow(boundsView, Priority.ALWAYS);
        var sidebar = new VBox(createCounterexampleList(), boundsView);
        sidebar.setMinWidth(270);
        var page = new SplitPane(sourceView, sidebar);
        page.addEventFilter(
                KeyEvent.KEY_PRESSED,
                event -> {
                    if (event.getCode() != KeyCode.F5) {
                        viewModel.setMayLeaveEditor(false);
                    }
                });
        sourceView.addEventFilter(
                MouseEvent.MOUSE_PRESSED, _ -> viewModel.setMayLeaveEditor(false));
        // Both panes still hold the previous model. Hiding them would move the focus.
        viewModel
                .source()
                .openingProperty()
                .subscribe(isOpening -> {
                    sourceView.setOpacity(isOpening ? 0 : 1);
                    boundsView.setOpacity(isOpening ? 0 : 1);
                });
        Panes.setLastItemWidth(page, sidebar, 310);
        return page;
    }

    private Node createCounterexampleList() {
        var list =
                new CounterexamplesView(
                        viewModel.counterexamples(),
                        this::openCounterexample,
                        viewModel.notices()::showInformation);
        var entries = viewModel.counterexamples().entriesProperty();
        var isBugHunt = viewModel.explore().bugHuntModeProperty();
        Runnable update = () -> Panes.setShown(list, !entries.get().isEmpty() && !isBugHunt.get());
        entries.subscribe(_ -> update.run());
        isBugHunt.subscribe(_ -> update.run());
        return list;
    }

    /// Also lists the other counterexamples, so that they can be compared with this one.
    private void openCounterexample(DisplayedTrace trace, Optional<DisplayedTrace> compared) {
        var traces = new ArrayList<>(viewModel.counterexamples().traces());
        traces.remove(trace);
        traces.addFirst(trace);
        viewModel.trace().showTraces(traces);
        viewModel.pageProperty().set(Page.EXPLORE);
        compared.ifPresent(viewModel.trace()::compareWith);
    }

    private Button runButton() {
        var button = commands.runCommands().check().createButton();
        button.getStyleClass().add(Styles.ACCENT);
        button.setId("run");
        return button;
    }

    private void saveDrawing(ExportableContent<?> drawing) {
        viewModel.diagramExporter().save(drawing, choosers);
    }

    /// Creates the Claims page, and connects it to the window's commands and the editor.
    private record ClaimsPageFactory(
            WorkbenchViewModel viewModel,
            WorkbenchCommands commands,
            SourceView sourceView,
            FileChoosers choosers) {
        ClaimsPage create() {
            var actions = viewModel.claimActions();
            var pageCommands =
                    new ClaimCommands(
                            actions::startProof,
                            actions.canCheck(),
                            actions::insertLemmas,
                            actions::saveFoundLemmas,
                            actions.isSourceEditable(),
                            viewModel::openTraces,
                            location -> {
                                viewModel.pageProperty().set(Page.MODEL);
                                sourceView.jumpTo(location.fileName(), location.line(), 1);
                            },
                            () -> viewModel.traceFiles().save(choosers));
            return new ClaimsPage(
                    viewModel.claims(),
                    pageCommands,
                    commands.runCommands().check(),
                    commands.runCommands().checkSelectedClaim());
        }
    }
}
