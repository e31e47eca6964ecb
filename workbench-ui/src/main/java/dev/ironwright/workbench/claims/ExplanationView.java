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

    private final VBox linesBox = new VBox();
    private final Consumer<DisplayedTrace> openTrace;

    ExplanationView(ClaimsPageViewModel model, Consumer<DisplayedTrace> openTrace) {
        this.openTrace = openTrace;
        var nameLabel = new Label();
        nameLabel.getStyleClass().add("why-name");
        nameLabel.setWrapText(true);
        nameLabel.setMinHeight(USE_PREF_SIZE);
        var docLabel = new Label();
        docLabel.getStyleClass().add("quiet");
        docLabel.setWrapText(true);
        docLabel.setMinHeight(USE_PREF_SIZE);
        linesBox.getStyleClass().add("why-lines");
        var content = new VBox(6, nameLabel, docLabel, linesBox);
        content.getStyleClass().add("why");
        setContent(content);
        setFitToWidth(true);
        setFocusTraversable(true);
        getStyleClass().add("why-scroll");
        model.selectedClaimProperty()
                .subscribe(_ -> showHeading(model.selectedRow(), nameLabel, docLabel));
        model.explanationProperty().subscribe(this::showLines);
    }

    private static void showHeading(Optional<ClaimRow> row, Label nameLabel, Label docLabel) {
        nameLabel.setText(row.map(it -> it.name() + " · " + it.kind().displayName()).orElse(""));
        docLabel.setText(row.map(ClaimRow::docComment).orElse(""));
        Panes.setShown(docLabel, !docLabel.getText().isEmpty());
    }

    private void showLines(List<ReportLine> explanation) {
        linesBox.getChildren()
                .setAll(explanation.stream().map(it -> new ReportLineView(it, openTrace)).toList());
        setVvalue(0);
    }
}
