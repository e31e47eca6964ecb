package dev.ironwright.workbench.trace;

import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Command;
import dev.ironwright.workbench.controls.CopyField;
import dev.ironwright.workbench.controls.DiagramChoice;
import dev.ironwright.workbench.controls.DiagramChoice.Diagram;
import dev.ironwright.workbench.controls.EmptyPane;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.theme.Palette;
import dev.ironwright.workbench.trace.detail.ChainsView;
import dev.ironwright.workbench.trace.detail.CodeSpotView;
import dev.ironwright.workbench.trace.detail.NetworkView;
import dev.ironwright.workbench.trace.detail.StateView;
import dev.ironwright.workbench.trace.detail.WhyNotView;
import dev.ironwright.workbench.trace.sequence.SequenceView;

import javafx.beans.value.ObservableValue;
import javafx.geometry.Orientation;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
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
import java.util.Locale;

/// The Trace page: steps, diagrams, states, and the selected step's model and generated code.
/// The arrow keys step through the trace from anywhere on the page.
public final class TraceView extends StackPane {

    private final TraceViewModel model;
    private final Tab atomicStepsTab;
    private final StepsView steps;
    private final TraceToolbar header;
    private final VBox stepsColumn = new VBox();
    private final SplitPane mainSplit;
    private final SplitPane columns;
    private final SplitPane bottomSplit;
    private final TabPane tabs;
    private final List<Node> codePanes;
    private final List<Node> comparisonPanes;
    private boolean dividersPositioned;

    /// @param compareWithFile compares with a trace file
    /// @param diagrams the alternatives to the sequence diagram
    /// @param commands the commands on the selected state, shown as buttons and in a context
    /// menu
    public TraceView(
            TraceViewModel model,
            ObservableValue<Palette> palette,
            Command compareWithFile,
            List<Diagram> diagrams,
            Tab atomicStepsTab,
            Command... commands) {
        this.model = model;
        this.atomicStepsTab = atomicStepsTab;
        tabs = tabs();
        steps = new StepsView(model);
        header = new TraceToolbar(model);
        getStyleClass().add("trace");
        var placeholder =
                new EmptyPane(
                        Feather.GIT_COMMIT,
                        "No trace yet",
                        "Run a search (F5). Traces to a violation, deadlock or goal"
                                + " appear here.");
        var diagram = new SequenceView(model, palette);
        model.modelNameOrPathProperty().subscribe((_, _) -> diagram.hidden().clear());
        columns = topRow(diagram, diagrams, new CompareMenu(model, compareWithFile), commands);
        codePanes =
                List.of(
                        new CodeSpotView("Model", model.code().modelProperty(), 50),
                        new CodeSpotView("Generated code", model.code().generatedProperty(), 100));
        comparisonPanes = List.of(new ComparisonView(model, palette, diagram), comparisonTabs());
        bottomSplit = new SplitPane();
        bottomSplit.getItems().setAll(codePanes);
        mainSplit = new SplitPane(columns, bottomSplit);
        mainSplit.setOrientation(Orientation.VERTICAL);
        Panes.setInitialDividers(mainSplit, 0.62);
        getChildren().addAll(mainSplit, placeholder);
        model.displayedTraceProperty()
                .subscribe(value -> {
                    Panes.show(placeholder, value.isEmpty());
                    Panes.show(mainSplit, value.isPresent());
                    positionDividersOnce();
                });
        model.comparison()
                .comparedTraceProperty()
                .subscribe(value -> setComparing(value.isPresent()));
        addEventFilter(KeyEvent.KEY_PRESSED, this::onKeyPressed);
    }

    /// Switches between the comparison layout, with two diagrams above two state panes, and
    /// the normal layout, with one trace above its code.
    private void setComparing(boolean comparing) {
        if (comparing == bottomSplit.getItems().contains(tabs)) {
            return;
        }
        columns.getItems().removeAll(tabs, comparisonPanes.getFirst());
        bottomSplit.getItems().clear();
        if (comparing) {
            columns.getItems().add(comparisonPanes.getFirst());
            bottomSplit.getItems().addAll(tabs, comparisonPanes.getLast());
            columns.setDividerPositions(0.2, 0.6);
        } else {
            columns.getItems().add(tabs);
            bottomSplit.getItems().setAll(codePanes);
            columns.setDividerPositions(0.23, 0.71);
        }
        bottomSplit.setDividerPositions(0.5);
    }

    /// Moves the focus to the step search field.
    public void find() {
        header.focusSearch();
    }

    /// Moves the focus to the step list, so that the arrow keys navigate the trace.
    public void focus() {
        steps.requestFocus();
        positionDividersOnce();
    }

    /// Sets the divider positions when the first trace becomes visible. Waits for two layout
    /// passes, because a split pane overwrites the positions in its first one.
    private void positionDividersOnce() {
        if (!dividersPositioned
                && isVisible()
                && getScene() != null
                && model.displayedTraceProperty().get().isPresent()) {
            dividersPositioned = true;
            Panes.afterLayout(
                    this,
                    () ->
                            Panes.afterLayout(
                                    this,
                                    () -> {
                                        mainSplit.setDividerPositions(0.62);
                                        columns.setDividerPositions(0.23, 0.71);
                                    }));
        }
    }

    private SplitPane topRow(
            SequenceView diagram,
            List<Diagram> diagrams,
            CompareMenu compare,
            Command... commands) {
        var menu = new ContextMenu();
        menu.setId("trace-menu");
        for (var command : commands) {
            menu.getItems().add(command.menuItem());
        }
        // With setContextMenu, the menu's shortcuts would stop working when the list is
        // hidden.
        for (var source : List.of(diagram, steps)) {
            source.setOnContextMenuRequested(
                    event -> menu.show(source, event.getScreenX(), event.getScreenY()));
        }
        var diagramSelector = new DiagramChoice("Sequence", diagram, diagrams);
        var diagramColumn =
                new VBox(
                        diagramHeader(diagram, diagramSelector, compare, commands),
                        diagramSelector.diagrams());
        VBox.setVgrow(steps, Priority.ALWAYS);
        stepsColumn.getChildren().setAll(header, steps);
        // Room for the numbers of long traces, and for the names of the tabs.
        stepsColumn.setMinWidth(230);
        tabs.setMinWidth(275);
        var split = new SplitPane(stepsColumn, diagramColumn, tabs);
        return split;
    }

    private HBox diagramHeader(
            SequenceView diagram,
            DiagramChoice diagramSelector,
            CompareMenu compare,
            Command... commands) {
        var buttons = diagram.buttons();
        diagramSelector.isFirst().subscribe(value -> Panes.show(buttons, value));
        var header =
                new HBox(
                        diagramSelector,
                        Panes.spacer(),
                        buttons,
                        compare,
                        Buttons.icon(
                                Feather.COPY,
                                "Copy the trace as text",
                                () -> CopyField.copy(model.text())));
        for (var command : commands) {
            var button = command.iconButton();
            button.setId(command.name().toLowerCase(Locale.ROOT).replace(' ', '-'));
            header.getChildren().add(button);
        }
        header.setAlignment(Pos.CENTER_LEFT);
        header.getStyleClass().add("pane-head");
        return header;
    }

    private TabPane tabs() {
        var disabledActionsTab = tab("Why not?", new WhyNotView(model.whyNot()));
        var chains = tab("Chains", new ChainsView(model.chains()));
        var tabs =
                new TabPane(
                        tab("State", statePane()),
                        tab("Network", new NetworkView(model)),
                        disabledActionsTab,
                        chains,
                        atomicStepsTab);
        tabs.setTabClosingPolicy(TabPane.TabClosingPolicy.UNAVAILABLE);
        tabs.getStyleClass().add("state-tabs");
        disabledActionsTab.selectedProperty().subscribe(model.whyNot()::setVisible);
        chains.selectedProperty().subscribe(model.chains()::setVisible);
        return tabs;
    }

    /// Creates the State and Network tabs for the second trace of a comparison.
    private TabPane comparisonTabs() {
        var comparison = model.comparison();
        var tabs =
                new TabPane(
                        tab("State", new StateView(comparison)),
                        tab("Network", new NetworkView(comparison)));
        tabs.setTabClosingPolicy(TabPane.TabClosingPolicy.UNAVAILABLE);
        tabs.getStyleClass().add("state-tabs");
        return tabs;
    }

    private VBox statePane() {
        var state = new StateView(model, model.watches());
        VBox.setVgrow(state, Priority.ALWAYS);
        return new VBox(new WatchListView(model, model.watches()), state);
    }

    private static Tab tab(String name, Node content) {
        return new Tab(name, content);
    }

    private void onKeyPressed(KeyEvent event) {
        var isTyping = event.getTarget() instanceof TextInputControl;
        if (event.isShortcutDown() && !event.isAltDown() && !event.isShiftDown()) {
            switch (event.getCode()) {
                case UP -> navigate(event, () -> model.goToWatchChange(false));
                case DOWN -> navigate(event, () -> model.goToWatchChange(true));
                default -> {}
            }
        }
        if (event.isControlDown()
                || event.isAltDown()
                || event.isMetaDown()
                || event.isShiftDown()) {
            return;
        }
        switch (event.getCode()) {
            case UP -> navigate(event, model::previous);
            case DOWN -> navigate(event, model::next);
            case LEFT -> navigateUnless(isTyping, event, model::previous);
            case RIGHT -> navigateUnless(isTyping, event, model::next);
            case HOME -> navigateUnless(isTyping, event, model::first);
            case END -> navigateUnless(isTyping, event, model::last);
            default -> {}
        }
    }

    private void navigateUnless(boolean isTyping, KeyEvent event, Runnable move) {
        if (!isTyping) {
            navigate(event, move);
        }
    }

    private void navigate(KeyEvent event, Runnable move) {
        if (model.displayedTraceProperty().get().isPresent()) {
            move.run();
            event.consume();
        }
    }
}
