package dev.ironwright.workbench.claims;

import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.VBox;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Displays the explanation of the selected claim's verdict.
final class ExplanationView extends ScrollPane {

    private final VBox lines = new VBox();
    private final Consumer<DisplayedTrace> openTrace;

    ExplanationView(ClaimsPageViewModel model, Consumer<DisplayedTrace> openTrace) {
        this.openTrace = openTrace;
        var name = new Label();
        name.getStyleClass().add("why-name");
        name.setWrapText(true);
        name.setMinHeight(USE_PREF_SIZE);
        var doc = new Label();
        doc.getStyleClass().add("quiet");
        doc.setWrapText(true);
        doc.setMinHeight(USE_PREF_SIZE);
        lines.getStyleClass().add("why-lines");
        var content = new VBox(6, name, doc, lines);
        content.getStyleClass().add("why");
        setContent(content);
        setFitToWidth(true);
        getStyleClass().add("why-scroll");
        model.selectedProperty().subscribe(_ -> showHeading(model.selectedRow(), name, doc));
        model.explanationProperty().subscribe(this::showLines);
    }

    private static void showHeading(Optional<ClaimRow> row, Label name, Label doc) {
        name.setText(row.map(it -> it.name() + " · " + it.kind().word()).orElse(""));
        doc.setText(row.map(ClaimRow::doc).orElse(""));
        Panes.show(doc, !doc.getText().isEmpty());
    }

    private void showLines(List<ReportLine> explanation) {
        lines.getChildren()
                .setAll(explanation.stream().map(it -> new ReportLineView(it, openTrace)).toList());
        setVvalue(0);
    }
}
