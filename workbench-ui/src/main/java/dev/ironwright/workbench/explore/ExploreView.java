package dev.ironwright.workbench.explore;

import dev.ironwright.workbench.controls.DiagramChoice;
import dev.ironwright.workbench.controls.DiagramChoice.Diagram;
import dev.ironwright.workbench.controls.EmptyPane;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.explore.hosts.ChoicesView;
import dev.ironwright.workbench.explore.hosts.HostsView;
import dev.ironwright.workbench.explore.scenario.QuestionPane;
import dev.ironwright.workbench.services.Choosers;
import dev.ironwright.workbench.services.LibraryEntry;
import dev.ironwright.workbench.theme.Palette;
import dev.ironwright.workbench.trace.WatchListView;
import dev.ironwright.workbench.trace.detail.ChainsView;
import dev.ironwright.workbench.trace.detail.CodeSpotView;
import dev.ironwright.workbench.trace.detail.StateView;
import dev.ironwright.workbench.trace.model.Field;
import dev.ironwright.workbench.trace.sequence.SequenceView;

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
    private static final double SIDEBAR_FRACTION = 0.22;
    private static final double HOSTS_HEIGHT = 310;

    private final ExploreViewModel model;
    private final ChoicesView choices;
    private final QuestionPane question;
    private final HostsView hosts;

    private final TabPane tabs;
    private final StackPane actions = new StackPane();
    private final SplitPane sidebar = verticalSplit();
    private final SplitPane details = new SplitPane();
    private final SplitPane centre = verticalSplit();
    private final SplitPane columns = new SplitPane();
    private boolean dividersPositioned;

    public ExploreView(
            ExploreViewModel model,
            ObservableValue<Palette> palette,
            Choosers choosers,
            ObservableValue<List<LibraryEntry>> library,
            ExploreContext context) {
        this.model = model;
        getStyleClass().add("explore");
        choices = new ChoicesView(model.choices());
        question = new QuestionPane(model.scenario().questions(), model.presentingProperty());

        hosts = new HostsView(model.hosts(), palette);
        tabs = tabs();
        var top =
                new VBox(
                        hosts,
                        new ExploreStatusView(
                                model, context.outdated(), context.restart(), context.replay()));
        VBox.setVgrow(hosts, Priority.ALWAYS);
        sidebar.getItems().setAll(actions, new ExplorationTreeView(model));
        sidebar.setMinWidth(230);
        details.getItems()
                .setAll(
                        diagrams(new SequenceView(model.path(), palette), context.diagrams()),
                        tabs);
        details.setMinHeight(90);
        centre.getItems().setAll(top, details);
        columns.getItems().setAll(sidebar, centre);
        var placeholder =
                new EmptyPane(
                        Feather.COMPASS,
                        "No model to explore",
                        "Open a protocol from the library to step through it, or open a scenario"
                                + " and continue from any of its steps.");
        var stack = new StackPane(placeholder, columns);
        VBox.setVgrow(stack, Priority.ALWAYS);
        getChildren().add(new VBox(new ExploreToolbar(model, choosers, library, context), stack));
        Runnable update =
                () -> {
                    var visible =
                            model.tree().isPresent()
                                    || model.scenario().questions().question().isPresent()
                                    || !model.problemProperty().get().isEmpty()
                                    || !model.scenario().messageProperty().get().isEmpty();
                    Panes.show(columns, visible);
                    Panes.show(placeholder, !visible);
                    updateLayout();
                };
        model.positionVersionProperty().subscribe(update);
        model.problemProperty().subscribe(update);
        model.presentingProperty().subscribe(update);
        model.scenario().questions().openedProperty().subscribe(update);
        model.scenario().messageProperty().subscribe(update);
        update.run();
        addEventFilter(KeyEvent.KEY_PRESSED, this::handlePresentationKey);
    }

    /// Takes the focus, so that keys work at once.
    public void focus() {
        if (model.presentingProperty().get()) {
            hosts.requestFocus();
        } else {
            choices.focus();
        }
        updateLayout();
    }

    /// Adds or removes panes when presentation mode or the quiz question changes. Presentation
    /// mode shows only the hosts, the diagram and the current quiz question.
    private void updateLayout() {
        boolean presenting = model.presentingProperty().get();
        boolean showsQuestion =
                model.scenario().questions().question().isPresent()
                        && (!presenting
                                || model.tree()
                                        .filter(it -> it.current().recentChild().isPresent())
                                        .isEmpty());
        pseudoClassStateChanged(PseudoClass.getPseudoClass("presenting"), presenting);
        boolean layoutChanged = setIncluded(details, question, 0, presenting && showsQuestion);
        layoutChanged |= setIncluded(details, tabs, details.getItems().size(), !presenting);
        layoutChanged |= setIncluded(columns, sidebar, 0, !presenting);
        var sidePanes = List.<Node>of(showsQuestion && !presenting ? question : choices);
        if (!actions.getChildren().equals(sidePanes)) {
            actions.getChildren().setAll(sidePanes);
        }
        if (presenting && !hosts.isFocusWithin() && !(showsQuestion && question.isFocusWithin())) {
            hosts.requestFocus();
        }
        if ((layoutChanged || !dividersPositioned) && getScene() != null && columns.isVisible()) {
            dividersPositioned = true;
            // A split pane sets its own positions in the first layout of a new item.
            Panes.afterLayout(this, () -> Panes.afterLayout(this, this::positionDividers));
        }
    }

    private void positionDividers() {
        boolean presenting = model.presentingProperty().get();
        boolean isComparing = model.inspection().comparedProperty().get().isPresent();
        columns.setDividerPositions(SIDEBAR_FRACTION);
        sidebar.setDividerPositions(0.6);
        centre.setDividerPositions(
                Math.clamp(HOSTS_HEIGHT / Math.max(1, centre.getHeight()), 0.35, 0.55));
        details.setDividerPositions(presenting || isComparing ? 0.42 : 0.6);
    }

    private static boolean setIncluded(SplitPane split, Node item, int index, boolean included) {
        if (split.getItems().contains(item) == included) {
            return false;
        }
        if (included) {
            split.getItems().add(index, item);
        } else {
            split.getItems().remove(item);
        }
        return true;
    }

    /// In presentation mode, steps forward or back on the arrow and page keys, which slide
    /// clickers send.
    private void handlePresentationKey(KeyEvent event) {
        if (!model.presentingProperty().get()
                || event.getTarget() instanceof TextInputControl
                || event.isAltDown()
                || event.isShortcutDown()) {
            return;
        }
        switch (event.getCode()) {
            case RIGHT, DOWN, PAGE_DOWN -> model.forward();
            case LEFT, UP, PAGE_UP -> model.back();
            case HOME -> model.restart();
            default -> {
                return;
            }
        }
        event.consume();
    }

    private static SplitPane verticalSplit() {
        var split = new SplitPane();
        split.setOrientation(Orientation.VERTICAL);
        return split;
    }

    private VBox diagrams(SequenceView diagram, List<Diagram> otherDiagrams) {
        var codeDiagram =
                new Diagram(
                        "Code",
                        visible -> {
                            visible.subscribe(model.inspection()::showCode);
                            visible.subscribe((_, enabled) ->
                                    details.setDividerPositions(enabled ? 0.75 : 0.6));
                            return new SplitPane(
                                    new CodeSpotView(
                                            "Model", model.inspection().code().modelProperty(), 50),
                                    new CodeSpotView(
                                            "Generated code",
                                            model.inspection().code().generatedProperty(),
                                            100));
                        });
        var diagramSelector =
                new DiagramChoice(
                        "Sequence",
                        diagram,
                        Stream.concat(otherDiagrams.stream(), Stream.of(codeDiagram)).toList());
        var buttons = diagram.buttons();
        diagramSelector.isFirst().subscribe(enabled -> Panes.show(buttons, enabled));
        var header = new HBox(diagramSelector, Panes.spacer(), buttons);
        header.setAlignment(Pos.CENTER_LEFT);
        header.getStyleClass().add("pane-head");
        model.presentingProperty().subscribe(enabled -> Panes.show(header, !enabled));
        return new VBox(header, diagramSelector.diagrams());
    }

    private TabPane tabs() {
        var watches = model.inspection().watches();
        var state = new StateView(model.path(), watches);
        VBox.setVgrow(state, Priority.ALWAYS);
        var packets = new Tab("Packets", new PacketsPane(model));
        var chains = new Tab("Chains", new ChainsView(model.chains()));
        chains.selectedProperty().subscribe(model.chains()::setVisible);
        var tabPane =
                new TabPane(
                        new Tab("State", new VBox(new WatchListView(model.path(), watches), state)),
                        packets,
                        new Tab("Scenario", new ScenarioView(model)),
                        chains);
        tabPane.setTabClosingPolicy(TabPane.TabClosingPolicy.UNAVAILABLE);
        tabPane.getStyleClass().addAll("state-tabs", "explore-tabs");
        tabPane.setMinWidth(280);
        model.choices()
                .packets()
                .subscribe(rows -> {
                    long count =
                            rows.stream().filter(it -> it.kind() != Field.Kind.REMOVED).count();
                    packets.setText(count == 0 ? "Packets" : "Packets (%d)".formatted(count));
                });
        var difference = new Tab("Difference", new DifferencePane(model));
        model.inspection()
                .comparedProperty()
                .map(Optional::isPresent)
                .subscribe((_, _) -> positionDividers());
        model.inspection()
                .comparedProperty()
                .subscribe(other -> {
                    if (other.isEmpty()) {
                        tabPane.getTabs().remove(difference);
                    } else if (!tabPane.getTabs().contains(difference)) {
                        tabPane.getTabs().addFirst(difference);
                        tabPane.getSelectionModel().select(difference);
                    }
                });
        return tabPane;
    }
}
