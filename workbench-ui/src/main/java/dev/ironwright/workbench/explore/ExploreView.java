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
import javafx.scene.control.TextInputControl;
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

    private final TabPane detailTabs;
    private final StackPane actionsPane = new StackPane();
    private final SplitPane sidebar = verticalSplit();
    private final SplitPane detailsSplit = new SplitPane();
    private final SplitPane centreSplit = verticalSplit();
    private final SplitPane columnsSplit = new SplitPane();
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
        questionPane =
                new QuizQuestionPane(
                        viewModel.scenario().questions(), viewModel.presentationModeProperty());

        hostsView = new HostsView(viewModel.hosts(), palette);
        hostsView.rowCountProperty().subscribe(() -> Platform.runLater(this::positionHostsDivider));
        detailTabs = createDetailTabs();
        var hostsAndStatus =
                new VBox(
                        new NetworkBar(viewModel),
                        hostsView,
                        new ExploreStatusView(
                                viewModel,
                                context.isModelOutdated(),
                                context.onRestart(),
                                context.onReplay(),
                                context.onShowClaimSource()));
        VBox.setVgrow(hostsView, Priority.ALWAYS);
        sidebar.getItems().setAll(actionsPane, new ExplorationTreeView(viewModel));
        sidebar.setMinWidth(230);
        detailsSplit
                .getItems()
                .setAll(
                        createDiagramPane(
                                new SequenceDiagramView(viewModel.traceViewModel(), palette),
                                context.alternativeDiagrams()),
                        detailTabs);
        detailsSplit.setMinHeight(90);
        centreSplit.getItems().setAll(hostsAndStatus, detailsSplit);
        columnsSplit.getItems().setAll(sidebar, centreSplit);
        var placeholder =
                new PlaceholderPane(
                        Feather.COMPASS,
                        "No model to explore",
                        "Open a protocol from the library to step through it, or open a scenario"
                                + " and continue from any of its steps.");
        var contentStack = new StackPane(placeholder, columnsSplit);
        VBox.setVgrow(contentStack, Priority.ALWAYS);
        getChildren()
                .add(
                        new VBox(
                                new ExploreToolbar(
                                        viewModel, fileChoosers, libraryEntries, context),
                                contentStack));
        Runnable updateVisibility =
                () -> {
                    var hasContent = hasContent();
                    Panes.setShown(columnsSplit, hasContent);
                    Panes.setShown(placeholder, !hasContent);
                    updateLayout();
                };
        viewModel.positionChangeCountProperty().subscribe(updateVisibility);
        viewModel.errorMessageProperty().subscribe(updateVisibility);
        viewModel.presentationModeProperty().subscribe(updateVisibility);
        viewModel.scenario().questions().openedScenarioProperty().subscribe(updateVisibility);
        viewModel.scenario().statusMessageProperty().subscribe(updateVisibility);
        updateVisibility.run();
        addEventFilter(KeyEvent.KEY_PRESSED, this::handlePresentationKey);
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
        if (viewModel.presentationModeProperty().get()) {
            hostsView.requestFocus();
        } else {
            actionListView.takeFocus();
        }
        updateLayout();
    }

    /// Adds or removes panes when presentation mode or the quiz question changes. Presentation
    /// mode shows only the hosts, the diagram and the current quiz question.
    private void updateLayout() {
        boolean isPresenting = viewModel.presentationModeProperty().get();
        boolean showsQuestion =
                viewModel.scenario().questions().currentQuestion().isPresent()
                        && (!isPresenting
                                || viewModel
                                        .explorationTree()
                                        .filter(it ->
                                                it.currentNode().lastVisitedChild().isPresent())
                                        .isEmpty());
        pseudoClassStateChanged(PseudoClass.getPseudoClass("presenting"), isPresenting);
        boolean layoutChanged =
                setPaneIncluded(detailsSplit, questionPane, 0, isPresenting && showsQuestion);
        layoutChanged |=
                setPaneIncluded(
                        detailsSplit, detailTabs, detailsSplit.getItems().size(), !isPresenting);
        layoutChanged |= setPaneIncluded(columnsSplit, sidebar, 0, !isPresenting);
        var sidePanes =
                List.<Node>of(showsQuestion && !isPresenting ? questionPane : actionListView);
        if (!actionsPane.getChildren().equals(sidePanes)) {
            actionsPane.getChildren().setAll(sidePanes);
        }
        if (isPresenting
                && !hostsView.isFocusWithin()
                && !(showsQuestion && questionPane.isFocusWithin())) {
            hostsView.requestFocus();
        }
        if ((layoutChanged || !dividersPositioned)
                && getScene() != null
                && columnsSplit.isVisible()) {
            dividersPositioned = true;
            // A split pane sets its own positions in the first layout of a new item.
            Panes.runAfterLayout(this, () -> Panes.runAfterLayout(this, this::positionDividers));
        }
    }

    private void positionDividers() {
        boolean isPresenting = viewModel.presentationModeProperty().get();
        boolean isComparing = viewModel.inspection().comparedNodeProperty().get().isPresent();
        columnsSplit.setDividerPositions(SIDEBAR_WIDTH_FRACTION);
        sidebar.setDividerPositions(0.6);
        positionHostsDivider();
        detailsSplit.setDividerPositions(isPresenting || isComparing ? 0.42 : 0.6);
    }

    private void positionHostsDivider() {
        int rowCount = hostsView.rowCountProperty().get();
        double height = HOSTS_VIEW_HEIGHT + (rowCount - 1) * EXTRA_HOST_ROW_HEIGHT;
        centreSplit.setDividerPositions(
                Math.clamp(
                        height / Math.max(1, centreSplit.getHeight()),
                        0.35,
                        rowCount > 1 ? 0.7 : 0.55));
    }

    private static boolean setPaneIncluded(
            SplitPane splitPane, Node pane, int index, boolean shouldInclude) {
        if (splitPane.getItems().contains(pane) == shouldInclude) {
            return false;
        }
        if (shouldInclude) {
            splitPane.getItems().add(index, pane);
        } else {
            splitPane.getItems().remove(pane);
        }
        return true;
    }

    /// In presentation mode, steps forward or back on the arrow and page keys, which slide
    /// clickers send.
    private void handlePresentationKey(KeyEvent event) {
        if (!viewModel.presentationModeProperty().get()
                || event.getTarget() instanceof TextInputControl
                || event.isAltDown()
                || event.isShortcutDown()) {
            return;
        }
        switch (event.getCode()) {
            case RIGHT, DOWN, PAGE_DOWN -> viewModel.stepForward();
            case LEFT, UP, PAGE_UP -> viewModel.stepBack();
            case HOME -> viewModel.goToInitialState();
            default -> {
                return;
            }
        }
        event.consume();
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
                                    new StepCodeView(
                                            "Model",
                                            viewModel
                                                    .inspection()
                                                    .codeViewModel()
                                                    .modelCodeLocationProperty(),
                                            50),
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
