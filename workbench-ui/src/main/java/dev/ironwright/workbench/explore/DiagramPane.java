package dev.ironwright.workbench.explore;

import com.google.common.base.Suppliers;

import dev.ironwright.protocols.Values;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.overview.TraceOverview;
import dev.ironwright.workbench.controls.DiagramSelector;
import dev.ironwright.workbench.controls.DiagramSelector.Diagram;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.theme.Palette;
import dev.ironwright.workbench.trace.ComparisonView;
import dev.ironwright.workbench.trace.TraceViewModel;
import dev.ironwright.workbench.trace.sequence.HostVisibilityMenu;
import dev.ironwright.workbench.trace.sequence.SequenceDiagramView;

import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.SplitPane;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

import java.util.Optional;

/// The diagrams of the active branch, of which one is shown. A second trace, or the difference
/// from a pinned state, appears beside it.
final class DiagramPane extends SplitPane {

    private final ExploreViewModel viewModel;
    private final TraceViewModel trace;
    private final SequenceDiagramView sequenceView;
    private final DiagramSelector selector;
    private final BooleanProperty offersStateMachine = new SimpleBooleanProperty();

    DiagramPane(
            ExploreViewModel viewModel, ObservableValue<Palette> palette, ExploreContext context) {
        this.viewModel = viewModel;
        trace = viewModel.traceViewModel();
        sequenceView = new SequenceDiagramView(trace, palette);
        // The page's caption describes the selected step, but not that of a second trace.
        trace.isComparing().subscribe(sequenceView::setShowsDetails);
        makeSequenceNavigable();
        var machine = context.views().stateMachine();
        selector =
                new DiagramSelector(
                        "Sequence",
                        sequenceView,
                        Values.append(
                                context.views().diagrams(),
                                new Diagram(
                                        machine.name(),
                                        offersStateMachine,
                                        machine.nodeFactory())));
        viewModel.presentation().setOnLectureStart(selector::showFirstDiagram);
        viewModel.presentationModeProperty().subscribe((_, _) -> sequenceView.resetZoom());
        trace.displayedTraceProperty().subscribe(_ -> suggestDiagram());
        installContextMenu(context.commands());

        var mainPane = new VBox(createHeader(), selector.diagramStack());
        mainPane.setMinSize(0, 0);
        getItems().add(mainPane);
        var comparison = Suppliers.memoize(() -> new ComparisonView(trace, palette, sequenceView));
        trace.isComparing()
                .subscribe((_, isComparing) -> {
                    showBeside(comparison.get(), isComparing, 0.5);
                    suggestDiagram();
                });
        var difference = new StateDifferencePane(viewModel);
        viewModel
                .inspection()
                .comparedNodeProperty()
                .map(Optional::isPresent)
                .subscribe(isPinned -> showBeside(difference, isPinned, 0.42));
    }

    SequenceDiagramView sequenceView() {
        return sequenceView;
    }

    /// Adds the state machine to the diagrams, and shows it.
    void showStateMachine() {
        offersStateMachine.set(true);
        selector.showLastDiagram();
    }

    /// Moves the focus to the diagram that is shown.
    void takeFocus() {
        var diagram = sequenceView.isVisible() ? sequenceView : lookup(".overview-grid");
        // A hidden diagram leaves the focus on this pane.
        requestFocus();
        if (diagram != null) {
            diagram.requestFocus();
        }
    }

    private void showBeside(Node pane, boolean isShown, double dividerPosition) {
        if (isShown) {
            getItems().add(pane);
            setDividerPositions(dividerPosition);
        } else {
            Panes.keepFocusWithin(this);
            getItems().remove(pane);
        }
    }

    /// Suggests the overview for a long counterexample that has no second trace beside it.
    private void suggestDiagram() {
        boolean prefersOverview =
                !trace.isComparing().getValue()
                        && trace.displayedTraceProperty()
                                .get()
                                .filter(it ->
                                        it.endsInFailure()
                                                || it.loopStartIndex().isPresent()
                                                || it.stall().isPresent())
                                .filter(it ->
                                        it.trace().length() > TraceOverview.MIN_PREFERRED_STEPS)
                                .isPresent();
        if (selector.diagramStack().isFocusWithin()) {
            requestFocus();
        }
        selector.suggest(prefersOverview ? 1 : 0);
    }

    private HBox createHeader() {
        var buttons = sequenceView.createToolButtons();
        trace.visibilityMenuRequestCountProperty()
                .subscribe((_, _) -> HostVisibilityMenu.openIn(buttons));
        selector.isFirstDiagramShown().subscribe(isShown -> Panes.setShown(buttons, isShown));
        var header = new HBox(selector, Panes.spacer(), buttons);
        header.setAlignment(Pos.CENTER_LEFT);
        header.getStyleClass().addAll("pane-head", "diagram-head");
        viewModel.presentationModeProperty().subscribe(isOn -> Panes.setShown(header, !isOn));
        return header;
    }

    private void installContextMenu(ExploreContext.Commands commands) {
        var menu =
                new ContextMenu(
                        commands.saveTrace().createMenuItem(),
                        commands.searchFromHere().createMenuItem(),
                        commands.present().createMenuItem());
        menu.setId("trace-menu");
        // With setContextMenu, the menu's shortcuts would stop working when the page is hidden.
        var diagrams = selector.diagramStack();
        diagrams.setOnContextMenuRequested(
                event -> menu.show(diagrams, event.getScreenX(), event.getScreenY()));
    }

    /// Makes the diagram a tab stop that describes the selected step, and folds repeated steps.
    private void makeSequenceNavigable() {
        sequenceView.enableKeyboardScrolling();
        sequenceView.setAccessibleRole(AccessibleRole.TEXT);
        sequenceView.setAccessibleHelp(
                "Sequence diagram. The arrow keys select a step, or scroll with Shift. Enter"
                        + " expands repeated steps.");
        trace.selectedStateIndexProperty().subscribe(_ -> describeSelectedStep());
        trace.stepRowsProperty().subscribe(_ -> describeSelectedStep());
        sequenceView.addEventHandler(
                KeyEvent.KEY_PRESSED,
                event -> {
                    if (event.getCode() == KeyCode.ENTER && !event.isShortcutDown()) {
                        trace.toggleSelectedRun();
                        event.consume();
                    }
                });
        sequenceView.setOnMouseClicked(event -> {
            if (event.getButton() == MouseButton.PRIMARY && event.getClickCount() == 2) {
                trace.toggleSelectedRun();
            }
        });
    }

    private void describeSelectedStep() {
        var rows = trace.stepRowsProperty().get();
        int index = trace.selectedStateIndexProperty().get();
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
}
