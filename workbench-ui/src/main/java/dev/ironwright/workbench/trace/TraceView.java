package dev.ironwright.workbench.trace;

import dev.ironwright.protocols.Chain;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.overview.TraceOverview;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Command;
import dev.ironwright.workbench.controls.CopyableTextField;
import dev.ironwright.workbench.controls.DiagramSelector;
import dev.ironwright.workbench.controls.DiagramSelector.Diagram;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.controls.PlaceholderPane;
import dev.ironwright.workbench.theme.Palette;
import dev.ironwright.workbench.trace.detail.DisabledActionsView;
import dev.ironwright.workbench.trace.detail.NetworkView;
import dev.ironwright.workbench.trace.detail.ProofChainsView;
import dev.ironwright.workbench.trace.detail.StateView;
import dev.ironwright.workbench.trace.detail.TraceCodePane;
import dev.ironwright.workbench.trace.detail.ValueOriginBar;
import dev.ironwright.workbench.trace.model.DisplayedTrace;
import dev.ironwright.workbench.trace.sequence.SequenceDiagramView;

import javafx.beans.value.ObservableValue;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.SplitPane;
import javafx.scene.control.Tab;
import javafx.scene.control.TabPane;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

import org.kordamp.ikonli.feather.Feather;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// The Trace page: states, diagrams, and the code of the selected step and of the claim.
/// The arrow keys step through the trace from anywhere on the page.
public final class TraceView extends StackPane {

    private static final PseudoClass VIOLATED = PseudoClass.getPseudoClass("violated");
    private static final PseudoClass NOT_INDUCTIVE = PseudoClass.getPseudoClass("not-inductive");

    private final TraceViewModel viewModel;
    private final Tab atomicStepsTab;
    private final StepsView stepsView;
    private final TraceToolbar toolbar;
    private final SequenceDiagramView sequenceView;
    private final SplitPane mainSplit;
    private final SplitPane columnsSplit;
    private final SplitPane bottomSplit;
    private final TabPane detailTabs;
    private final TraceCodePane codePane;
    private final VBox page = new VBox();
    private final VBox sidebar = new VBox();
    private final List<Node> comparisonPanes;
    private boolean dividersPositioned;

    /// @param compareWithFileCommand compares with a trace file
    /// @param alternativeDiagrams the alternatives to the sequence diagram, the overview first
    /// @param stateCommands the commands on the selected state, shown as buttons and in a context
    /// menu
    public TraceView(
            TraceViewModel viewModel,
            ObservableValue<Palette> palette,
            Command compareWithFileCommand,
            List<Diagram> alternativeDiagrams,
            Tab atomicStepsTab,
            Command... stateCommands) {
        this.viewModel = viewModel;
        this.atomicStepsTab = atomicStepsTab;
        detailTabs = createDetailTabs();
        stepsView = new StepsView(viewModel);
        toolbar = new TraceToolbar(viewModel);
        getStyleClass().add("trace");
        var placeholder =
                new PlaceholderPane(
                        Feather.GIT_COMMIT,
                        "No trace yet",
                        "Run a search (F5). Traces to a violation, deadlock or goal"
                                + " appear here.");
        sequenceView = new SequenceDiagramView(viewModel, palette);
        makeDiagramNavigable();
        viewModel.modelNameOrPathProperty().subscribe((_, _) -> sequenceView.hiddenHosts().clear());
        columnsSplit =
                createTopRow(
                        alternativeDiagrams,
                        new CompareMenu(viewModel, compareWithFileCommand),
                        stateCommands);
        var codeBars =
                new VBox(
                        new ValueOriginBar(viewModel.valueOrigins(), this),
                        new CorrectionBar(viewModel));
        codePane = new TraceCodePane(viewModel.codeViewModel(), viewModel.valueOrigins(), codeBars);
        visibleProperty().subscribe(viewModel.codeViewModel()::setVisible);
        comparisonPanes =
                List.of(new ComparisonView(viewModel, palette, sequenceView), comparisonTabs());
        bottomSplit = new SplitPane();
        columnsSplit.getItems().add(codePane);
        mainSplit = Panes.verticalSplit(columnsSplit);
        widthProperty().subscribe(this::restoreCodeWidth);
        VBox.setVgrow(mainSplit, Priority.ALWAYS);
        page.getChildren().add(mainSplit);
        getChildren().addAll(page, placeholder);
        viewModel
                .displayedTraceProperty()
                .subscribe(shownTrace -> {
                    Panes.setShown(placeholder, shownTrace.isEmpty());
                    Panes.setShown(mainSplit, shownTrace.isPresent());
                    var outcome = shownTrace.map(DisplayedTrace::outcome).orElse(null);
                    pseudoClassStateChanged(
                            VIOLATED, outcome == DisplayedTrace.TraceOutcome.VIOLATED);
                    pseudoClassStateChanged(
                            NOT_INDUCTIVE, outcome == DisplayedTrace.TraceOutcome.NOT_INDUCTIVE);
                    positionDividersOnce();
                });
        viewModel
                .comparison()
                .comparedTraceProperty()
                .subscribe(shownTrace -> setComparing(shownTrace.isPresent()));
        addEventFilter(KeyEvent.KEY_PRESSED, this::onKeyPressed);
    }

    /// Makes the diagram a tab stop that describes the selected step, and folds repeated steps.
    private void makeDiagramNavigable() {
        sequenceView.setFocusTraversable(true);
        sequenceView.setAccessibleRole(AccessibleRole.TEXT);
        sequenceView.setAccessibleHelp(
                "Sequence diagram. The arrow keys select a step, and Enter expands repeated"
                        + " steps.");
        viewModel.selectedStateIndexProperty().subscribe(_ -> describeSelectedStep());
        viewModel.stepRowsProperty().subscribe(_ -> describeSelectedStep());
        sequenceView.setOnKeyPressed(event -> {
            if (event.getCode() == KeyCode.ENTER) {
                navigate(event, viewModel::toggleSelectedRun);
            }
        });
        sequenceView.setOnMouseClicked(event -> {
            if (event.getButton() == MouseButton.PRIMARY && event.getClickCount() == 2) {
                viewModel.toggleSelectedRun();
            }
        });
    }

    private void describeSelectedStep() {
        var rows = viewModel.stepRowsProperty().get();
        int index = viewModel.selectedStateIndexProperty().get();
        if (index < rows.size()) {
            var row = rows.get(index);
            sequenceView.setAccessibleText(
                    "State %s: %s %s %s"
                            .formatted(
                                    TraceTree.displayNumber(index),
                                    row.title(),
                                    row.hostName(),
                                    row.messageDetail())
                            .strip());
        }
    }

    /// Switches between the comparison layout, with two diagrams above two state panes, and
    /// the normal layout, with one trace next to its code.
    private void setComparing(boolean isComparing) {
        if (isComparing == bottomSplit.getItems().contains(detailTabs)) {
            return;
        }
        if (isComparing) {
            sidebar.getChildren().remove(detailTabs);
            bottomSplit.getItems().setAll(detailTabs, comparisonPanes.getLast());
            mainSplit.getItems().add(bottomSplit);
        } else {
            mainSplit.getItems().remove(bottomSplit);
            bottomSplit.getItems().clear();
            sidebar.getChildren().add(detailTabs);
        }
        columnsSplit.getItems().set(2, isComparing ? comparisonPanes.getFirst() : codePane);
        positionDividers();
    }

    private void positionDividers() {
        boolean isComparing = mainSplit.getItems().contains(bottomSplit);
        columnsSplit.setDividerPositions(0.21, isComparing ? 0.6 : 0.62);
        mainSplit.setDividerPositions(0.62);

        bottomSplit.setDividerPositions(0.5);
    }

    /// A narrow page squeezes the code, and a split pane keeps those proportions when it widens.
    private void restoreCodeWidth(Number oldWidth, Number newWidth) {
        if (dividersPositioned
                && getScene() != null
                && newWidth.doubleValue() > oldWidth.doubleValue()
                && columnsSplit.getDividerPositions()[1] > 0.65) {
            Panes.runAfterLayout(this, this::positionDividers);
        }
    }

    /// Adds a bar above all panes.
    public void addBar(Node bar) {
        page.getChildren().addFirst(bar);
    }

    /// Moves the focus to the step search field.
    public void focusStepSearch() {
        toolbar.focusSearch();
    }

    /// Moves the focus to the diagram, so that the arrow keys navigate the trace.
    public void focusStepList() {
        var diagram = sequenceView.isVisible() ? sequenceView : lookup(".overview-grid");
        // A hidden diagram leaves the focus on the page.
        requestFocus();
        if (diagram != null) {
            diagram.requestFocus();
        }
        positionDividersOnce();
    }

    /// Sets the divider positions when the first trace becomes visible. Waits for two layout
    /// passes, because a split pane overwrites the positions in its first one.
    private void positionDividersOnce() {
        if (!dividersPositioned
                && isVisible()
                && getScene() != null
                && viewModel.displayedTraceProperty().get().isPresent()) {
            dividersPositioned = true;
            Panes.runAfterLayout(this, () -> Panes.runAfterLayout(this, this::positionDividers));
        }
    }

    private SplitPane createTopRow(
            List<Diagram> alternativeDiagrams, CompareMenu compareMenu, Command... stateCommands) {
        var menu = new ContextMenu();
        menu.setId("trace-menu");
        for (var command : stateCommands) {
            menu.getItems().add(command.createMenuItem());
        }
        var diagramSelector = new DiagramSelector("Sequence", sequenceView, alternativeDiagrams);
        // With setContextMenu, the menu's shortcuts would stop working when the list is
        // hidden.
        for (var menuOwner : List.of(diagramSelector.diagramStack(), stepsView)) {
            menuOwner.setOnContextMenuRequested(
                    event -> menu.show(menuOwner, event.getScreenX(), event.getScreenY()));
        }
        for (var trace :
                List.of(
                        viewModel.displayedTraceProperty(),
                        viewModel.comparison().comparedTraceProperty())) {
            trace.subscribe(_ -> diagramSelector.suggest(prefersOverview() ? 1 : 0));
        }
        var diagramColumn =
                new VBox(
                        diagramHeader(diagramSelector, compareMenu, stateCommands),
                        diagramSelector.diagramStack());
        stepsView.prefHeightProperty().bind(sidebar.heightProperty().multiply(0.4));
        toolbar.listsSteps().subscribe(isListed -> Panes.setShown(stepsView, isListed));
        VBox.setVgrow(stepsView, Priority.SOMETIMES);
        VBox.setVgrow(detailTabs, Priority.ALWAYS);
        detailTabs.setPrefHeight(0);
        // Room for the names of the tabs.
        sidebar.setMinWidth(275);
        sidebar.getChildren().setAll(toolbar, stepsView, detailTabs);
        return new SplitPane(sidebar, diagramColumn);
    }

    /// Returns whether the page shows a long counterexample, and no second trace beside it.
    private boolean prefersOverview() {
        return viewModel.comparison().comparedTraceProperty().get().isEmpty()
                && viewModel
                        .displayedTraceProperty()
                        .get()
                        .filter(it ->
                                it.endsInFailure()
                                        || it.loopStartIndex().isPresent()
                                        || it.stall().isPresent())
                        .filter(it -> it.trace().length() > TraceOverview.MIN_PREFERRED_STEPS)
                        .isPresent();
    }

    private HBox diagramHeader(
            DiagramSelector diagramSelector, CompareMenu compareMenu, Command... stateCommands) {
        var diagramButtons = sequenceView.createToolButtons();
        diagramSelector
                .isFirstDiagramShown()
                .subscribe(isSequenceShown -> Panes.setShown(diagramButtons, isSequenceShown));
        var headerBar =
                new HBox(
                        diagramSelector,
                        Panes.spacer(),
                        diagramButtons,
                        compareMenu,
                        Buttons.iconButton(
                                Feather.COPY,
                                "Copy the trace as text",
                                () -> CopyableTextField.copyToClipboard(viewModel.traceAsText())));
        for (var command : stateCommands) {
            var button = command.createIconButton();
            button.setId(command.name().toLowerCase(Locale.ROOT).replace(' ', '-'));
            headerBar.getChildren().add(button);
        }
        headerBar.setAlignment(Pos.CENTER_LEFT);
        headerBar.getStyleClass().add("pane-head");
        return headerBar;
    }

    private TabPane createDetailTabs() {
        var disabledActionsTab =
                createTab("Why not?", new DisabledActionsView(viewModel.disabledActions()));
        var networkTab = createTab("Network", new NetworkView(viewModel));
        var chainsTab = createTab("Chains", new ProofChainsView(viewModel.proofChains()));
        var detailTabs =
                new TabPane(
                        createTab("State", statePane()),
                        networkTab,
                        disabledActionsTab,
                        chainsTab,
                        atomicStepsTab);
        detailTabs.setTabClosingPolicy(TabPane.TabClosingPolicy.UNAVAILABLE);
        detailTabs.getStyleClass().add("state-tabs");
        disabledActionsTab.selectedProperty().subscribe(viewModel.disabledActions()::setVisible);
        chainsTab.selectedProperty().subscribe(viewModel.proofChains()::setVisible);
        var allTabs = List.copyOf(detailTabs.getTabs());
        viewModel
                .displayedTraceProperty()
                .subscribe(shown ->
                        shown.ifPresent(trace -> {
                            var model = trace.configuredModel().instance().model();
                            var tabs = new ArrayList<>(allTabs);
                            if (model.claims().stream().noneMatch(it -> it.is(Chain.class))) {
                                tabs.remove(chainsTab);
                            }
                            if (model.actions().stream().allMatch(it -> it.message().isEmpty())
                                    && trace.trace().states().stream()
                                            .allMatch(it -> it.network().isEmpty())) {
                                tabs.removeAll(List.of(networkTab, atomicStepsTab));
                            }
                            showTabs(detailTabs, tabs);
                            // If no host changes any more, only the disabled actions explain that.
                            if (trace.staysUnchanged()) {
                                detailTabs.getSelectionModel().select(disabledActionsTab);
                            }
                        }));
        return detailTabs;
    }

    /// Changes the tabs one by one, so that the selected tab stays selected.
    private static void showTabs(TabPane pane, List<Tab> tabs) {
        pane.getTabs().retainAll(tabs);
        for (int i = 0; i < tabs.size(); i++) {
            if (!pane.getTabs().contains(tabs.get(i))) {
                pane.getTabs().add(i, tabs.get(i));
            }
        }
    }

    /// Creates the State and Network tabs for the second trace of a comparison.
    private TabPane comparisonTabs() {
        var comparison = viewModel.comparison();
        var detailTabs =
                new TabPane(
                        createTab("State", new StateView(comparison)),
                        createTab("Network", new NetworkView(comparison)));
        detailTabs.setTabClosingPolicy(TabPane.TabClosingPolicy.UNAVAILABLE);
        detailTabs.getStyleClass().add("state-tabs");
        return detailTabs;
    }

    private VBox statePane() {
        var stateView = new StateView(viewModel, viewModel.watchList());
        VBox.setVgrow(stateView, Priority.ALWAYS);
        return new VBox(new WatchListView(viewModel, viewModel.watchList()), stateView);
    }

    private static Tab createTab(String name, Node content) {
        return new Tab(name, content);
    }

    private void onKeyPressed(KeyEvent event) {
        var isTyping = event.getTarget() instanceof TextInputControl;
        if (event.isShortcutDown() && !event.isAltDown() && !event.isShiftDown()) {
            switch (event.getCode()) {
                case UP -> navigate(event, () -> viewModel.goToWatchChange(false));
                case DOWN -> navigate(event, () -> viewModel.goToWatchChange(true));
                default -> {}
            }
        }
        if (event.isAltDown() && event.getCode() == KeyCode.LEFT && !isTyping) {
            navigate(event, viewModel.valueOrigins()::goBack);
        }
        if (event.isControlDown()
                || event.isAltDown()
                || event.isMetaDown()
                || event.isShiftDown()) {
            return;
        }
        switch (event.getCode()) {
            case UP -> navigate(event, viewModel::selectPreviousStep);
            case DOWN -> navigate(event, viewModel::selectNextStep);
            case LEFT -> navigateUnlessTyping(isTyping, event, viewModel::selectPreviousStep);
            case RIGHT -> navigateUnlessTyping(isTyping, event, viewModel::selectNextStep);
            case HOME -> navigateUnlessTyping(isTyping, event, viewModel::selectFirstState);
            case END -> navigateUnlessTyping(isTyping, event, viewModel::selectLastState);
            default -> {}
        }
    }

    private void navigateUnlessTyping(boolean isTyping, KeyEvent event, Runnable navigationAction) {
        if (!isTyping) {
            navigate(event, navigationAction);
        }
    }

    private void navigate(KeyEvent event, Runnable navigationAction) {
        if (viewModel.displayedTraceProperty().get().isPresent()) {
            navigationAction.run();
            event.consume();
        }
    }
}
