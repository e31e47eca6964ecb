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
    private final Label warning = new Label();
    private Optional<MachineGraph> graph = Optional.empty();
    private boolean updatingControls;

    /// @param save exports the graph
    /// @param visible true while the view is visible
    public MachineView(
            MachineViewModel model, Consumer<Exported<?>> save, ObservableValue<Boolean> visible) {
        this.model = model;
        getStyleClass().add("machine");
        var placeholder =
                new EmptyPane(
                        Feather.SHARE_2,
                        "No state machine yet",
                        "Run a search (F5) to see each host's states and transitions,"
                                + " with the current trace highlighted.");
        var body = new StackPane(zoom, table, placeholder);
        VBox.setVgrow(body, Priority.ALWAYS);
        getChildren().setAll(header(save), warning, body);
        model.subjectsProperty()
                .subscribe(names -> updateSilently(() -> subjects.getItems().setAll(names)));
        model.shownMachineProperty()
                .subscribe(current -> {
                    Panes.show(placeholder, current.isEmpty());
                    show(current);
                });
        model.highlightsProperty()
                .subscribe(highlights -> {
                    graph.ifPresent(it -> highlight(it, highlights));
                    table.highlight(highlights);
                });
        visible.subscribe((before, current) -> {
            if (!before.equals(current)) {
                model.setVisible(current);
            }
        });
        if (visible.getValue()) {
            model.setVisible(true);
        }
    }

    private Node header(Consumer<Exported<?>> save) {
        var saveButton =
                Buttons.icon(
                        Feather.SAVE, "Save this graph…", () -> model.exported().ifPresent(save));
        saveButton.setId("save-machine");
        subjects.setId("machine-host");
        subjects.setMinWidth(USE_PREF_SIZE);
        subjects.setTooltip(Buttons.tooltip("Select a host, or all hosts of a role"));
        subjects.valueProperty()
                .subscribe(current -> {
                    if (!updatingControls && current != null) {
                        model.selectSubject(current);
                    }
                });
        fields.setId("machine-fields");
        fields.setTooltip(Buttons.tooltip("Select the fields that distinguish states"));
        warning.getStyleClass().add("machine-remark");
        warning.textProperty().subscribe(text -> Panes.show(warning, !text.isEmpty()));
        var header =
                new HBox(
                        8,
                        subjects,
                        fields,
                        Panes.spacer(),
                        Buttons.icon(Feather.ZOOM_OUT, "Zoom out (Ctrl+wheel)", zoom::zoomOut),
                        Buttons.icon(Feather.ZOOM_IN, "Zoom in (Ctrl+wheel)", zoom::zoomIn),
                        Buttons.icon(Feather.MAXIMIZE, "Zoom to fit", zoom::fit),
                        saveButton,
                        Buttons.icon(
                                Feather.TERMINAL,
                                "Copy the command that exports this graph",
                                () -> CopyField.copy(model.command())));
        header.setAlignment(Pos.CENTER_LEFT);
        header.getStyleClass().add("machine-tools");
        return header;
    }

    private void show(Optional<ShownMachine> machine) {
        graph = machine.flatMap(ShownMachine::diagram).map(MachineGraph::new);
        graph.ifPresent(it -> {
            zoom.show(it);
            highlight(it, model.highlightsProperty().get());
        });
        Panes.show(zoom, graph.isPresent());
        Panes.show(table, machine.isPresent() && graph.isEmpty());
        machine.ifPresent(current -> {
            updateSilently(() -> subjects.setValue(current.machine().subject()));
            if (graph.isEmpty()) {
                table.show(current.machine());
            }
            fields.setText(
                    current.machine().fields().isEmpty()
                            ? "No field"
                            : String.join(", ", current.machine().fields()));
            fields.getItems()
                    .setAll(
                            current.availableFields().stream()
                                    .map(it -> fieldItem(it, current))
                                    .toList());
        });
        warning.setText(machine.isPresent() ? model.warning() : "");
    }

    private void highlight(MachineGraph machineGraph, Highlights highlights) {
        machineGraph.highlight(highlights);
        machineGraph.focusBounds(highlights).ifPresent(zoom::reveal);
    }

    /// Creates a check box item for a field. The menu stays open, so several can be toggled.
    private CustomMenuItem fieldItem(String name, ShownMachine current) {
        var box = new CheckBox(name);
        box.setMnemonicParsing(false);
        box.setSelected(current.machine().fields().contains(name));
        box.setOnAction(_ -> model.setFieldIncluded(name, box.isSelected()));
        return new CustomMenuItem(box, false);
    }

    private void updateSilently(Runnable task) {
        updatingControls = true;
        task.run();
        updatingControls = false;
    }
}
