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

    private static final PseudoClass SELECTED_PSEUDO_CLASS = PseudoClass.getPseudoClass("chosen");

    private final TraceSelection traceSelection;
    private final WatchList watchList;
    private final VBox watchRows = new VBox();

    public WatchListView(TraceSelection traceSelection, WatchList watchList) {
        this.watchList = watchList;
        this.traceSelection = traceSelection;
        getStyleClass().add("watches");
        var expressionField = new TextField();
        expressionField.setId("watch");
        expressionField.setPromptText("Watch: server0.log.size()");
        expressionField.setTooltip(
                Buttons.createTooltip(
                        "Enter a Java expression over host names, shared, ghost and"
                                + " network to see its value at every step, or click a field"
                                + " below."));
        expressionField.setOnAction(_ -> {
            watchList.add(expressionField.getText());
            expressionField.clear();
        });
        getChildren().addAll(expressionField, watchRows);
        watchList.watchesProperty().subscribe(_ -> showWatches());
        watchList.selectedExpressionProperty().subscribe(_ -> showWatches());
        traceSelection.selectedStateIndexProperty().subscribe(_ -> showWatches());
    }

    private void showWatches() {
        watchRows
                .getChildren()
                .setAll(
                        watchList.watchesProperty().get().stream()
                                .map(this::createWatchRow)
                                .toList());
        Panes.setShown(watchRows, !watchRows.getChildren().isEmpty());
    }

    private void goToChange(WatchedExpression watch, OptionalInt stepIndex) {
        watchList.select(watch.expression());
        stepIndex.ifPresent(traceSelection::selectState);
    }

    private Node createWatchRow(WatchedExpression watch) {
        var expression = watch.expression();
        var expressionLabel = new Label(expression);
        expressionLabel.getStyleClass().add("watch-name");
        var hasError = !watch.compileError().isEmpty();
        var valueLabel =
                new Label(
                        hasError
                                ? watch.compileError()
                                : watch.valueAt(traceSelection.selectedStateIndexProperty().get())
                                        .orElse("…"));
        valueLabel.setWrapText(hasError);
        valueLabel.getStyleClass().add(hasError ? "watch-problem" : "watch-value");
        var labelColumn = new VBox(expressionLabel, valueLabel);
        labelColumn.setMinWidth(0);
        HBox.setHgrow(labelColumn, Priority.ALWAYS);
        var watchRow =
                new HBox(
                        labelColumn,
                        Buttons.iconButton(
                                Feather.ARROW_UP,
                                "Previous change of " + expression + " (Ctrl+Up)",
                                () ->
                                        goToChange(
                                                watch,
                                                watch.lastChangeBefore(
                                                        traceSelection
                                                                .selectedStateIndexProperty()
                                                                .get()))),
                        Buttons.iconButton(
                                Feather.ARROW_DOWN,
                                "Next change of " + expression + " (Ctrl+Down)",
                                () ->
                                        goToChange(
                                                watch,
                                                watch.nextChangeAfter(
                                                        traceSelection
                                                                .selectedStateIndexProperty()
                                                                .get()))),
                        Buttons.iconButton(
                                Feather.X,
                                "Stop watching " + expression,
                                () -> watchList.remove(expression)));
        watchRow.setAlignment(Pos.CENTER_LEFT);
        watchRow.getStyleClass().add("watch-line");
        watchRow.pseudoClassStateChanged(
                SELECTED_PSEUDO_CLASS,
                watchList
                        .selectedExpressionProperty()
                        .get()
                        .filter(expression::equals)
                        .isPresent());
        watchRow.setOnMouseClicked(_ -> watchList.select(expression));
        return watchRow;
    }
}
