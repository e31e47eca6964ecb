package dev.ironwright.workbench.claims;

import dev.ironwright.invariants.induction.inference.InferenceOutcome;
import dev.ironwright.invariants.internal.induct.InferenceDocument;
import dev.ironwright.invariants.internal.induct.InferenceResult;
import dev.ironwright.invariants.report.document.ReportDocument;
import dev.ironwright.workbench.claims.InferenceViewModel.State;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import javafx.beans.binding.Bindings;
import javafx.beans.value.ObservableBooleanValue;
import javafx.scene.control.Button;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;

import org.kordamp.ikonli.feather.Feather;

import java.util.List;
import java.util.function.Consumer;

/// The Lemmas tab: shows inferred lemmas with their dependencies and counterexamples, and inserts
/// them into the model.
public final class InferenceView extends ScrollPane {
    private final FlowPane invariantChoicesPane = new FlowPane(12, 6);
    private final VBox resultBox = new VBox(6);
    private final Consumer<DisplayedTrace> openTrace;
    private final Button insertButton;
    private final InferenceViewModel model;

    private final ObservableBooleanValue isSourceEditable;

    /// @param startInference starts an inference for the open model
    /// @param insertLemmas adds the inferred lemmas to the model's source
    /// @param isSourceEditable whether the model's source can be changed
    /// @param openTrace shows a trace
    public InferenceView(
            InferenceViewModel model,
            Runnable startInference,
            Runnable insertLemmas,
            ObservableBooleanValue isSourceEditable,
            Consumer<DisplayedTrace> openTrace) {
        this.model = model;
        this.openTrace = openTrace;
        this.isSourceEditable = isSourceEditable;
        var inferButton =
                Buttons.labelledButton(
                        Feather.PLAY,
                        "Infer",
                        "Find lemmas that make the selected invariants inductive",
                        startInference);
        inferButton.setId("infer-lemmas");
        inferButton.disableProperty().bind(model.isBusy());
        var cancelButton =
                Buttons.labelledButton(
                        Feather.SQUARE, "Cancel", "Stop the inference", model::cancel);
        cancelButton.setId("cancel-inference");
        cancelButton.disableProperty().bind(model.isBusy().not());
        insertButton =
                Buttons.labelledButton(
                        Feather.PLUS,
                        "Insert into the model",
                        "Add the selected lemmas to the protocol's class, and save",
                        insertLemmas);
        insertButton.setId("insert-lemmas");
        insertButton
                .disableProperty()
                .bind(
                        Bindings.createBooleanBinding(
                                () -> model.selectedLemmas().isEmpty() || !isSourceEditable.get(),
                                model.stateProperty(),
                                model.selectedLemmaNames(),
                                isSourceEditable));
        var content =
                new VBox(
                        8,
                        Panes.headingLabel("Which lemmas make these invariants inductive?"),
                        invariantChoicesPane,
                        new FlowPane(8, 6, inferButton, cancelButton, insertButton),
                        resultBox);
        content.getStyleClass().add("why");
        setContent(content);
        setFitToWidth(true);
        getStyleClass().add("why-scroll");
        model.invariantChoicesProperty()
                .subscribe(conjuncts ->
                        InductionView.showConjuncts(invariantChoicesPane, conjuncts, "property-"));
        model.stateProperty().subscribe(this::showState);
    }

    private void showState(State state) {
        resultBox.getChildren().clear();

        switch (state) {
            case State.Idle _ ->
                    addText(
                            "Searches for short lemmas that hold in explored states and exclude"
                                    + " every counterexample to induction. Invariants that are not"
                                    + " selected are ignored.",
                            "quiet");
            case State.Running(var progress) -> addText(progress, "quiet");
            case State.Failed(var reason) -> addText(reason, "why-text");
            case State.Finished(var subject, var result) -> showResult(subject, result);
        }
    }

    private void showResult(ConfiguredModel subject, InferenceResult result) {
        var document = new InferenceDocument(result);
        var violationLines = model.violationsAtOtherBounds();
        // The warnings with traces replace those of the report.
        var summaryViews =
                ReportLine.of(subject, document.summaryReport()).stream()
                        .filter(line ->
                                violationLines.stream()
                                        .noneMatch(it -> line.text().startsWith(it.text())))
                        .map(line -> new ReportLineView(line, openTrace))
                        .toList();
        resultBox.getChildren().add(summaryViews.getFirst());
        violationLines.forEach(
                line -> resultBox.getChildren().add(new ReportLineView(line, openTrace)));
        if (!result.lemmas().isEmpty()) {
            if (result.outcome().failedExplorations().stream()
                    .anyMatch(InferenceOutcome.Exploration::showsBug)) {
                addText(
                        "Fix the model before you insert lemmas. At those bounds, a lemma may"
                                + " fail first and hide the bug.",
                        "why-text");
            }
            resultBox
                    .getChildren()
                    .add(
                            new LemmaChecklist(
                                    result.lemmas(),
                                    model.selectedLemmaNames(),
                                    isSourceEditable.get(),
                                    lemma ->
                                            createLineViews(subject, document.lemmaReport(lemma))));
        }
        resultBox.getChildren().addAll(summaryViews.subList(1, summaryViews.size()));
        addText(subject.commandLine(), "why-code");
    }

    private List<ReportLineView> createLineViews(ConfiguredModel subject, ReportDocument document) {
        return ReportLine.of(subject, document).stream()
                .map(line -> new ReportLineView(line, openTrace))
                .toList();
    }

    private void addText(String text, String styleClass) {
        resultBox.getChildren().add(InductionView.wrappedLabel(text, styleClass));
    }
}
