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
    private final ComboBox<DisplayedTrace> choice = new ComboBox<>();
    private final Label place = Panes.heading("");
    private final TextField find = new TextField();

    TraceToolbar(TraceViewModel model) {
        this.model = model;
        var walk =
                new HBox(
                        place,
                        Panes.spacer(),
                        Buttons.icon(Feather.CHEVRONS_LEFT, "First state (Home)", model::first),
                        Buttons.icon(
                                Feather.CHEVRON_LEFT, "Step back (Up or Left)", model::previous),
                        Buttons.icon(
                                Feather.CHEVRON_RIGHT, "Next step (Down or Right)", model::next),
                        Buttons.icon(Feather.CHEVRONS_RIGHT, "Last state (End)", model::last));
        walk.setAlignment(Pos.CENTER_LEFT);
        walk.getStyleClass().add("pane-head");
        choice.setMaxWidth(Double.MAX_VALUE);
        choice.setTooltip(Buttons.tooltip("Select a trace"));
        HBox.setHgrow(choice, Priority.ALWAYS);
        var picks = new HBox(choice);
        picks.getStyleClass().add("tab-head");
        find.setId("find-steps");
        find.setPromptText("Find: 12, a host, a field…");
        find.setTooltip(
                Buttons.tooltip(
                        "Filter steps by action, host, message or changed field"
                                + " (Ctrl+G). Enter jumps to the next match or to a step"
                                + " number."));
        find.textProperty().bindBidirectional(model.wantedProperty());
        find.setOnAction(_ -> model.goToFound());
        HBox.setHgrow(find, Priority.ALWAYS);
        var finding = new HBox(find);
        finding.getStyleClass().add("tab-head");
        getChildren().addAll(walk, picks, finding);
        prepareChoice();
        model.choicesProperty().subscribe(traces -> offer(traces, picks));
        model.showingProperty().subscribe(now -> choice.setValue(now.orElse(null)));
        model.selectedProperty().subscribe(_ -> tell());
        model.stepsProperty().subscribe(_ -> tell());
    }

    /// Takes the focus to where one says which step one looks for.
    void find() {
        find.requestFocus();
        find.selectAll();
    }

    private void offer(List<DisplayedTrace> traces, HBox picks) {
        choice.getItems().setAll(traces);
        choice.setValue(model.showingProperty().get().orElse(null));
        Panes.show(picks, traces.size() > 1);
    }

    private void tell() {
        int last = model.stepsProperty().get().size() - 1;
        place.setText(
                "State %d of %d"
                        .formatted(
                                TraceTree.number(model.selectedProperty().get()),
                                TraceTree.number(Math.max(0, last))));
    }

    private void prepareChoice() {
        choice.setConverter(
                new StringConverter<>() {
                    @Override
                    public String toString(@Nullable DisplayedTrace displayed) {
                        return displayed == null
                                ? ""
                                : "%s (%d)"
                                        .formatted(
                                                displayed.title(), displayed.trace().length() - 1);
                    }

                    @Override
                    public @Nullable DisplayedTrace fromString(String text) {
                        return null;
                    }
                });
        choice.valueProperty()
                .subscribe(picked ->
                        Optional.ofNullable(picked)
                                .filter(model.choicesProperty().get()::contains)
                                .ifPresent(p -> model.showingProperty().set(Optional.of(p))));
    }
}
