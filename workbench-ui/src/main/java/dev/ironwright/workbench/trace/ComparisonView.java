package dev.ironwright.workbench.trace;

import dev.ironwright.invariants.report.TraceTree;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.theme.Palette;
import dev.ironwright.workbench.trace.sequence.SequenceView;

import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

import org.kordamp.ikonli.feather.Feather;

/// Shows the second trace of a comparison as a sequence diagram, with a link to the first
/// difference.
final class ComparisonView extends VBox {

    private final TraceViewModel model;
    private final Label name = Panes.heading("");

    ComparisonView(TraceViewModel model, ObservableValue<Palette> palette, SequenceView primary) {
        this.model = model;
        var comparison = model.comparison();
        var diagram = new SequenceView(comparison, palette);
        primary.hidden()
                .addListener(
                        (javafx.collections.SetChangeListener<String>)
                                change -> {
                                    if (change.wasAdded()) {
                                        diagram.hidden().add(change.getElementAdded());
                                    } else {
                                        diagram.hidden().remove(change.getElementRemoved());
                                    }
                                });
        VBox.setVgrow(diagram, Priority.ALWAYS);
        name.setMinWidth(0);
        name.setTooltip(new Tooltip());
        name.getTooltip().textProperty().bind(name.textProperty());
        var divergence =
                Buttons.link("", () -> model.select(comparison.divergenceProperty().get()));
        divergence.setId("divergence");
        var header =
                new HBox(
                        name,
                        Panes.spacer(),
                        divergence,
                        Buttons.icon(Feather.X, "Close the comparison", comparison::clear));
        header.setAlignment(Pos.CENTER_LEFT);
        header.getStyleClass().add("pane-head");
        getChildren().addAll(header, diagram);
        comparison
                .comparedTraceProperty()
                .subscribe(value -> name.setText(value.map(CompareMenu::name).orElse("")));
        comparison
                .divergenceProperty()
                .subscribe(value -> {
                    int step = value.intValue();
                    int steps = Math.max(lastStep(), comparison.last());
                    divergence.setText(
                            step > steps
                                    ? "Identical steps"
                                    : "Traces differ from step " + TraceTree.number(step));
                    divergence.setDisable(step > steps);
                    Panes.show(divergence, step >= 0);
                });
    }

    private int lastStep() {
        return model.stepsProperty().get().size() - 1;
    }
}
