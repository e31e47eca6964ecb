package dev.ironwright.workbench.trace;

import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.trace.model.TraceSelection;
import dev.ironwright.workbench.trace.model.WatchList;
import dev.ironwright.workbench.trace.model.WatchedExpression;

import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

import org.kordamp.ikonli.feather.Feather;

import java.util.OptionalInt;

/// Shows the watch expressions' values at the selected step, with a field for adding more.
public final class WatchListView extends VBox {

    private static final PseudoClass CHOSEN = PseudoClass.getPseudoClass("chosen");

    private final TraceSelection model;
    private final WatchList watches;
    private final VBox lines = new VBox();

    public WatchListView(TraceSelection model, WatchList watches) {
        this.watches = watches;
        this.model = model;
        getStyleClass().add("watches");
        var field = new TextField();
        field.setId("watch");
        field.setPromptText("Watch: server0.log.size()");
        field.setTooltip(
                Buttons.tooltip(
                        "Enter a Java expression over host names, shared, ghost and"
                                + " network to see its value at every step, or click a field"
                                + " below."));
        field.setOnAction(_ -> {
            watches.add(field.getText());
            field.clear();
        });
        getChildren().addAll(field, lines);
        watches.watchesProperty().subscribe(_ -> show());
        watches.selectedProperty().subscribe(_ -> show());
        model.selectedProperty().subscribe(_ -> show());
    }

    private void show() {
        lines.getChildren()
                .setAll(watches.watchesProperty().get().stream().map(this::line).toList());
        Panes.show(lines, !lines.getChildren().isEmpty());
    }

    private void goToChange(WatchedExpression watch, OptionalInt step) {
        watches.select(watch.expression());
        step.ifPresent(model::select);
    }

    private Node line(WatchedExpression watch) {
        var expression = watch.expression();
        var name = new Label(expression);
        name.getStyleClass().add("watch-name");
        var hasError = !watch.problem().isEmpty();
        var value =
                new Label(
                        hasError
                                ? watch.problem()
                                : watch.valueAt(model.selectedProperty().get()).orElse("…"));
        value.setWrapText(hasError);
        value.getStyleClass().add(hasError ? "watch-problem" : "watch-value");
        var texts = new VBox(name, value);
        texts.setMinWidth(0);
        HBox.setHgrow(texts, Priority.ALWAYS);
        var line =
                new HBox(
                        texts,
                        Buttons.icon(
                                Feather.ARROW_UP,
                                "Previous change of " + expression + " (Ctrl+Up)",
                                () ->
                                        goToChange(
                                                watch,
                                                watch.changeBefore(
                                                        model.selectedProperty().get()))),
                        Buttons.icon(
                                Feather.ARROW_DOWN,
                                "Next change of " + expression + " (Ctrl+Down)",
                                () ->
                                        goToChange(
                                                watch,
                                                watch.changeAfter(model.selectedProperty().get()))),
                        Buttons.icon(
                                Feather.X,
                                "Stop watching " + expression,
                                () -> watches.remove(expression)));
        line.setAlignment(Pos.CENTER_LEFT);
        line.getStyleClass().add("watch-line");
        line.pseudoClassStateChanged(
                CHOSEN, watches.selectedProperty().get().filter(expression::equals).isPresent());
        line.setOnMouseClicked(_ -> watches.select(expression));
        return line;
    }
}
