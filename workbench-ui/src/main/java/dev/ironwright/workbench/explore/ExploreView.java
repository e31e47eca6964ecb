package dev.ironwright.workbench.explore;

import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.controls.PlaceholderPane;
import dev.ironwright.workbench.explore.hosts.HostsView;
import dev.ironwright.workbench.services.FileChoosers;
import dev.ironwright.workbench.services.LibraryEntry;
import dev.ironwright.workbench.theme.Palette;
import dev.ironwright.workbench.trace.ComparisonView;
import dev.ironwright.workbench.trace.CorrectionBar;
import dev.ironwright.workbench.trace.StallBar;
import dev.ironwright.workbench.trace.detail.TraceCodePane;
import dev.ironwright.workbench.trace.detail.ValueOriginBar;
import dev.ironwright.workbench.trace.model.DisplayedTrace;
import dev.ironwright.workbench.trace.sequence.StripView;

import javafx.application.Platform;
import javafx.beans.value.ObservableValue;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.SplitPane;
import javafx.scene.control.TextArea;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

import org.kordamp.ikonli.feather.Feather;

import java.util.List;
import java.util.Optional;

/// The Explore page, which shows one branch of an exploration. The user steps through it, and
/// leaves it by clicking a host, a packet or an action.
///
/// From top to bottom, the page has a toolbar, bars, three columns and a line of status. The
/// columns are the tabs, the hosts above the diagram, and the code.
public final class ExploreView extends StackPane {

    private static final PseudoClass PRESENTING = PseudoClass.getPseudoClass("presenting");
    private static final PseudoClass CHECKED = PseudoClass.getPseudoClass("checked");
    private static final PseudoClass VIOLATED = PseudoClass.getPseudoClass("violated");
    private static final PseudoClass NOT_INDUCTIVE = PseudoClass.getPseudoClass("not-inductive");

    private static final double SIDE_FRACTION = 0.21;
    private static final double CODE_FRACTION = 0.31;

    /// The height that the hosts leave for the diagram and its header, if they form one row.
    private static final double DIAGRAM_HEIGHT = 370;

    private final ExploreViewModel viewModel;
    private final PresentationViewModel presentation;
    private final HostsView hostsView;
    private final DiagramPane diagramPane;
    private final ExploreSidebar sidebar;
    private final PresentationPane presentationPane;
    private final CaptionPane captionPane;
    private final ExploreStatusView statusView;
    private final VBox statusSlot = new VBox();
    private final SplitPane centreSplit = Panes.verticalSplit();

    /// The bars between the toolbar and the columns, each shown only while it has a message.
    private final VBox topBars = new VBox();

    /// The middle column. Its last child has the hosts and the diagram, and takes the spare height.
    private final VBox centre = new VBox();

    private final VBox bottomBars = new VBox();
    private final SideColumns columns = new SideColumns(centre);

    /// The greatest height that the hosts have needed, which keeps the diagram in place.
    private double reservedHostsHeight;

    private boolean dividersPositioned;

    public ExploreView(
            ExploreViewModel viewModel,
            ObservableValue<Palette> palette,
            FileChoosers fileChoosers,
            ObservableValue<List<LibraryEntry>> libraryEntries,
            ExploreContext context) {
        this.viewModel = viewModel;
        getStyleClass().add("explore");
        presentation = viewModel.presentation();
        captionPane = new CaptionPane(viewModel, statusSlot);
        statusView = new ExploreStatusView(viewModel, context);
        showStatusIn(Optional.empty());
        hostsView = new HostsView(viewModel.hosts(), palette);
        diagramPane = new DiagramPane(viewModel, palette, context);
        hostsView
                .columnsProperty()
                .subscribe(it -> Platform.runLater(() -> diagramPane.sequenceView().alignWith(it)));
        fitDividerToHosts();
        sidebar = new ExploreSidebar(viewModel, context.views());
        presentationPane = new PresentationPane(hostsView);
        arrangePanesByMode(palette);
        arrangeColumns();

        var toolbar =
                new ExploreToolbar(
                        viewModel,
                        new ExplorationMenu(viewModel, fileChoosers, libraryEntries),
                        new MoreMenu(viewModel, fileChoosers, context, sidebar, diagramPane));
        topBars.getChildren()
                .addAll(
                        new AskBar(viewModel),
                        context.views().hintBar(),
                        new StallBar(viewModel.traceViewModel()));
        List.of(topBars, bottomBars, statusSlot).forEach(it -> it.setMinHeight(USE_PREF_SIZE));
        getChildren().add(new VBox(toolbar, topBars, createContent(context), bottomBars));

        addEventFilter(KeyEvent.KEY_PRESSED, this::turnPage);
        addEventFilter(KeyEvent.KEY_PRESSED, new StepKeys(viewModel));
        viewModel.traceViewModel().displayedTraceProperty().subscribe(this::showOutcome);
        visibleProperty().subscribe(viewModel.suspects()::setVisible);
    }

    private void showOutcome(Optional<DisplayedTrace> trace) {
        var outcome = trace.map(DisplayedTrace::outcome).orElse(null);
        pseudoClassStateChanged(CHECKED, trace.isPresent());
        pseudoClassStateChanged(VIOLATED, outcome == DisplayedTrace.TraceOutcome.VIOLATED);
        pseudoClassStateChanged(
                NOT_INDUCTIVE, outcome == DisplayedTrace.TraceOutcome.NOT_INDUCTIVE);
    }

    /// Returns the columns, or a placeholder while there is nothing to explore.
    private Node createContent(ExploreContext context) {
        var placeholder =
                new PlaceholderPane(
                        Feather.COMPASS,
                        "No model to explore",
                        "Open a protocol or a scenario to step through it. The counterexamples of"
                                + " a check (F5) also appear here.");
        var loadingPane =
                new PlaceholderPane(Feather.LOADER, "Opening…", "The model is being loaded.");
        var content = new StackPane(placeholder, loadingPane, columns);
        content.setMinHeight(0);
        content.setPrefHeight(0);
        VBox.setVgrow(content, Priority.ALWAYS);
        Runnable updateVisibility =
                () -> {
                    boolean hasContent = hasContent();
                    boolean isLoading = viewModel.isOpen() || context.isModelOpening().getValue();
                    Panes.setShown(columns, hasContent);
                    Panes.setShown(bottomBars, hasContent);
                    Panes.setShown(loadingPane, !hasContent && isLoading);
                    Panes.setShown(placeholder, !hasContent && !isLoading);
                    updateLayout();
                };
        viewModel.positionChangeCountProperty().subscribe(updateVisibility);
        viewModel.errorMessageProperty().subscribe(updateVisibility);
        viewModel.presentationModeProperty().subscribe(updateVisibility);
        viewModel.scenario().questions().openedScenarioProperty().subscribe(updateVisibility);
        viewModel.scenario().statusMessageProperty().subscribe(updateVisibility);
        context.isModelOpening().subscribe(_ -> updateVisibility.run());
        return content;
    }

    /// Folds and unfolds the side columns. While two traces are compared, the state of the second
    /// one replaces the code.
    private void arrangeColumns() {
        var trace = viewModel.traceViewModel();
        var showsSidebar = viewModel.inspection().showsSidebarProperty();
        var codeBars =
                new VBox(new ValueOriginBar(trace.valueOrigins(), this), new CorrectionBar(trace));
        var codePane = new TraceCodePane(trace.codeViewModel(), trace.valueOrigins(), codeBars);
        var otherState = ComparisonView.createStateTabs(trace);
        columns.setFraction(sidebar, SIDE_FRACTION);
        columns.setFraction(otherState, SIDE_FRACTION);
        columns.setFraction(codePane, CODE_FRACTION);
        Runnable update =
                () -> {
                    boolean showsCode = trace.showsCodeProperty().get();
                    columns.show(
                            Optional.<Node>of(sidebar).filter(_ -> showsSidebar.get()),
                            trace.isComparing().getValue()
                                    ? Optional.of(otherState)
                                    : Optional.<Node>of(codePane).filter(_ -> showsCode));
                    trace.codeViewModel().setVisible(showsCode && isVisible());
                };
        List.of(showsSidebar, trace.showsCodeProperty(), trace.isComparing(), visibleProperty())
                .forEach(it -> it.subscribe(_ -> update.run()));
        // A followed value leads to a statement, which only the code shows.
        trace.valueOrigins()
                .originProperty()
                .subscribe(origin -> origin.ifPresent(_ -> trace.showsCodeProperty().set(true)));
    }

    /// Lays out the panes that appear both in presentation mode and in normal mode, and
    /// rearranges them whenever the mode changes.
    private void arrangePanesByMode(ObservableValue<Palette> palette) {
        var networkBar = new NetworkBar(viewModel);
        var suspectsBar = new SuspectsBar(viewModel.suspects());
        var hostsHolder = new StackPane();
        var diagramHolder = new StackPane();
        diagramHolder.setMinHeight(90);
        SplitPane.setResizableWithParent(hostsHolder, false);
        centreSplit.getItems().setAll(hostsHolder, diagramHolder);
        var stage = new StackPane(centreSplit, presentationPane);
        VBox.setVgrow(stage, Priority.ALWAYS);
        centre.setMinWidth(0);
        var strip = new StripView(viewModel.diagrams().strip(), palette, viewModel::moveAlongPath);
        centre.getChildren().addAll(strip, stage);
        var presentationKeys = new PresentationKeys(presentation, captionPane::showVariants);
        viewModel
                .presentationModeProperty()
                .subscribe(isPresenting -> {
                    pseudoClassStateChanged(PRESENTING, isPresenting);
                    strip.setEnlarged(isPresenting);
                    Panes.setShown(centreSplit, !isPresenting);
                    Panes.setShown(presentationPane, isPresenting);
                    if (isPresenting) {
                        presentationPane.adoptNodes(diagramPane, networkBar, captionPane);
                        addEventFilter(KeyEvent.KEY_PRESSED, presentationKeys);
                    } else {
                        hostsHolder.getChildren().setAll(hostsView);
                        diagramHolder.getChildren().setAll(diagramPane);
                        bottomBars.getChildren().setAll(suspectsBar, networkBar, captionPane);
                        removeEventFilter(KeyEvent.KEY_PRESSED, presentationKeys);
                    }
                });
        viewModel.sessionProperty().subscribe(presentationPane::resetReservedHeight);
        presentation.slideProperty().subscribe((_, _) -> focusSlide());
    }

    /// Lets Page Down and Page Up move through a scenario outside presentation mode too.
    private void turnPage(KeyEvent event) {
        if (isPresenting() || !presentation.hasSlides() || event.getTarget() instanceof TextArea) {
            return;
        }
        if (event.getCode() == KeyCode.PAGE_DOWN || event.getCode() == KeyCode.PAGE_UP) {
            new PresentationKeys(presentation, captionPane::showVariants).handle(event);
        }
    }

    private boolean isPresenting() {
        return viewModel.presentationModeProperty().get();
    }

    /// Moves the keyboard focus to the answer field if a question is being asked. Otherwise keeps
    /// it on this page during a presentation or quiz.
    private void focusSlide() {
        if (presentation.slideProperty().get().askedQuestion().isPresent()) {
            captionPane.focusField();
        } else if (isPresenting()
                ? !hostsView.isFocusWithin()
                : captionPane.isFieldFocused()
                        || viewModel.scenario().questions().currentQuestion().isPresent()
                                && !isFocusWithin()) {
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

    /// Moves the status line into the bar of a guide, or back to this page.
    public void showStatusIn(Optional<Pane> guideSlot) {
        guideSlot.orElse(statusSlot).getChildren().setAll(statusView);
        statusView.setBesideGuide(guideSlot.isPresent());
    }

    /// Takes the focus, so that keys work at once.
    public void takeFocus() {
        if (!isPresenting()) {
            requestFocus();
            diagramPane.takeFocus();
        }
        updateLayout();
    }

    /// Moves the focus to the field that finds steps.
    public void focusStepSearch() {
        sidebar.focusStepSearch();
    }

    /// Updates the focus, and positions the dividers when the view is first shown.
    private void updateLayout() {
        focusSlide();
        if (!dividersPositioned && getScene() != null && columns.isVisible()) {
            dividersPositioned = true;
            // A split pane sets its own positions in the first layout of a new item.
            Panes.runAfterLayout(this, () -> Panes.runAfterLayout(this, this::positionDividers));
        }
    }

    private void positionDividers() {
        columns.positionDividers();
        positionHostsDivider();
    }

    private void fitDividerToHosts() {
        hostsView
                .getContent()
                .layoutBoundsProperty()
                .subscribe((_, _) -> Platform.runLater(this::positionHostsDivider));
        centreSplit
                .heightProperty()
                .subscribe((_, _) -> Platform.runLater(this::positionHostsDivider));
        viewModel.sessionProperty().subscribe(_ -> reservedHostsHeight = 0);
        hostsView.widthProperty().subscribe(_ -> reservedHostsHeight = 0);
    }

    private void positionHostsDivider() {
        double height = Math.max(1, centreSplit.getHeight());
        reservedHostsHeight =
                Math.max(
                        reservedHostsHeight,
                        hostsView.getContent().prefHeight(hostsView.getWidth()) + 8);
        // A trace of the checker is mostly read, so there the diagram takes precedence.
        double maxFraction =
                viewModel.branches().isOnCheckedTrace()
                        ? Math.max(0.3, 1 - DIAGRAM_HEIGHT / height)
                        : hostsView.rowCountProperty().get() > 1
                                ? 0.7
                                : Math.max(0.42, 1 - DIAGRAM_HEIGHT / height);
        centreSplit.setDividerPositions(
                Math.clamp(reservedHostsHeight / height, 0.15, maxFraction));
    }
}
