package dev.ironwright.workbench.trace;

import dev.ironwright.invariants.report.TraceTree;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import javafx.geometry.Pos;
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

/// The controls above the step list: navigation buttons, trace selector and search field.
final class TraceToolbar extends VBox {

    private final TraceViewModel model;
    private final ComboBox<DisplayedTrace> traceComboBox = new ComboBox<>();
    private final Label positionLabel = Panes.heading("");
    private final TextField searchField = new TextField();

    TraceToolbar(TraceViewModel model) {
        this.model = model;
        var navigation =
                new HBox(
                        positionLabel,
                        Panes.spacer(),
                        Buttons.icon(Feather.CHEVRONS_LEFT, "First state (Home)", model::first),
                        Buttons.icon(
                                Feather.CHEVRON_LEFT, "Step back (Up or Left)", model::previous),
                        Buttons.icon(
                                Feather.CHEVRON_RIGHT, "Next step (Down or Right)", model::next),
                        Buttons.icon(Feather.CHEVRONS_RIGHT, "Last state (End)", model::last));
        navigation.setAlignment(Pos.CENTER_LEFT);
        navigation.getStyleClass().add("pane-head");
        traceComboBox.setMaxWidth(Double.MAX_VALUE);
        traceComboBox.setTooltip(Buttons.tooltip("Select a trace"));
        HBox.setHgrow(traceComboBox, Priority.ALWAYS);
        var traceSelector = new HBox(traceComboBox);
        traceSelector.getStyleClass().add("tab-head");
        searchField.setId("find-steps");
        searchField.setPromptText("Find: 12, a host, a field…");
        searchField.setTooltip(
                Buttons.tooltip(
                        "Filter steps by action, host, message or changed field"
                                + " (Ctrl+G). Enter jumps to the next match or to a step"
                                + " number."));
        searchField.textProperty().bindBidirectional(model.queryProperty());
        searchField.setOnAction(_ -> model.goToNextMatch());
        HBox.setHgrow(searchField, Priority.ALWAYS);
        var searchBar = new HBox(searchField);
        searchBar.getStyleClass().add("tab-head");
        getChildren().addAll(navigation, traceSelector, searchBar);
        prepareChoice();
        model.choicesProperty().subscribe(traces -> showTraces(traces, traceSelector));
        model.displayedTraceProperty()
                .subscribe(trace -> traceComboBox.setValue(trace.orElse(null)));
        model.selectedProperty().subscribe(_ -> updatePosition());
        model.stepsProperty().subscribe(_ -> updatePosition());
    }

    void focusSearch() {
        searchField.requestFocus();
        searchField.selectAll();
    }

    private void showTraces(List<DisplayedTrace> traces, HBox traceSelector) {
        traceComboBox.getItems().setAll(traces);
        traceComboBox.setValue(model.displayedTraceProperty().get().orElse(null));
        Panes.show(traceSelector, traces.size() > 1);
    }

    private void updatePosition() {
        int last = model.stepsProperty().get().size() - 1;
        positionLabel.setText(
                "State %d of %d"
                        .formatted(
                                TraceTree.number(model.selectedProperty().get()),
                                TraceTree.number(Math.max(0, last))));
    }

    private void prepareChoice() {
        traceComboBox.setConverter(
                new StringConverter<>() {
                    @Override
                    public String toString(@Nullable DisplayedTrace displayedTrace) {
                        return displayedTrace == null
                                ? ""
                                : "%s (%d)"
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
                .subscribe(selected ->
                        Optional.ofNullable(selected)
                                .filter(model.choicesProperty().get()::contains)
                                .ifPresent(
                                        p -> model.displayedTraceProperty().set(Optional.of(p))));
    }
}
