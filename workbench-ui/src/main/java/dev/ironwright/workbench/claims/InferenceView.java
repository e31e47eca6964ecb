package dev.ironwright.workbench.claims;

import dev.ironwright.invariants.internal.induct.InferenceDocument;
import dev.ironwright.invariants.internal.induct.InferenceResult;
import dev.ironwright.invariants.report.document.Document;
import dev.ironwright.workbench.claims.InferenceViewModel.State;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.run.Subject;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import javafx.beans.binding.Bindings;
import javafx.beans.value.ObservableBooleanValue;
import javafx.scene.control.Button;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TitledPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;

import org.kordamp.ikonli.feather.Feather;

import java.util.List;
import java.util.function.Consumer;

/// The Lemmas tab: shows inferred lemmas with their dependencies and counterexamples, and inserts
/// them into the model.
public final class InferenceView extends ScrollPane {
    private final FlowPane choices = new FlowPane(12, 6);
    private final VBox resultBox = new VBox(6);
    private final Consumer<DisplayedTrace> openTrace;
    private final Button insertButton;
    private final ObservableBooleanValue sourceEditable;

    /// @param infer starts an inference for the open model
    /// @param insertLemmas adds the inferred lemmas to the model's source
    /// @param sourceEditable whether the model's source can be changed
    /// @param openTrace shows a trace
    public InferenceView(
            InferenceViewModel model,
            Runnable infer,
            Runnable insertLemmas,
            ObservableBooleanValue sourceEditable,
            Consumer<DisplayedTrace> openTrace) {
        this.openTrace = openTrace;
        this.sourceEditable = sourceEditable;
        var run =
                Buttons.labelled(
                        Feather.PLAY,
                        "Infer",
                        "Find lemmas that make the selected invariants inductive",
                        infer);
        run.setId("infer-lemmas");
        run.disableProperty().bind(model.isBusy());
        var cancel =
                Buttons.labelled(Feather.SQUARE, "Cancel", "Stop the inference", model::cancel);
        cancel.setId("cancel-inference");
        cancel.disableProperty().bind(model.isBusy().not());
        insertButton =
                Buttons.labelled(
                        Feather.PLUS,
                        "Insert into the model",
                        "Add the lemmas to the protocol's class, and save",
                        insertLemmas);
        insertButton.setId("insert-lemmas");
        insertButton
                .disableProperty()
                .bind(
                        Bindings.createBooleanBinding(
                                () -> model.lemmas().isEmpty() || !sourceEditable.get(),
                                model.stateProperty(),
                                sourceEditable));
        var content =
                new VBox(
                        8,
                        Panes.heading("Which lemmas make these invariants inductive?"),
                        choices,
                        new FlowPane(8, 6, run, cancel, insertButton),
                        resultBox);
        content.getStyleClass().add("why");
        setContent(content);
        setFitToWidth(true);
        getStyleClass().add("why-scroll");
        model.propertiesProperty()
                .subscribe(
                        conjuncts -> InductionView.showConjuncts(choices, conjuncts, "property-"));
        model.stateProperty().subscribe(this::show);
    }

    private void show(State state) {
        resultBox.getChildren().clear();
        switch (state) {
            case State.Idle _ ->
                    addText(
                            "Searches for short lemmas that hold in explored states and exclude"
                                    + " every counterexample to induction. Invariants that are not"
                                    + " selected are ignored.",
                            "quiet");
            case State.Working(var progress) -> addText(progress, "quiet");
            case State.Failed(var reason) -> addText(reason, "why-text");
            case State.Done(var subject, var result) -> showResult(subject, result);
        }
    }

    private void showResult(Subject subject, InferenceResult result) {
        var document = new InferenceDocument(result);
        var summary = lines(subject, document.summary());
        resultBox.getChildren().add(summary.getFirst());
        if (!result.lemmas().isEmpty() && !sourceEditable.get()) {
            addText(
                    "To insert the lemmas into a built-in protocol, first save a copy on the Model"
                            + " page.",
                    "quiet");
        }
        for (var lemma : result.lemmas()) {
            var details = new VBox(6);
            details.getChildren().setAll(lines(subject, document.lemma(lemma)));
            var pane = new TitledPane(lemma.name(), details);
            pane.setMnemonicParsing(false);
            pane.setAnimated(false);
            pane.setMinWidth(0);
            pane.setExpanded(lemma.equals(result.lemmas().getFirst()));
            pane.getStyleClass().addAll("lemma", "dense");
            resultBox.getChildren().add(pane);
        }
        resultBox.getChildren().addAll(summary.subList(1, summary.size()));
        addText(subject.command(), "why-code");
    }

    private List<ReportLineView> lines(Subject subject, Document document) {
        return ReportLine.of(subject, document).stream()
                .map(line -> new ReportLineView(line, openTrace))
                .toList();
    }

    private void addText(String text, String styleClass) {
        resultBox.getChildren().add(InductionView.text(text, styleClass));
    }
}
