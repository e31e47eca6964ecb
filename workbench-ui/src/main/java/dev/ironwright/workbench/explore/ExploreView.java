package dev.ironwright.workbench.explore;

import dev.ironwright.workbench.controls.DiagramSelector;
import dev.ironwright.workbench.controls.DiagramSelector.Diagram;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.controls.PlaceholderPane;
import dev.ironwright.workbench.explore.hosts.ActionListView;
import dev.ironwright.workbench.explore.hosts.HostsView;
import dev.ironwright.workbench.explore.scenario.QuizQuestionPane;
import dev.ironwright.workbench.services.FileChoosers;
import dev.ironwright.workbench.services.LibraryEntry;
import dev.ironwright.workbench.theme.Palette;
import dev.ironwright.workbench.trace.WatchListView;
import dev.ironwright.workbench.trace.detail.ProofChainsView;
import dev.ironwright.workbench.trace.detail.StateView;
import dev.ironwright.workbench.trace.detail.StepCodeView;
import dev.ironwright.workbench.trace.model.FieldDiff;
import dev.ironwright.workbench.trace.sequence.HostVisibilityMenu;
import dev.ironwright.workbench.trace.sequence.SequenceDiagramView;

import javafx.application.Platform;
import javafx.beans.value.ObservableValue;
import javafx.css.PseudoClass;
import javafx.geometry.Orientation;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.SplitPane;
import javafx.scene.control.Tab;
import javafx.scene.control.TabPane;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

import org.kordamp.ikonli.feather.Feather;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The Explore page, where the user steps through a model by clicking hosts, packets and actions.
public final class ExploreView extends StackPane {
    private static final double SIDEBAR_WIDTH_FRACTION = 0.22;
    private static final double HOSTS_VIEW_HEIGHT = 310;
    private static final double EXTRA_HOST_ROW_HEIGHT = 190;

    private final ExploreViewModel viewModel;
    private final ActionListView actionListView;
    private final QuizQuestionPane questionPane;
    private final HostsView hostsView;
    private final PresentationViewModel presentation;
    private final PresentationPane presentationPane;
    private final PresentedQuestionPane presentedQuestionPane;

    private final TabPane detailTabs;
    private final StackPane actionsPane = new StackPane();
    private final SplitPane sidebar = verticalSplit();
    private final SplitPane detailsSplit = new SplitPane();
    private final SplitPane centreSplit = verticalSplit();
    private final SplitPane columnsSplit = new SplitPane();
    private double networkBarHeight;
    private boolean dividersPositioned;

    public ExploreView(
            ExploreViewModel viewModel,
            ObservableValue<Palette> palette,
            FileChoosers fileChoosers,
            ObservableValue<List<LibraryEntry>> libraryEntries,
            ExploreContext context) {
        this.viewModel = viewModel;
        getStyleClass().add("explore");
        actionListView = new ActionListView(viewModel.actionList());
        questionPane = new QuizQuestionPane(viewModel.scenario().questions());
        presentation = new PresentationViewModel(viewModel);
        presentedQuestionPane =
                new PresentedQuestionPane(presentation, viewModel.scenario().questions());
        hostsView = new HostsView(viewModel.hosts(), palette);
        hostsView.rowCountProperty().subscribe(() -> Platform.runLater(this::positionHostsDivider));
        detailTabs = createDetailTabs();
        presentationPane = new PresentationPane(hostsView);
        VBox.setVgrow(hostsView, Priority.ALWAYS);
        sidebar.getItems().setAll(actionsPane, new ExplorationTreeView(viewModel));
        sidebar.setMinWidth(230);
        detailsSplit.setMinHeight(90);
        arrangePanesByMode(palette, context);
        columnsSplit.getItems().setAll(sidebar, centreSplit);
        var placeholder =
                new PlaceholderPane(
                        Feather.COMPASS,
                        "No model to explore",
                        "Open a protocol from the library to step through it, or open a scenario"
                                + " and continue from any of its steps.");
        var contentStack = new StackPane(placeholder, columnsSplit, presentationPane);
        VBox.setVgrow(contentStack, Priority.ALWAYS);
        getChildren()
                .add(
                        new VBox(
                                new ExploreToolbar(
                                        viewModel,
                                        presentation,
                                        fileChoosers,
                                        libraryEntries,
                                        context),
                                contentStack));
        Runnable updateVisibility =
                () -> {
                    var hasContent = hasContent();
                    Panes.setShown(columnsSplit, hasContent && !isPresenting());
                    Panes.setShown(presentationPane, hasContent && isPresenting());
                    Panes.setShown(placeholder, !hasContent);
                    updateLayout();
                };
        viewModel.positionChangeCountProperty().subscribe(updateVisibility);
        viewModel.errorMessageProperty().subscribe(updateVisibility);
        viewModel.presentationModeProperty().subscribe(updateVisibility);
        viewModel.scenario().questions().openedScenarioProperty().subscribe(updateVisibility);
        viewModel.scenario().statusMessageProperty().subscribe(updateVisibility);
        updateVisibility.run();
    }

    /// Lays out the panes that appear both in presentation mode and in normal mode, and
    /// rearranges them whenever the mode changes.
    private void arrangePanesByMode(ObservableValue<Palette> palette, ExploreContext context) {
        var statusView =
                new ExploreStatusView(
                        viewModel,
                        context.isModelOutdated(),
                        context.onRestart(),
                        context.onReplay(),
                        context.onShowClaimSource());
        var networkBar = new NetworkBar(viewModel);
        networkBar.heightProperty().subscribe(() -> makeRoomFor(networkBar));
        networkBar.visibleProperty().subscribe(() -> makeRoomFor(networkBar));

        var diagramPane =
                createDiagramPane(
                        new SequenceDiagramView(viewModel.traceViewModel(), palette),
                        context.alternativeDiagrams());
        var hostsAndStatus = new VBox();
        var diagramHolder = new StackPane();
        detailsSplit.getItems().setAll(diagramHolder, detailTabs);
        centreSplit.getItems().setAll(hostsAndStatus, detailsSplit);
        var presentationKeys = new PresentationKeys(presentation);
        viewModel
                .presentationModeProperty()
                .subscribe(isPresenting -> {
                    pseudoClassStateChanged(PseudoClass.getPseudoClass("presenting"), isPresenting);
                    if (isPresenting) {
                        presentationPane.adoptNodes(
                                diagramPane, networkBar, statusView, presentedQuestionPane);
                        addEventFilter(KeyEvent.KEY_PRESSED, presentationKeys);
                    } else {
                        hostsAndStatus.getChildren().setAll(networkBar, hostsView, statusView);
                        diagramHolder.getChildren().setAll(diagramPane);
                        removeEventFilter(KeyEvent.KEY_PRESSED, presentationKeys);
                    }
                });
        viewModel.sessionProperty().subscribe(presentationPane::resetReservedHeight);
        presentation.slideProperty().subscribe((_, _) -> focusSlide());
    }

    private boolean isPresenting() {
        return viewModel.presentationModeProperty().get();
    }

    /// In presentation mode, moves the keyboard focus to the answer field if a quiz question
    /// is being asked, and otherwise to the view of the hosts.
    private void focusSlide() {
        if (isPresenting() && presentation.slideProperty().get().askedQuestion().isPresent()) {
            presentedQuestionPane.focusField();
        } else if (isPresenting() && !hostsView.isFocusWithin()) {
            hostsView.requestFocus();
        }
    }

    private boolean hasContent() {
        var scenario = viewModel.scenario();
        return viewModel.explorationTree().isPresent()
                || scenario.questions().currentQuestion().isPresent()
                || !viewModel.errorMessageProperty().get().isEmpty()
                || !scenario.statusMessageProperty().get().isEmpty();
    }

    /// Takes the focus, so that keys work at once.
    public void takeFocus() {
        if (!isPresenting()) {
            actionListView.takeFocus();
        }
        updateLayout();
    }

    /// Shows the current quiz question in the side pane, or the list of actions if there is no
    /// question. Also updates the focus, and positions the dividers when the view is first
    /// shown.
    private void updateLayout() {
        boolean showsQuestion = viewModel.scenario().questions().currentQuestion().isPresent();
        var sidePanes = List.<Node>of(showsQuestion ? questionPane : actionListView);
        if (!actionsPane.getChildren().equals(sidePanes)) {
            actionsPane.getChildren().setAll(sidePanes);
        }
        focusSlide();
        if (!dividersPositioned && getScene() != null && columnsSplit.isVisible()) {
            dividersPositioned = true;
            // A split pane sets its own positions in the first layout of a new item.
            Panes.runAfterLayout(this, () -> Panes.runAfterLayout(this, this::positionDividers));
        }
    }

    private void positionDividers() {
        boolean isComparing = viewModel.inspection().comparedNodeProperty().get().isPresent();
        columnsSplit.setDividerPositions(SIDEBAR_WIDTH_FRACTION);
        sidebar.setDividerPositions(0.6);
        positionHostsDivider();
        detailsSplit.setDividerPositions(isComparing ? 0.42 : 0.6);
    }

    /// Enlarges the host area by the height of the network bar, so that packets stay in view.
    private void makeRoomFor(NetworkBar networkBar) {
        networkBarHeight = networkBar.isVisible() ? networkBar.getHeight() : 0;
        Platform.runLater(this::positionHostsDivider);
    }

    private void positionHostsDivider() {
        int rowCount = hostsView.rowCountProperty().get();
        double height =
                HOSTS_VIEW_HEIGHT + (rowCount - 1) * EXTRA_HOST_ROW_HEIGHT + networkBarHeight;
        centreSplit.setDividerPositions(
                Math.clamp(
                        height / Math.max(1, centreSplit.getHeight()),
                        0.35,
                        rowCount > 1 || networkBarHeight > 0 ? 0.7 : 0.55));
    }

    private static SplitPane verticalSplit() {
        var splitPane = new SplitPane();
        splitPane.setOrientation(Orientation.VERTICAL);
        return splitPane;
    }

    private VBox createDiagramPane(SequenceDiagramView sequenceView, List<Diagram> otherDiagrams) {
        var codeDiagram =
                new Diagram(
                        "Code",
                        codeDiagramVisible -> {
                            codeDiagramVisible.subscribe(viewModel.inspection()::setCodeVisible);
                            codeDiagramVisible.subscribe((_, isActive) ->
                                    detailsSplit.setDividerPositions(isActive ? 0.75 : 0.6));
                            return new SplitPane(
                                    StepCodeView.ofModel(
                                            viewModel
                                                    .inspection()
                                                    .codeViewModel()
                                                    .modelCodeLocationProperty()),
                                    new StepCodeView(
                                            "Generated code",
                                            viewModel
                                                    .inspection()
                                                    .codeViewModel()
                                                    .generatedCodeLocationProperty(),
                                            100));
                        });
        var diagramSelector =
                new DiagramSelector(
                        "Sequence",
                        sequenceView,
                        Stream.concat(otherDiagrams.stream(), Stream.of(codeDiagram)).toList());
        sequenceView.enableKeyboardScrolling();
        var diagramButtons = sequenceView.createToolButtons();
        viewModel
                .traceViewModel()
                .visibilityMenuRequestCountProperty()
                .subscribe((_, _) -> HostVisibilityMenu.openIn(diagramButtons));
        viewModel.presentationModeProperty().subscribe((_, _) -> sequenceView.resetZoom());
        diagramSelector
                .isFirstDiagramShown()
                .subscribe(isActive -> Panes.setShown(diagramButtons, isActive));
        var header = new HBox(diagramSelector, Panes.spacer(), diagramButtons);
        header.setAlignment(Pos.CENTER_LEFT);
        header.getStyleClass().add("pane-head");
        viewModel
                .presentationModeProperty()
                .subscribe(isActive -> Panes.setShown(header, !isActive));
        return new VBox(header, diagramSelector.diagramStack());
    }

    private TabPane createDetailTabs() {
        var watchList = viewModel.inspection().watchList();
        var stateView = new StateView(viewModel.traceViewModel(), watchList);
        VBox.setVgrow(stateView, Priority.ALWAYS);
        var packetsTab = new Tab("Packets", new PacketsPane(viewModel));
        var chainsTab = new Tab("Chains", new ProofChainsView(viewModel.proofChains()));
        chainsTab.selectedProperty().subscribe(viewModel.proofChains()::setVisible);
        var tabPane =
                new TabPane(
                        new Tab(
                                "State",
                                new VBox(
                                        new WatchListView(viewModel.traceViewModel(), watchList),
                                        stateView)),
                        packetsTab,
                        new Tab("Scenario", new ScenarioFormView(viewModel)),
                        chainsTab);
        tabPane.setTabClosingPolicy(TabPane.TabClosingPolicy.UNAVAILABLE);
        tabPane.getStyleClass().addAll("state-tabs", "explore-tabs");
        tabPane.setMinWidth(280);
        viewModel
                .actionList()
                .packetRows()
                .subscribe(packetRows -> {
                    long packetCount =
                            packetRows.stream()
                                    .filter(it -> it.changeKind() != FieldDiff.ChangeKind.REMOVED)
                                    .count();
                    packetsTab.setText(
                            packetCount == 0 ? "Packets" : "Packets (%d)".formatted(packetCount));
                });
        var differenceTab = new Tab("Difference", new StateDifferencePane(viewModel));
        viewModel
                .inspection()
                .comparedNodeProperty()
                .map(Optional::isPresent)
                .subscribe((_, _) -> positionDividers());
        viewModel
                .inspection()
                .comparedNodeProperty()
                .subscribe(comparedNode -> {
                    if (comparedNode.isEmpty()) {
                        tabPane.getTabs().remove(differenceTab);
                    } else if (!tabPane.getTabs().contains(differenceTab)) {
                        tabPane.getTabs().addFirst(differenceTab);
                        tabPane.getSelectionModel().select(differenceTab);
                    }
                });
        return tabPane;
    }
}
