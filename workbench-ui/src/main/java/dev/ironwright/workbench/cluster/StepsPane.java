package dev.ironwright.workbench.cluster;

import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Command;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.theme.Icons;
import dev.ironwright.workbench.theme.Palette;
import dev.ironwright.workbench.trace.PathViewModel;
import dev.ironwright.workbench.trace.model.DisplayedTrace;
import dev.ironwright.workbench.trace.sequence.SequenceView;

import javafx.beans.value.ObservableValue;
import javafx.collections.SetChangeListener;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.CheckMenuItem;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

import org.kordamp.ikonli.feather.Feather;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.function.Consumer;

/// A live sequence diagram of a cluster's steps, with their conformance verdict.
final class StepsPane extends VBox {

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss.SSS");

    private final StepsViewModel model;
    private final PathViewModel path;

    /// @param exploreCommand starts a manual exploration at the selected step
    /// @param openTrace opens a trace
    StepsPane(
            StepsViewModel model,
            ObservableValue<Palette> palette,
            Command exploreCommand,
            Consumer<DisplayedTrace> openTrace) {
        this.model = model;
        path = model.path();
        getStyleClass().add("cluster-steps");
        var diagram = new SequenceView(path, palette);
        diagram.setId("cluster-sequence");
        diagram.setFocusTraversable(true);
        diagram.addEventHandler(KeyEvent.KEY_PRESSED, this::onKeyPressed);
        VBox.setVgrow(diagram, Priority.ALWAYS);
        getChildren()
                .addAll(
                        header(diagram, exploreCommand),
                        verdictBar(openTrace),
                        diagram,
                        selectedStepPane(diagram));
    }

    private HBox header(SequenceView diagram, Command exploreCommand) {
        var liveToggle = new ToggleButton("Live", Icons.of(Feather.RADIO));
        liveToggle.setId("live");
        liveToggle.setTooltip(Buttons.tooltip("Follow new steps or freeze the diagram (Space)"));
        liveToggle.selectedProperty().bindBidirectional(model.liveProperty());
        var exploreButton = exploreCommand.button();
        exploreButton.setId("explore-moment");
        var header =
                new HBox(
                        Panes.heading("Steps"),
                        Panes.spacer(),
                        actionsMenu(),
                        liveToggle,
                        diagram.buttons(),
                        exploreButton);
        header.setAlignment(Pos.CENTER_LEFT);
        header.getStyleClass().add("pane-head");
        return header;
    }

    /// Creates the menu that hides the steps of frequent actions, such as heartbeats.
    private MenuButton actionsMenu() {
        var menu = new MenuButton("Actions");
        menu.setId("shown-actions");
        menu.setTooltip(Buttons.tooltip("Select the actions to show"));
        Runnable update =
                () ->
                        menu.getItems()
                                .setAll(
                                        model.actionsProperty().get().stream()
                                                .map(this::item)
                                                .toList());
        model.actionsProperty().subscribe(update);
        model.hidden().addListener((SetChangeListener<String>) _ -> update.run());
        update.run();
        return menu;
    }

    private CheckMenuItem item(String action) {
        var item = new CheckMenuItem(action);
        item.setMnemonicParsing(false);
        item.setSelected(!model.hidden().contains(action));
        item.setOnAction(_ -> {
            if (item.isSelected()) {
                model.hidden().remove(action);
            } else {
                model.hidden().add(action);
            }
        });
        return item;
    }

    private HBox verdictBar(Consumer<DisplayedTrace> openTrace) {
        var verdictLabel = new Label();
        verdictLabel.setId("cluster-verdict");
        verdictLabel.setWrapText(true);
        verdictLabel.setMinHeight(USE_PREF_SIZE);
        HBox.setHgrow(verdictLabel, Priority.ALWAYS);
        var openTraceLink =
                Buttons.link(
                        "Open the trace",
                        () -> model.counterexampleProperty().get().ifPresent(openTrace));
        openTraceLink.setId("open-difference");
        var line = new HBox(8, verdictLabel, openTraceLink);
        line.setAlignment(Pos.CENTER_LEFT);
        Runnable update =
                () -> {
                    var counterexample = model.counterexampleProperty().get();
                    var problem = model.problemProperty().get();
                    verdictLabel.setText(
                            problem.isEmpty()
                                    ? StepSummary.of(model.conformanceProperty().get())
                                    : problem);
                    boolean hasFailed = counterexample.isPresent() || !problem.isEmpty();
                    line.getStyleClass()
                            .setAll("cluster-verdict", hasFailed ? "cluster-bad" : "cluster-good");
                    Panes.show(openTraceLink, counterexample.isPresent());
                };
        model.conformanceProperty().subscribe(update);
        model.counterexampleProperty().subscribe(update);
        model.problemProperty().subscribe(update);
        update.run();
        return line;
    }

    /// Creates the pane that describes the selected step. Its text is also the diagram's
    /// description for screen readers.
    private Node selectedStepPane(SequenceView diagram) {
        var title = new Label();
        title.setId("moment");
        title.getStyleClass().add("moment-title");
        var detail = new Label();
        detail.getStyleClass().add("step-detail");
        var hideActionLink = Buttons.link("Hide this action", model::hideSelected);
        hideActionLink.setId("hide-action");
        var line = new HBox(8, title, Panes.spacer(), hideActionLink);
        line.setAlignment(Pos.CENTER_LEFT);
        Runnable update =
                () -> {
                    var steps = path.stepsProperty().get();
                    int selected = path.selectedProperty().get();
                    hideActionLink.setDisable(selected == 0);
                    if (selected < steps.size()) {
                        var step = steps.get(selected);
                        title.setText(
                                (formattedTime() + "  " + step.host() + "  " + step.title())
                                        .strip());
                        detail.setText(step.detail());
                        diagram.setAccessibleText(title.getText() + "\n" + step.detail());
                    }
                };
        path.selectedProperty().subscribe(update);
        path.stepsProperty().subscribe(update);
        update.run();
        var selectedStepPane = new VBox(2, line, detail);
        selectedStepPane.getStyleClass().add("moment");
        return selectedStepPane;
    }

    private String formattedTime() {
        var millis = model.time();
        return millis.isEmpty()
                ? ""
                : TIME.format(
                        Instant.ofEpochMilli(millis.getAsLong()).atZone(ZoneId.systemDefault()));
    }

    private void onKeyPressed(KeyEvent event) {
        if (event.isControlDown() || event.isAltDown() || event.isMetaDown()) {
            return;
        }
        int selected = path.selectedProperty().get();
        int last = path.stepsProperty().get().size() - 1;
        switch (event.getCode()) {
            case UP, LEFT -> path.select(selected - 1);
            case DOWN, RIGHT -> path.select(selected + 1);
            case HOME -> path.select(0);
            case END -> path.select(last);
            case SPACE -> model.liveProperty().set(!model.liveProperty().get());
            default -> {
                return;
            }
        }
        event.consume();
    }
}
