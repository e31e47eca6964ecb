package dev.ironwright.workbench.sampling;

import dev.ironwright.operations.mutate.MutationDocument;
import dev.ironwright.protocols.mutator.Mutant;
import dev.ironwright.reports.mutation.MutantOutcome;
import dev.ironwright.reports.mutation.MutantTrial;
import dev.ironwright.workbench.claims.ReportLine;
import dev.ironwright.workbench.claims.ReportLine.Style;
import dev.ironwright.workbench.claims.ReportLineView;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.controls.PlaceholderPane;
import dev.ironwright.workbench.run.ConfiguredModel;

import javafx.scene.Node;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.SplitPane;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.feather.Feather;

import java.util.function.Consumer;

/// Shows a table of mutants as they are tested, next to the selected mutant's diff and the score.
final class MutantsView extends StackPane {

    private final VBox detailsBox = new VBox();
    private final Consumer<Mutant.Place> onShowSource;

    MutantsView(BackgroundAnalyses analyses, Consumer<Mutant.Place> onShowSource) {
        this.onShowSource = onShowSource;
        var table = new MutantTable(analyses.mutantResults());
        var summaryBox = new VBox();
        detailsBox.setId("mutant-details");
        detailsBox.getStyleClass().addAll("told-lines", "mutant-details");
        summaryBox.getStyleClass().add("told-lines");
        var sidePane = new ScrollPane(new VBox(detailsBox, summaryBox));
        sidePane.setFitToWidth(true);
        var splitPane = new SplitPane(sidePane);
        var placeholder =
                new PlaceholderPane(
                        Feather.SHIELD_OFF,
                        "Would the claims detect a bug?",
                        "Mutation testing makes one small change to the model at a"
                                + " time and reports which claims detect it.");
        getChildren().addAll(splitPane, placeholder);
        var reportLinesProperty = analyses.mutationTesting().reportLinesProperty();
        Runnable updateLayout =
                () -> {
                    // A model that fails its own check has a report, but no mutants.
                    if (analyses.mutantResults().isEmpty()) {
                        splitPane.getItems().remove(table);
                    } else if (!splitPane.getItems().contains(table)) {
                        splitPane.getItems().addFirst(table);
                        splitPane.setDividerPositions(0.7);
                    }
                    Panes.setShown(
                            placeholder,
                            analyses.mutantResults().isEmpty()
                                    && reportLinesProperty.get().isEmpty());
                };
        analyses.mutantResults().emptyProperty().subscribe(_ -> updateLayout.run());
        reportLinesProperty.subscribe(reportLines -> {
            summaryBox
                    .getChildren()
                    .setAll(reportLines.stream().map(MutantsView::reportLineView).toList());
            updateLayout.run();
        });
        table.getSelectionModel()
                .selectedItemProperty()
                .subscribe(mutantResult -> {
                    showMutantDetails(mutantResult);
                    sidePane.setVvalue(0);
                });
    }

    private void showMutantDetails(@Nullable MutantTrial mutantResult) {
        Panes.setShown(detailsBox, mutantResult != null);
        if (mutantResult == null) {
            return;
        }
        var mutant = mutantResult.mutant();
        var sourceLocation = ConfiguredModel.shortName(mutant.place().toString());
        var sourceLink =
                Buttons.linkButton(sourceLocation, () -> onShowSource.accept(mutant.place()));
        sourceLink.setId("mutant-source");
        sourceLink.setMnemonicParsing(false);
        Buttons.setHelpText(sourceLink, "Show in the source");
        detailsBox
                .getChildren()
                .setAll(
                        styledLine(Style.HEADING, "#%s %s".formatted(mutant.id(), mutant.where())),
                        styledLine(
                                Style.TEXT,
                                mutant.what()
                                        + ": "
                                        + MutationDocument.describeOutcome(mutantResult.outcome())),
                        styledLine(Style.CODE, String.join("\n", mutant.diff())),
                        sourceLink);
        if (mutantResult.outcome() instanceof MutantOutcome.Uncompilable(var compileError)) {
            detailsBox.getChildren().add(styledLine(Style.QUIET, compileError));
        }
    }

    private static Node styledLine(Style style, String text) {
        return reportLineView(ReportLine.of(style, text));
    }

    /// Creates the view of one line of a mutation report. These reports contain no links to
    /// traces, so the link handler does nothing.
    private static Node reportLineView(ReportLine line) {
        return new ReportLineView(line, _ -> {});
    }
}
