package dev.ironwright.workbench.claims;

import dev.ironwright.invariants.report.Severity;
import dev.ironwright.invariants.report.document.DocumentBlock;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.CopyField;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.theme.Icons;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.MenuItem;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;

import org.kordamp.ikonli.feather.Feather;

import java.util.function.Consumer;

/// Renders one report line, with a button that opens its trace if it has one.
public final class ReportLineView extends HBox {

    private static final int MAX_UNWRAPPED_CELL_LENGTH = 24;

    /// @param openTrace shows its trace
    public ReportLineView(ReportLine line, Consumer<DisplayedTrace> openTrace) {
        setSpacing(8);
        setAlignment(Pos.TOP_LEFT);
        if (line.figure().isPresent()) {
            var block = line.figure().get();
            Node figure =
                    block instanceof DocumentBlock.History(var history)
                            ? new HistoryView(history)
                            : table((DocumentBlock.Table) block);
            HBox.setHgrow(figure, Priority.ALWAYS);
            getChildren().add(figure);
            return;
        }
        switch (line.style()) {
            case HEADING -> {
                var heading = text(line, "heading");
                heading.getStyleClass().add("why-heading");
                getChildren().add(heading);
            }
            case TEXT -> getChildren().add(text(line, "why-text"));
            case GOOD ->
                    getChildren()
                            .addAll(
                                    iconHolder(Icons.of(Feather.CHECK, "icon-good")),
                                    text(line, "why-text"));
            case BAD ->
                    getChildren()
                            .addAll(
                                    iconHolder(Icons.of(Feather.X, "icon-bad")),
                                    text(line, "why-text"));
            case CAUTION ->
                    getChildren()
                            .addAll(
                                    iconHolder(Icons.of(Feather.ALERT_TRIANGLE, "icon-caution")),
                                    text(line, "why-text"));
            case QUIET -> getChildren().add(text(line, "quiet"));
            case CODE -> getChildren().add(text(line, "why-code"));
        }
        line.trace()
                .ifPresent(trace -> {
                    var button = Buttons.link("Open the trace", () -> openTrace.accept(trace));
                    button.getStyleClass().add("open-trace");
                    setAlignment(Pos.CENTER_LEFT);
                    getChildren().addAll(Panes.spacer(), button);
                });
    }

    private static Node table(DocumentBlock.Table table) {
        var grid = new GridPane(12, 4);
        for (int row = 0; row < table.rows().size(); row++) {
            for (var cell : table.rows().get(row)) {
                var label =
                        text(
                                ReportLine.of(ReportLine.Style.TEXT, cell.text()),
                                row == 0 ? "quiet" : cellStyle(cell.mood()));
                if (cell.text().length() <= MAX_UNWRAPPED_CELL_LENGTH) {
                    label.setMinWidth(USE_PREF_SIZE);
                }
                grid.addRow(row, label);
            }
        }
        return grid;
    }

    static String cellStyle(Severity severity) {
        return switch (severity) {
            case GOOD -> "cell-good";
            case BAD -> "cell-bad";
            case CAUTION -> "cell-caution";
            case NEUTRAL, WORKING, WAITING -> "why-text";
        };
    }

    private static Label text(ReportLine line, String styleClass) {
        var label = new Label(line.text());
        label.getStyleClass().add(styleClass);
        label.setWrapText(true);
        label.setMinHeight(USE_PREF_SIZE);
        label.setMaxWidth(Double.MAX_VALUE);
        var copy = new MenuItem("Copy");
        copy.setOnAction(_ -> CopyField.copy(line.text()));
        label.setContextMenu(new ContextMenu(copy));
        HBox.setHgrow(label, Priority.ALWAYS);
        return label;
    }

    private static Node iconHolder(Node icon) {
        var iconBox = new HBox(icon);
        iconBox.setMinWidth(USE_PREF_SIZE);
        iconBox.setMaxHeight(USE_PREF_SIZE);
        iconBox.getStyleClass().add("why-sign");
        return iconBox;
    }
}
