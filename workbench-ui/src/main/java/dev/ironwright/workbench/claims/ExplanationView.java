package dev.ironwright.workbench.claims;

import dev.ironwright.operations.status.ClaimVerdict;
import dev.ironwright.protocols.Values;
import dev.ironwright.workbench.claims.ProofResult.ClaimOutcome;
import dev.ironwright.workbench.claims.ReportLine.Style;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;

import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

import java.util.ArrayList;
import java.util.List;

/// Explains the selected claim: its part in the latest proof, its verdict and its definition.
final class ExplanationView extends ScrollPane {

    private final ClaimsPageViewModel model;
    private final ClaimCommands commands;
    private final VBox content = new VBox(6);

    ExplanationView(ClaimsPageViewModel model, ClaimCommands commands) {
        this.model = model;
        this.commands = commands;
        content.setId("claim-details");
        content.getStyleClass().add("why");
        setContent(content);
        setFitToWidth(true);
        setFocusTraversable(true);
        getStyleClass().add("why-scroll");
        model.selectedClaimProperty().subscribe(_ -> setVvalue(0));
        model.explanationProperty().subscribe(_ -> update());
        model.allRowsProperty().subscribe((_, _) -> update());
        model.inputsProperty().subscribe((_, _) -> update());
        model.proof().resultProperty().subscribe((_, _) -> update());
    }

    private void update() {
        Panes.keepFocusWithin(this);
        content.getChildren().clear();
        model.selectedRow()
                .ifPresent(row -> {
                    content.getChildren().add(createHeading(row));
                    content.getChildren()
                            .addAll(commands.viewsOf(linesOf(row), model.proof().currentTraces()));
                });
    }

    private HBox createHeading(ClaimRow row) {
        var nameLabel = new Label(row.name() + " · " + model.tree().kindTextOf(row));
        nameLabel.getStyleClass().add("why-name");
        nameLabel.setWrapText(true);
        nameLabel.setMinHeight(USE_PREF_SIZE);
        var sourceLink =
                Buttons.linkButton(
                        "Show in the source",
                        () ->
                                model.sourceOf(row.name())
                                        .map(it ->
                                                new ProofResult.Location(
                                                        it.file().name(), it.firstLine()))
                                        .ifPresent(commands.showSource()));
        Panes.setShown(sourceLink, model.sourceOf(row.name()).isPresent());
        return new HBox(8, nameLabel, Panes.spacer(), sourceLink);
    }

    private List<ReportLine> linesOf(ClaimRow row) {
        var lines = new ArrayList<ReportLine>();
        if (!row.docComment().isEmpty()) {
            lines.add(ReportLine.of(Style.QUIET, row.docComment()));
        }
        var proof = model.proof();
        var proofLines =
                proof.render(
                        proof.outcomeOf(row.name()).map(ClaimOutcome::lines).orElse(List.of()));
        boolean hasVerdict =
                row.status().verdict() != ClaimVerdict.NOT_CHECKED
                        || row.outdatedStatus().isPresent();
        var verdictLines = model.explanationProperty().get();
        if (isShownAsProved(row)) {
            verdictLines = List.of();
        } else if (!proofLines.isEmpty()) {
            verdictLines =
                    hasVerdict
                            ? Values.prepend(ReportLine.of(Style.HEADING, "Verdict"), verdictLines)
                            : List.of();
            if (proof.currentResult().isEmpty()) {
                proofLines =
                        Values.prepend(
                                ReportLine.of(Style.HEADING, "Outdated proof attempt"), proofLines);
            }
        }
        boolean isVerdictFirst = row.status().verdict().isFailure();
        lines.addAll(
                isVerdictFirst
                        ? Values.concat(verdictLines, proofLines)
                        : Values.concat(proofLines, verdictLines));
        lines.addAll(dependenciesOf(row));
        model.sourceOf(row.name())
                .ifPresent(span -> {
                    var code =
                            span
                                    .file()
                                    .lines()
                                    .subList(span.firstLine() - 1, span.lastLine())
                                    .stream()
                                    .dropWhile(it -> it.strip().startsWith("///"))
                                    .toList();
                    lines.add(
                            ReportLine.of(
                                    Style.HEADING, "Definition in " + span.file().simpleName()));
                    lines.add(ReportLine.of(Style.CODE, String.join("\n", code).stripIndent()));
                });
        return lines;
    }

    /// Returns true if the report beside these details has the assumptions of the claim's proof.
    private boolean isShownAsProved(ClaimRow row) {
        return row.status().verdict().isProved()
                && model.proof()
                        .currentResult()
                        .flatMap(ProofResult::success)
                        .filter(it -> it.provedNames().contains(row.name()))
                        .isPresent();
    }

    /// Names all of the claim's lemmas, because the tree may show some below another claim.
    private List<ReportLine> dependenciesOf(ClaimRow row) {
        var lines = new ArrayList<ReportLine>();
        if (!row.status().hasAssumptions()) {
            row.assumptions()
                    .forEach(it ->
                            lines.add(
                                    ReportLine.of(
                                            Style.TEXT,
                                            "Assumes " + it.name() + ": " + it.description())));
        }
        var lemmaNames = model.tree().lemmaNamesOf(row);
        if (!lemmaNames.isEmpty()) {
            lines.add(ReportLine.of(Style.HEADING, "Lemmas"));
            lines.add(ReportLine.of(Style.TEXT, String.join(" · ", lemmaNames)));
        }
        return lines;
    }
}
