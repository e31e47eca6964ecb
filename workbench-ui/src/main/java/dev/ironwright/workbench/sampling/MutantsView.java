package dev.ironwright.workbench.sampling;

import dev.ironwright.invariants.internal.mutate.MutationDocument;
import dev.ironwright.invariants.mutation.MutantOutcome;
import dev.ironwright.invariants.mutation.Trial;
import dev.ironwright.protocols.mutator.Mutant;
import dev.ironwright.workbench.claims.ReportLine;
import dev.ironwright.workbench.claims.ReportLine.Style;
import dev.ironwright.workbench.claims.ReportLineView;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.EmptyPane;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.run.Subject;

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

    private final VBox details = new VBox();
    private final Consumer<Mutant.Place> showSource;

    MutantsView(Analyses analyses, Consumer<Mutant.Place> showSource) {
        this.showSource = showSource;
        var table = new MutantTable(analyses.trials());
        var summary = new VBox();
        details.setId("mutant-details");
        details.getStyleClass().addAll("told-lines", "mutant-details");
        summary.getStyleClass().add("told-lines");
        var side = new ScrollPane(new VBox(details, summary));
        side.setFitToWidth(true);
        var split = new SplitPane(side);
        var placeholder =
                new EmptyPane(
                        Feather.SCISSORS,
                        "Would the claims detect a bug?",
                        "Mutation testing makes one small change to the model at a"
                                + " time and reports which claims detect it.");
        getChildren().addAll(split, placeholder);
        var report = analyses.mutation().reportProperty();
        Runnable update =
                () -> {
                    // A model that fails its own check has a report, but no mutants.
                    if (analyses.trials().isEmpty()) {
                        split.getItems().remove(table);
                    } else if (!split.getItems().contains(table)) {
                        split.getItems().addFirst(table);
                        split.setDividerPositions(0.7);
                    }
                    Panes.show(placeholder, analyses.trials().isEmpty() && report.get().isEmpty());
                };
        analyses.trials().emptyProperty().subscribe(_ -> update.run());
        report.subscribe(lines -> {
            summary.getChildren().setAll(lines.stream().map(MutantsView::reportLineView).toList());
            update.run();
        });
        table.getSelectionModel()
                .selectedItemProperty()
                .subscribe(trial -> {
                    describe(trial);
                    side.setVvalue(0);
                });
    }

    private void describe(@Nullable Trial trial) {
        Panes.show(details, trial != null);
        if (trial == null) {
            return;
        }
        var mutant = trial.mutant();
        var location = Subject.shortName(mutant.place().toString());
        var link = Buttons.link(location, () -> showSource.accept(mutant.place()));
        link.setId("mutant-source");
        link.setMnemonicParsing(false);
        Buttons.setHelp(link, "Show in the source");
        details.getChildren()
                .setAll(
                        line(Style.HEADING, "#%d %s".formatted(mutant.id(), mutant.where())),
                        line(
                                Style.TEXT,
                                mutant.what() + ": " + MutationDocument.outcome(trial.fate())),
                        line(Style.CODE, String.join("\n", mutant.diff())),
                        link);
        if (trial.fate() instanceof MutantOutcome.Uncompilable(var error)) {
            details.getChildren().add(line(Style.QUIET, error));
        }
    }

    private static Node line(Style style, String text) {
        return reportLineView(ReportLine.of(style, text));
    }

    /// Creates the view of one line of a mutation report. These reports contain no links to
    /// traces, so the link handler does nothing.
    private static Node reportLineView(ReportLine line) {
        return new ReportLineView(line, _ -> {});
    }
}
