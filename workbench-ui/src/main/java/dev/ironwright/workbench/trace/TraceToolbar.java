package dev.ironwright.workbench.trace;

import dev.ironwright.reports.TraceTree;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.platform.Shortcut;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import javafx.beans.binding.Bindings;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.util.StringConverter;

import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.feather.Feather;

import java.util.List;
import java.util.Optional;

/// The controls above the state: navigation buttons, trace selector and search field.
final class TraceToolbar extends VBox {

    private final TraceViewModel viewModel;
    private final ComboBox<DisplayedTrace> traceComboBox = new ComboBox<>();
    private final Label positionLabel = Panes.headingLabel("");
    private final TextField searchField = new TextField();
    private final BooleanProperty listsAllSteps = new SimpleBooleanProperty();
    private final BooleanProperty listsSteps = new SimpleBooleanProperty();

    TraceToolbar(TraceViewModel viewModel) {
        this.viewModel = viewModel;
        var navigationBar =
                new HBox(
                        positionLabel,
                        Panes.spacer(),
                        Buttons.iconButton(
                                Feather.CHEVRONS_LEFT,
                                "First state (Home)",
                                viewModel::selectFirstState),
                        Buttons.iconButton(
                                Feather.CHEVRON_LEFT,
                                "Step back (Up or Left)",
                                viewModel::selectPreviousStep),
                        Buttons.iconButton(
                                Feather.CHEVRON_RIGHT,
                                "Next step (Down or Right)",
                                viewModel::selectNextStep),
                        Buttons.iconButton(
                                Feather.CHEVRONS_RIGHT,
                                "Last state (End)",
                                viewModel::selectLastState));
        navigationBar.setAlignment(Pos.CENTER_LEFT);
        navigationBar.getStyleClass().add("pane-head");
        traceComboBox.setMaxWidth(Double.MAX_VALUE);
        traceComboBox.setTooltip(Buttons.createTooltip("Select a trace"));
        HBox.setHgrow(traceComboBox, Priority.ALWAYS);
        var traceSelector = new HBox(traceComboBox);
        traceSelector.getStyleClass().add("tab-head");
        searchField.setId("find-steps");
        searchField.setPromptText("Find: 12, a host, a field…");
        searchField.setTooltip(
                Buttons.createTooltip(
                        "Filter steps by action, host, message or changed field ("
                                + Shortcut.GO_TO.text()
                                + "). Enter jumps to the next match or to a state number."));
        searchField.textProperty().bindBidirectional(viewModel.searchQueryProperty());
        searchField.setOnAction(_ -> viewModel.goToNextMatch());
        HBox.setHgrow(searchField, Priority.ALWAYS);
        var searchBar = new HBox(4, searchField, createListButton());
        searchBar.setAlignment(Pos.CENTER_LEFT);
        searchBar.getStyleClass().add("tab-head");
        getChildren().addAll(navigationBar, traceSelector, searchBar);
        configureTraceComboBox();
        viewModel.availableTracesProperty().subscribe(traces -> showTraces(traces, traceSelector));
        viewModel
                .displayedTraceProperty()
                .subscribe(trace -> traceComboBox.setValue(trace.orElse(null)));
        viewModel.selectedStateIndexProperty().subscribe(_ -> updatePositionLabel());
        viewModel.stepRowsProperty().subscribe(_ -> updatePositionLabel());
    }

    private Button createListButton() {
        var button =
                Buttons.iconButton(
                        Feather.LIST,
                        "Show or hide the list of all steps, with their watched values",
                        () -> listsAllSteps.set(!listsAllSteps.get()));
        button.setId("list-steps");
        button.setFocusTraversable(true);
        listsSteps.bind(
                Bindings.createBooleanBinding(
                        () ->
                                listsAllSteps.get()
                                        || TraceViewModel.isTextQuery(searchField.getText()),
                        listsAllSteps,
                        searchField.textProperty()));
        // A comparison moves the states away, and leaves their column to the list.
        viewModel
                .comparison()
                .comparedTraceProperty()
                .map(Optional::isPresent)
                .subscribe(listsAllSteps::set);
        return button;
    }

    /// True while the user searches for steps, or has requested all of them as a list.
    ObservableValue<Boolean> listsSteps() {
        return listsSteps;
    }

    void focusSearch() {
        searchField.requestFocus();
        searchField.selectAll();
    }

    private void showTraces(List<DisplayedTrace> traces, HBox traceSelector) {
        traceComboBox.getItems().setAll(traces);
        traceComboBox.setValue(viewModel.displayedTraceProperty().get().orElse(null));
        Panes.setShown(traceSelector, traces.size() > 1);
    }

    private void updatePositionLabel() {
        int lastStateIndex = viewModel.stepRowsProperty().get().size() - 1;
        positionLabel.setText(
                "State %s of %s"
                        .formatted(
                                TraceTree.displayNumber(
                                        viewModel.selectedStateIndexProperty().get()),
                                TraceTree.displayNumber(Math.max(0, lastStateIndex))));
    }

    private void configureTraceComboBox() {
        traceComboBox.setConverter(
                new StringConverter<>() {
                    @Override
                    public String toString(@Nullable DisplayedTrace displayedTrace) {
                        return displayedTrace == null
                                ? ""
                                : "%s (%s)"
                                        .formatted(
                                                displayedTrace.title(),
                                                displayedTrace.trace().length() - 1);
                    }

                    @Override
                    public @Nullable DisplayedTrace fromString(String text) {
                        return null;
                    }
                });
        traceComboBox
                .valueProperty()
                .subscribe(selectedTrace ->
                        Optional.ofNullable(selectedTrace)
                                .filter(viewModel.availableTracesProperty().get()::contains)
                                .ifPresent(chosenTrace ->
                                        viewModel
                                                .displayedTraceProperty()
                                                .set(Optional.of(chosenTrace))));
    }
}
