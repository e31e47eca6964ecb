package dev.ironwright.workbench.machine;

import dev.ironwright.invariants.report.diagram.Exported;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.CopyField;
import dev.ironwright.workbench.controls.EmptyPane;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.controls.ZoomPane;

import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.CustomMenuItem;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

import org.kordamp.ikonli.feather.Feather;

import java.util.Optional;
import java.util.function.Consumer;

/// Displays a host's state machine as a graph, or as a table if it is too large to draw.
public final class MachineView extends VBox {

    private final MachineViewModel model;
    private final ZoomPane zoom = new ZoomPane();
    private final MachineTable table = new MachineTable();
    private final ComboBox<String> subjects = new ComboBox<>();
    private final MenuButton fields = new MenuButton();
    private final Label remark = new Label();
    private Optional<MachineGraph> graph = Optional.empty();
    private boolean filling;

    /// @param save saves the graph to show it to others
    /// @param shown true while somebody looks at it
    public MachineView(
            MachineViewModel model, Consumer<Exported<?>> save, ObservableValue<Boolean> shown) {
        this.model = model;
        getStyleClass().add("machine");
        var none =
                new EmptyPane(
                        Feather.SHARE_2,
                        "No state machine yet",
                        "Run a search (F5) to see each host's states and transitions,"
                                + " with the current trace highlighted.");
        var body = new StackPane(zoom, table, none);
        VBox.setVgrow(body, Priority.ALWAYS);
        getChildren().setAll(head(save), remark, body);
        model.subjectsProperty().subscribe(all -> fill(() -> subjects.getItems().setAll(all)));
        model.drawnProperty()
                .subscribe(now -> {
                    Panes.show(none, now.isEmpty());
                    show(now);
                });
        model.highlightsProperty()
                .subscribe(highlights -> {
                    graph.ifPresent(it -> light(it, highlights));
                    table.light(highlights);
                });
        shown.subscribe((before, now) -> {
            if (!before.equals(now)) {
                model.watch(now);
            }
        });
        if (shown.getValue()) {
            model.watch(true);
        }
    }

    private Node head(Consumer<Exported<?>> save) {
        var saving =
                Buttons.icon(
                        Feather.SAVE, "Save this graph…", () -> model.exported().ifPresent(save));
        saving.setId("save-machine");
        subjects.setId("machine-host");
        subjects.setMinWidth(USE_PREF_SIZE);
        subjects.setTooltip(Buttons.tooltip("Select a host, or all hosts of a role"));
        subjects.valueProperty()
                .subscribe(now -> {
                    if (!filling && now != null) {
                        model.choose(now);
                    }
                });
        fields.setId("machine-fields");
        fields.setTooltip(Buttons.tooltip("Select the fields that distinguish states"));
        remark.getStyleClass().add("machine-remark");
        remark.textProperty().subscribe(text -> Panes.show(remark, !text.isEmpty()));
        var head =
                new HBox(
                        8,
                        subjects,
                        fields,
                        Panes.spacer(),
                        Buttons.icon(Feather.ZOOM_OUT, "Zoom out (Ctrl+wheel)", zoom::smaller),
                        Buttons.icon(Feather.ZOOM_IN, "Zoom in (Ctrl+wheel)", zoom::larger),
                        Buttons.icon(Feather.MAXIMIZE, "Zoom to fit", zoom::fit),
                        saving,
                        Buttons.icon(
                                Feather.TERMINAL,
                                "Copy the command that exports this graph",
                                () -> CopyField.copy(model.command())));
        head.setAlignment(Pos.CENTER_LEFT);
        head.getStyleClass().add("machine-tools");
        return head;
    }

    private void show(Optional<ShownMachine> drawn) {
        graph = drawn.flatMap(ShownMachine::diagram).map(MachineGraph::new);
        graph.ifPresent(it -> {
            zoom.show(it);
            light(it, model.highlightsProperty().get());
        });
        Panes.show(zoom, graph.isPresent());
        Panes.show(table, drawn.isPresent() && graph.isEmpty());
        drawn.ifPresent(now -> {
            fill(() -> subjects.setValue(now.machine().subject()));
            if (graph.isEmpty()) {
                table.show(now.machine());
            }
            fields.setText(
                    now.machine().fields().isEmpty()
                            ? "No field"
                            : String.join(", ", now.machine().fields()));
            fields.getItems().setAll(now.known().stream().map(it -> field(it, now)).toList());
        });
        remark.setText(drawn.isPresent() ? model.remark() : "");
    }

    private void light(MachineGraph drawn, Highlights highlights) {
        drawn.light(highlights);
        drawn.changed(highlights).ifPresent(zoom::reveal);
    }

    /// An entry that leaves the menu open, since several are chosen.
    private CustomMenuItem field(String name, ShownMachine now) {
        var box = new CheckBox(name);
        box.setMnemonicParsing(false);
        box.setSelected(now.machine().fields().contains(name));
        box.setOnAction(_ -> model.choose(name, box.isSelected()));
        return new CustomMenuItem(box, false);
    }

    private void fill(Runnable task) {
        filling = true;
        task.run();
        filling = false;
    }
}
