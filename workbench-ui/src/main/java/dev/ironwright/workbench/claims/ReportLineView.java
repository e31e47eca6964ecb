package dev.ironwright.workbench.claims;

import dev.ironwright.reports.Severity;
import dev.ironwright.reports.document.DocumentBlock;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.CodeWrapping;
import dev.ironwright.workbench.controls.CopyableTextField;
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
            Node figureNode =
                    block instanceof DocumentBlock.HistoryTimeline(var history)
                            ? new HistoryView(history)
                            : createTableGrid((DocumentBlock.Table) block);
            HBox.setHgrow(figureNode, Priority.ALWAYS);
            getChildren().add(figureNode);
            return;
        }
        switch (line.style()) {
            case HEADING -> {
                var heading = createLabel(line, "heading");
                heading.getStyleClass().add("why-heading");
                getChildren().add(heading);
            }
            case TEXT -> getChildren().add(createLabel(line, "why-text"));
            case GOOD ->
                    getChildren()
                            .addAll(
                                    wrapIcon(Icons.of(Feather.CHECK, "icon-good")),
                                    createLabel(line, "why-text"));
            case BAD ->
                    getChildren()
                            .addAll(
                                    wrapIcon(Icons.of(Feather.X_CIRCLE, "icon-bad")),
                                    createLabel(line, "why-text"));
            case CAUTION ->
                    getChildren()
                            .addAll(
                                    wrapIcon(Icons.of(Feather.ALERT_TRIANGLE, "icon-caution")),
                                    createLabel(line, "why-text"));
            case QUIET -> getChildren().add(createLabel(line, "quiet"));
            case CODE -> getChildren().add(createCodeLabel(line));
        }
        line.trace()
                .ifPresent(trace -> {
                    var button =
                            Buttons.linkButton("Open the trace", () -> openTrace.accept(trace));
                    button.getStyleClass().add("open-trace");
                    setAlignment(Pos.CENTER_LEFT);
                    getChildren().addAll(Panes.spacer(), button);
                });
    }

    /// Breaks the long lines of a listing itself, because a label would drop their indentation.
    private static Label createCodeLabel(ReportLine line) {
        var label = createLabel(line, "why-code");
        if (line.text().contains("\n")) {
            CodeWrapping.install(label);
        }
        return label;
    }

    private static Node createTableGrid(DocumentBlock.Table table) {
        var grid = new GridPane(12, 4);
        for (int rowIndex = 0; rowIndex < table.rows().size(); rowIndex++) {
            for (var cell : table.rows().get(rowIndex)) {
                var label =
                        createLabel(
                                ReportLine.of(ReportLine.Style.TEXT, cell.text()),
                                rowIndex == 0 ? "quiet" : cellStyleClass(cell.severity()));
                if (cell.text().length() <= MAX_UNWRAPPED_CELL_LENGTH) {
                    label.setMinWidth(USE_PREF_SIZE);
                }
                grid.addRow(rowIndex, label);
            }
        }
        return grid;
    }

    static String cellStyleClass(Severity severity) {
        return switch (severity) {
            case GOOD -> "cell-good";
            case BAD -> "cell-bad";
            case CAUTION -> "cell-caution";
            case NEUTRAL, WORKING, WAITING -> "why-text";
        };
    }

    private static Label createLabel(ReportLine line, String styleClass) {
        // Reports and comments mark code as Markdown does, which a label cannot render.
        var label =
                new Label(
                        line.style() == ReportLine.Style.CODE
                                ? line.text()
                                : line.text().replaceAll("`([^`]+)`", "$1"));
        label.getStyleClass().add(styleClass);
        label.setWrapText(true);
        label.setMinHeight(USE_PREF_SIZE);
        label.setMaxWidth(Double.MAX_VALUE);
        var copyItem = new MenuItem("Copy");
        copyItem.setOnAction(_ -> CopyableTextField.copyToClipboard(line.text()));
        label.setContextMenu(new ContextMenu(copyItem));
        HBox.setHgrow(label, Priority.ALWAYS);
        return label;
    }

    private static Node wrapIcon(Node icon) {
        var iconBox = new HBox(icon);
        iconBox.setMinWidth(USE_PREF_SIZE);
        iconBox.setMaxHeight(USE_PREF_SIZE);
        iconBox.getStyleClass().add("why-sign");
        return iconBox;
    }
}
