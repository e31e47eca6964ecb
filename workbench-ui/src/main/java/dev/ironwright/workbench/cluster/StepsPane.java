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

    /// @param explore goes on by hand from the selected step
    /// @param opening opens a trace
    StepsPane(
            StepsViewModel model,
            ObservableValue<Palette> palette,
            Command explore,
            Consumer<DisplayedTrace> opening) {
        this.model = model;
        path = model.path();
        getStyleClass().add("cluster-steps");
        var diagram = new SequenceView(path, palette);
        diagram.setId("cluster-sequence");
        diagram.setFocusTraversable(true);
        diagram.addEventHandler(KeyEvent.KEY_PRESSED, this::walk);
        VBox.setVgrow(diagram, Priority.ALWAYS);
        getChildren().addAll(head(diagram, explore), verdict(opening), diagram, moment(diagram));
    }

    private HBox head(SequenceView diagram, Command explore) {
        var live = new ToggleButton("Live", Icons.of(Feather.RADIO));
        live.setId("live");
        live.setTooltip(Buttons.tooltip("Follow new steps or freeze the diagram (Space)"));
        live.selectedProperty().bindBidirectional(model.liveProperty());
        var on = explore.button();
        on.setId("explore-moment");
        var head =
                new HBox(
                        Panes.heading("Steps"),
                        Panes.spacer(),
                        actions(),
                        live,
                        diagram.buttons(),
                        on);
        head.setAlignment(Pos.CENTER_LEFT);
        head.getStyleClass().add("pane-head");
        return head;
    }

    /// Which steps are shown: servers say often that they are there.
    private MenuButton actions() {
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

    private HBox verdict(Consumer<DisplayedTrace> opening) {
        var words = new Label();
        words.setId("cluster-verdict");
        words.setWrapText(true);
        words.setMinHeight(USE_PREF_SIZE);
        HBox.setHgrow(words, Priority.ALWAYS);
        var open =
                Buttons.link(
                        "Open the trace", () -> model.wrongProperty().get().ifPresent(opening));
        open.setId("open-difference");
        var line = new HBox(8, words, open);
        line.setAlignment(Pos.CENTER_LEFT);
        Runnable update =
                () -> {
                    var wrong = model.wrongProperty().get();
                    var problem = model.problemProperty().get();
                    words.setText(
                            problem.isEmpty()
                                    ? StepSummary.of(model.followedProperty().get())
                                    : problem);
                    boolean bad = wrong.isPresent() || !problem.isEmpty();
                    line.getStyleClass()
                            .setAll("cluster-verdict", bad ? "cluster-bad" : "cluster-good");
                    Panes.show(open, wrong.isPresent());
                };
        model.followedProperty().subscribe(update);
        model.wrongProperty().subscribe(update);
        model.problemProperty().subscribe(update);
        update.run();
        return line;
    }

    /// The selected step in words, also for who cannot see the diagram.
    private Node moment(SequenceView diagram) {
        var title = new Label();
        title.setId("moment");
        title.getStyleClass().add("moment-title");
        var detail = new Label();
        detail.getStyleClass().add("step-detail");
        var hide = Buttons.link("Hide this action", model::hideSelected);
        hide.setId("hide-action");
        var line = new HBox(8, title, Panes.spacer(), hide);
        line.setAlignment(Pos.CENTER_LEFT);
        Runnable update =
                () -> {
                    var steps = path.stepsProperty().get();
                    int at = path.selectedProperty().get();
                    hide.setDisable(at == 0);
                    if (at < steps.size()) {
                        var step = steps.get(at);
                        title.setText((time() + "  " + step.host() + "  " + step.title()).strip());
                        detail.setText(step.detail());
                        diagram.setAccessibleText(title.getText() + "\n" + step.detail());
                    }
                };
        path.selectedProperty().subscribe(update);
        path.stepsProperty().subscribe(update);
        update.run();
        var moment = new VBox(2, line, detail);
        moment.getStyleClass().add("moment");
        return moment;
    }

    private String time() {
        var millis = model.time();
        return millis.isEmpty()
                ? ""
                : TIME.format(
                        Instant.ofEpochMilli(millis.getAsLong()).atZone(ZoneId.systemDefault()));
    }

    private void walk(KeyEvent event) {
        if (event.isControlDown() || event.isAltDown() || event.isMetaDown()) {
            return;
        }
        int at = path.selectedProperty().get();
        int last = path.stepsProperty().get().size() - 1;
        switch (event.getCode()) {
            case UP, LEFT -> path.select(at - 1);
            case DOWN, RIGHT -> path.select(at + 1);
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
