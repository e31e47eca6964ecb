package dev.ironwright.workbench.claims;

import static dev.ironwright.workbench.claims.InductionView.wrappedLabel;

import dev.ironwright.invariants.internal.prove.ProofDocument;
import dev.ironwright.protocols.loader.Span;
import dev.ironwright.workbench.claims.InductionViewModel.Conjunct;
import dev.ironwright.workbench.claims.ProofViewModel.MaximumChoice;
import dev.ironwright.workbench.claims.ProofViewModel.State;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import javafx.beans.binding.Bindings;
import javafx.beans.value.ObservableBooleanValue;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;

import org.kordamp.ikonli.feather.Feather;

import java.util.List;
import java.util.function.Consumer;

/// The Proof tab: starts a proof for all values of the bounds, and shows its report.
public final class ProofView extends ScrollPane {

    private final FlowPane claimChoicesPane = new FlowPane(12, 6);
    private final FlowPane maximumChoicesPane = new FlowPane(12, 6);
    private final VBox resultBox = new VBox(6);
    private final Consumer<DisplayedTrace> openTrace;
    private final Consumer<Span> showSource;
    private final ProofViewModel model;
    private final ObservableBooleanValue isSourceEditable;
    private final Button insertButton;

    /// @param startProof starts a proof of the open model, with inferred lemmas if given true
    /// @param insertLemmas adds the selected lemmas to the model's source
    /// @param openTrace shows a trace
    /// @param showSource shows a line in the editor
    public ProofView(
            ProofViewModel model,
            Consumer<Boolean> startProof,
            Runnable insertLemmas,
            ObservableBooleanValue isSourceEditable,
            Consumer<DisplayedTrace> openTrace,
            Consumer<Span> showSource) {
        this.model = model;
        this.isSourceEditable = isSourceEditable;
        this.openTrace = openTrace;
        this.showSource = showSource;
        insertButton =
                Buttons.labelledButton(
                        Feather.PLUS,
                        "Insert into the model",
                        "Add the selected lemmas to the protocol's class, and save",
                        insertLemmas);
        insertButton.setId("insert-proof-lemmas");
        insertButton
                .disableProperty()
                .bind(
                        Bindings.isEmpty(model.selectedLemmaNames())
                                .or(Bindings.not(isSourceEditable)));
        var outdatedLabel =
                wrappedLabel("This result predates your last changes.", "claims-remark");
        outdatedLabel.setId("proof-outdated");
        resultBox.setId("proof-result");
        var content =
                new VBox(
                        8,
                        Panes.headingLabel("Do these claims hold for all bounds?"),
                        claimChoicesPane,
                        maximumChoicesPane,
                        createButtons(startProof),
                        outdatedLabel,
                        resultBox);
        content.getStyleClass().add("why");
        setContent(content);
        setFitToWidth(true);
        getStyleClass().add("why-scroll");
        model.claimChoicesProperty().subscribe(this::showClaimChoices);
        model.maximumChoicesProperty().subscribe(this::showMaximumChoices);
        model.outdatedProperty().subscribe(isOutdated -> Panes.setShown(outdatedLabel, isOutdated));
        model.stateProperty().subscribe(this::showState);
    }

    private FlowPane createButtons(Consumer<Boolean> startProof) {
        var proveButton =
                Buttons.labelledButton(
                        Feather.PLAY,
                        "Prove",
                        "Prove the selected claims for all values of the bounds",
                        () -> startProof.accept(false));
        proveButton.setId("prove-claims");
        proveButton.disableProperty().bind(model.isBusy());
        var inferButton =
                Buttons.labelledButton(
                        Feather.ZAP,
                        "Infer and prove",
                        "Prove the selected claims from inferred lemmas, without the other claims",
                        () -> startProof.accept(true));
        inferButton.setId("infer-and-prove");
        inferButton.disableProperty().bind(model.isBusy());
        var cancelButton =
                Buttons.labelledButton(Feather.SQUARE, "Cancel", "Stop the proof", model::cancel);
        cancelButton.setId("cancel-proof");
        cancelButton.disableProperty().bind(model.isBusy().not());
        var assumeBox = new CheckBox("Assume the other invariants");
        assumeBox.setId("assume-lemmas");
        assumeBox.selectedProperty().bindBidirectional(model.assumesLemmasProperty());
        return new FlowPane(8, 6, proveButton, inferButton, cancelButton, insertButton, assumeBox);
    }

    private void showClaimChoices(List<Conjunct> choices) {
        InductionView.showConjuncts(claimChoicesPane, choices, "prove-");
    }

    private void showMaximumChoices(List<MaximumChoice> choices) {
        maximumChoicesPane.getChildren().setAll(wrappedLabel("Assume", "quiet"));
        for (var choice : choices) {
            var checkBox = new CheckBox(choice.boundName() + " ≤ " + choice.maximum());
            checkBox.setMnemonicParsing(false);
            checkBox.setId("keep-maximum-" + choice.boundName());
            checkBox.selectedProperty().bindBidirectional(choice.isAssumed());
            maximumChoicesPane.getChildren().add(checkBox);
        }
        Panes.setShown(maximumChoicesPane, !choices.isEmpty());
    }

    private void showState(State state) {
        resultBox.getChildren().clear();
        Panes.setShown(insertButton, false);
        switch (state) {
            case State.Idle _ ->
                    addText(
                            "Proves the selected claims for any number of hosts, whatever bounds"
                                + " are set for the search. Invariants that are not selected serve"
                                + " as lemmas if they can be proved. Infer and prove finds its own"
                                + " lemmas instead. Select a liveness claim to prove it under the"
                                + " model's fairness.",
                            "quiet");
            case State.Running(var progressText) -> addText(progressText, "quiet");
            case State.Failed(var reason) -> addText(reason, "why-text");
            case State.Finished(var subject, var document) -> showResult(subject, document);
        }
    }

    private void showResult(ConfiguredModel subject, ProofDocument document) {
        var report = document.summaryReport();
        for (var line : ReportLine.of(subject, report, subject.commandLine())) {
            resultBox.getChildren().add(new ReportLineView(line, openTrace));
        }
        if (!document.inferredLemmas().isEmpty()) {
            var heading = lineView(ReportLine.Style.HEADING, document.lemmasHeading());
            var checklist =
                    new LemmaChecklist(
                            document.inferredLemmas(),
                            model.selectedLemmaNames(),
                            isSourceEditable.get(),
                            lemma -> List.of(lineView(ReportLine.Style.CODE, lemma.javaSource())));
            resultBox
                    .getChildren()
                    .addAll(
                            report.conclusion().size() + report.warnings().size(),
                            List.of(heading, checklist));
            Panes.setShown(insertButton, true);
        }
        document.unsupportedLocation()
                .ifPresent(span -> {
                    var link = Buttons.linkButton("Go to the line", () -> showSource.accept(span));
                    link.setId("show-unsupported-line");
                    resultBox.getChildren().add(1, link);
                });
    }

    private ReportLineView lineView(ReportLine.Style style, String text) {
        return new ReportLineView(ReportLine.of(style, text), openTrace);
    }

    private void addText(String text, String styleClass) {
        resultBox.getChildren().add(wrappedLabel(text, styleClass));
    }
}
