package dev.ironwright.workbench.claims;

import dev.ironwright.operations.induct.LemmaInserter;
import dev.ironwright.protocols.Values;
import dev.ironwright.workbench.claims.ProofResult.Suggestion;
import dev.ironwright.workbench.claims.ReportLine.Style;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;

import javafx.animation.Animation;
import javafx.animation.KeyFrame;
import javafx.animation.Timeline;
import javafx.beans.binding.Bindings;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.util.Duration;

import org.kordamp.ikonli.feather.Feather;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Shows the latest proof's verdict, its suggested lemmas and the rest of its report.
final class ProofReportView extends ScrollPane {

    private static final String INTRODUCTION =
            "Prove covers the selected claims for any number of hosts, and searches for the lemmas"
                + " that they need. If it fails, it shows the action and the state to exclude. A"
                + " liveness claim is proved only if you select it.";

    private final ClaimsPageViewModel model;
    private final ProofViewModel proof;
    private final ClaimCommands commands;
    private final VBox content = new VBox(6);
    private final Set<Suggestion> expandedSuggestions = new HashSet<>();

    ProofReportView(ClaimsPageViewModel model, ClaimCommands commands) {
        this.model = model;
        this.commands = commands;
        proof = model.proof();
        content.setId("proof-result");
        content.getStyleClass().add("why");
        setContent(content);
        setFitToWidth(true);
        setFocusTraversable(true);
        getStyleClass().addAll("why-scroll", "proof-report");
        model.inputsProperty().subscribe((_, _) -> update());
        proof.openObligationProperty().subscribe((_, _) -> update());
        var clock = new Timeline(new KeyFrame(Duration.seconds(1), _ -> proof.tick()));
        clock.setCycleCount(Animation.INDEFINITE);
        proof.isBusy()
                .subscribe(isBusy -> {
                    if (isBusy) {
                        clock.play();
                    } else {
                        clock.stop();
                    }
                });
        proof.resultProperty()
                .subscribe(result -> {
                    expandedSuggestions.clear();
                    result.filter(it -> it.suggestionWarning().isEmpty())
                            .map(ProofResult::suggestions)
                            .filter(it -> it.size() == 1)
                            .ifPresent(expandedSuggestions::addAll);
                    update();
                    setVvalue(0);
                });
    }

    private void update() {
        Panes.keepFocusWithin(this);
        content.getChildren().clear();
        var openObligation = proof.openObligationProperty().get();
        if (!openObligation.isEmpty()) {
            addLine(Style.HEADING, "First open obligation, for which lemmas are being searched");
            content.getChildren().addAll(commands.viewsOf(openObligation, List.of()));
            return;
        }
        proof.resultProperty()
                .get()
                .ifPresentOrElse(this::showResult, () -> addLine(Style.QUIET, INTRODUCTION));
    }

    private void showResult(ProofResult result) {
        boolean isCurrent = proof.currentResult().isPresent();
        var heading = Panes.headingLabel("Result of " + result.method().label());
        if (!isCurrent) {
            heading.setText(heading.getText() + " · outdated: it predates your last changes");
            heading.setId("proof-outdated");
        }
        // The banner and the table state a success.
        if (!isCurrent || !result.isProved()) {
            content.getChildren().add(heading);
            var verdict = result.verdict().toString();
            addLine(
                    isCurrent ? ReportLine.styleFor(result.verdict().severity()) : Style.TEXT,
                    Character.toUpperCase(verdict.charAt(0)) + verdict.substring(1));
        }
        result.unsupportedLocation()
                .ifPresent(location -> {
                    var link =
                            Buttons.linkButton(
                                    "Go to the line", () -> commands.showSource().accept(location));
                    link.setId("show-unsupported-line");
                    content.getChildren().add(link);
                });
        result.found().ifPresent(it -> showFoundLemmas(it, isCurrent));
        if (!result.suggestions().isEmpty()) {
            showSuggestions(result);
        }
        var lines = result.success().map(ProofResult.Success::basis).orElse(result.lines());
        // The details of a failed claim have the link to all traces of a current result.
        boolean isLinked =
                isCurrent
                        && result.claims().values().stream()
                                .flatMap(it -> proof.render(it.lines()).stream())
                                .anyMatch(it -> it.trace().isPresent());
        var rendered = Values.map(proof.render(lines), it -> isLinked ? it.withoutTrace() : it);
        content.getChildren().addAll(commands.viewsOf(rendered, List.of()));
        if (!result.commandLine().isEmpty()) {
            addLine(Style.HEADING, "Equivalent command");
            addLine(Style.CODE, result.commandLine());
        }
    }

    private void showFoundLemmas(FoundLemmas found, boolean isCurrent) {
        var header = row(Panes.headingLabel("Lemmas that were found and proved"), Panes.spacer());
        content.getChildren().add(header);
        if (found.source().isPresent()) {
            var button =
                    Buttons.labelledButton(
                            Feather.SAVE,
                            found.replacesSaved() ? "Replace saved lemmas" : "Save lemmas",
                            "Save them in the protocol's class, so that proofs need no search",
                            commands.saveLemmas());
            button.setId("save-lemmas");
            if (isCurrent && commands.isSourceEditable().get()) {
                button.disableProperty().bind(proof.isBusy().or(Bindings.not(commands.canStart())));
            } else {
                button.setDisable(true);
            }
            header.getChildren().add(button);
            addNoteOnBuiltInModel();
        } else {
            addLine(Style.CAUTION, found.warning());
        }
        found.lemmas()
                .forEach(it ->
                        content.getChildren()
                                .add(createCard(it, it.name() + ": " + it.statement())));
    }

    private void showSuggestions(ProofResult result) {
        var files = model.currentModel().map(it -> it.sources().files()).orElse(List.of());
        var missing =
                Values.filter(
                        result.suggestions(),
                        it ->
                                files.stream()
                                        .noneMatch(file ->
                                                LemmaInserter.declares(file.text(), it.toLemma())));
        var insertAll =
                insertButton(
                        "Insert all", result.suggestionWarning().isEmpty() ? missing : List.of());
        insertAll.setId("insert-lemmas");
        content.getChildren()
                .add(row(Panes.headingLabel("Suggested lemmas"), Panes.spacer(), insertAll));
        if (!result.suggestionWarning().isEmpty()) {
            addLine(Style.CAUTION, result.suggestionWarning());
        }
        addNoteOnBuiltInModel();
        for (var suggestion : result.suggestions()) {
            boolean isMissing = missing.contains(suggestion);
            var button =
                    isMissing
                            ? insertButton("Insert", List.of(suggestion))
                            : insertButton("Inserted", List.of());
            button.getStyleClass().add(isMissing ? "insert-lemma" : "inserted-lemma");
            content.getChildren().add(createCard(suggestion, suggestion.statement(), button));
        }
    }

    private void addNoteOnBuiltInModel() {
        if (!commands.isSourceEditable().get()) {
            addLine(
                    Style.QUIET,
                    "To insert lemmas into a built-in protocol, first save a copy on the Model"
                            + " page.");
        }
    }

    private VBox createCard(Suggestion suggestion, String text, Button... buttons) {
        var statement = commands.viewOf(ReportLine.of(Style.TEXT, text));
        HBox.setHgrow(statement, Priority.ALWAYS);
        statement.setAlignment(Pos.CENTER_LEFT);
        var details = new VBox(6);
        details.getChildren()
                .setAll(commands.viewsOf(proof.render(suggestion.details()), List.of()));
        Panes.setShown(details, expandedSuggestions.contains(suggestion));
        var detailsLink =
                Buttons.linkButton(
                        "Details",
                        () -> {
                            if (!expandedSuggestions.remove(suggestion)) {
                                expandedSuggestions.add(suggestion);
                            }
                            Panes.setShown(details, expandedSuggestions.contains(suggestion));
                        });
        detailsLink.getStyleClass().add("lemma-details");
        var header = row(statement, detailsLink);
        header.getChildren().addAll(buttons);
        var card = new VBox(6, header, details);
        card.getStyleClass().add("lemma");
        return card;
    }

    private Button insertButton(String text, List<Suggestion> suggestions) {
        var button =
                Buttons.labelledButton(
                        Feather.PLUS,
                        text,
                        "Add to the protocol's class, and save",
                        () -> commands.insertLemmas().accept(suggestions));
        button.setDisable(suggestions.isEmpty() || !commands.isSourceEditable().get());
        return button;
    }

    private static HBox row(Node... nodes) {
        var row = new HBox(8, nodes);
        row.setAlignment(Pos.CENTER_LEFT);
        return row;
    }

    private void addLine(Style style, String text) {
        content.getChildren().add(commands.viewOf(ReportLine.of(style, text)));
    }
}
