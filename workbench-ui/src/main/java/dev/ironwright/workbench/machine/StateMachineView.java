package dev.ironwright.workbench.machine;

import dev.ironwright.diagrams.ExportableContent;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.CopyableTextField;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.controls.PlaceholderPane;
import dev.ironwright.workbench.controls.ZoomPane;
import dev.ironwright.workbench.platform.Shortcut;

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
public final class StateMachineView extends VBox {

    private final StateMachineViewModel viewModel;
    private final ZoomPane zoomPane = new ZoomPane();
    private final StateMachineTable transitionTable = new StateMachineTable();
    private final ComboBox<String> hostSelector = new ComboBox<>();
    private final MenuButton fieldsMenu = new MenuButton();
    private final Label warningLabel = new Label();
    private Optional<StateMachineGraph> graph = Optional.empty();
    private boolean updatingControls;

    /// @param onExport exports the graph
    /// @param visibility true while the view is visible
    public StateMachineView(
            StateMachineViewModel viewModel,
            Consumer<ExportableContent<?>> onExport,
            ObservableValue<Boolean> visibility) {
        this.viewModel = viewModel;
        getStyleClass().add("machine");
        var placeholder =
                new PlaceholderPane(
                        Feather.SHARE_2,
                        "No state machine yet",
                        "Check the model (F5) to see each host's states and transitions,"
                                + " with the current trace highlighted.");
        var bodyPane = new StackPane(zoomPane, transitionTable, placeholder);
        VBox.setVgrow(bodyPane, Priority.ALWAYS);
        getChildren().setAll(createHeader(onExport), warningLabel, bodyPane);
        viewModel
                .hostAndRoleNamesProperty()
                .subscribe(hostAndRoleNames ->
                        updateControlsSilently(
                                () -> hostSelector.getItems().setAll(hostAndRoleNames)));
        viewModel
                .shownMachineProperty()
                .subscribe(newValue -> {
                    Panes.setShown(placeholder, newValue.isEmpty());
                    showMachine(newValue);
                });
        viewModel
                .highlightsProperty()
                .subscribe(highlights -> {
                    graph.ifPresent(it -> highlightAndReveal(it, highlights));
                    transitionTable.applyHighlights(highlights);
                });
        visibility.subscribe((wasVisible, newValue) -> {
            if (!wasVisible.equals(newValue)) {
                viewModel.setVisible(newValue);
            }
        });
        if (visibility.getValue()) {
            viewModel.setVisible(true);
        }
    }

    private Node createHeader(Consumer<ExportableContent<?>> onExport) {
        var saveButton =
                Buttons.iconButton(
                        Feather.SAVE,
                        "Save this graph…",
                        () -> viewModel.exportableGraph().ifPresent(onExport));
        saveButton.setId("save-machine");
        hostSelector.setId("machine-host");
        hostSelector.setMinWidth(USE_PREF_SIZE);
        hostSelector.setTooltip(Buttons.createTooltip("Select a host, or all hosts of a role"));
        hostSelector
                .valueProperty()
                .subscribe(selectedHostOrRole -> {
                    if (!updatingControls && selectedHostOrRole != null) {
                        viewModel.selectHostOrRole(selectedHostOrRole);
                    }
                });
        fieldsMenu.setId("machine-fields");
        fieldsMenu.setTooltip(Buttons.createTooltip("Select the fields that distinguish states"));
        warningLabel.getStyleClass().add("machine-remark");
        warningLabel
                .textProperty()
                .subscribe(text -> Panes.setShown(warningLabel, !text.isEmpty()));
        var header =
                new HBox(
                        8,
                        hostSelector,
                        fieldsMenu,
                        Panes.spacer(),
                        Buttons.iconButton(
                                Feather.ZOOM_OUT,
                                "Zoom out (" + Shortcut.withModifier("wheel") + ")",
                                zoomPane::zoomOut),
                        Buttons.iconButton(
                                Feather.ZOOM_IN,
                                "Zoom in (" + Shortcut.withModifier("wheel") + ")",
                                zoomPane::zoomIn),
                        Buttons.iconButton(Feather.MAXIMIZE, "Zoom to fit", zoomPane::zoomToFit),
                        saveButton,
                        Buttons.iconButton(
                                Feather.TERMINAL,
                                "Copy the command that exports this graph",
                                () ->
                                        CopyableTextField.copyToClipboard(
                                                viewModel.exportCommandLine())));
        header.setAlignment(Pos.CENTER_LEFT);
        header.getStyleClass().add("machine-tools");
        return header;
    }

    private void showMachine(Optional<DisplayedStateMachine> machine) {
        graph = machine.flatMap(DisplayedStateMachine::diagram).map(StateMachineGraph::new);
        graph.ifPresent(it -> {
            zoomPane.showDrawing(it);
            highlightAndReveal(it, viewModel.highlightsProperty().get());
        });
        Panes.setShown(zoomPane, graph.isPresent());
        Panes.setShown(transitionTable, machine.isPresent() && graph.isEmpty());
        machine.ifPresent(shownMachine -> {
            updateControlsSilently(
                    () -> hostSelector.setValue(shownMachine.machine().subjectName()));
            if (graph.isEmpty()) {
                transitionTable.showMachine(shownMachine.machine());
            }
            fieldsMenu.setText(
                    shownMachine.machine().fieldNames().isEmpty()
                            ? "No field"
                            : String.join(", ", shownMachine.machine().fieldNames()));
            fieldsMenu
                    .getItems()
                    .setAll(
                            shownMachine.availableFields().stream()
                                    .map(it -> createFieldItem(it, shownMachine))
                                    .toList());
        });
        warningLabel.setText(machine.isPresent() ? viewModel.incompletenessWarning() : "");
    }

    private void highlightAndReveal(StateMachineGraph machineGraph, TraceHighlights highlights) {
        machineGraph.applyHighlights(highlights);
        machineGraph.focusBounds(highlights).ifPresent(zoomPane::scrollToBounds);
    }

    /// Creates a check box item for a field. The menu stays open, so several can be toggled.
    private CustomMenuItem createFieldItem(String fieldName, DisplayedStateMachine shownMachine) {
        var checkBox = new CheckBox(fieldName);
        checkBox.setMnemonicParsing(false);
        checkBox.setSelected(shownMachine.machine().fieldNames().contains(fieldName));
        checkBox.setOnAction(_ -> viewModel.setFieldIncluded(fieldName, checkBox.isSelected()));
        return new CustomMenuItem(checkBox, false);
    }

    private void updateControlsSilently(Runnable task) {
        updatingControls = true;
        task.run();
        updatingControls = false;
    }
}
