package dev.ironwright.workbench.claims;

import dev.ironwright.invariants.induction.InductionAnswer;
import dev.ironwright.invariants.induction.InductionReport;
import dev.ironwright.invariants.induction.InductionReport.Consecution;
import dev.ironwright.invariants.internal.induct.InductionDocument;
import dev.ironwright.invariants.report.Words;
import dev.ironwright.workbench.claims.InductionViewModel.Conjunct;
import dev.ironwright.workbench.claims.InductionViewModel.State;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.run.Subject;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

import org.kordamp.ikonli.feather.Feather;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// The Induction tab: shows which actions preserve the selected invariants, with
/// counterexamples.
public final class InductionView extends ScrollPane {

    private static final String SELECTED_CELL = "cell-shown";

    private final FlowPane choices = new FlowPane(12, 6);
    private final VBox resultBox = new VBox(6);
    private final VBox detailsBox = new VBox(6);
    private final Map<Consecution, Button> buttons = new HashMap<>();
    private final Consumer<DisplayedTrace> openTrace;

    /// @param runCheck starts an induction check of the open model
    /// @param openTrace shows a trace
    public InductionView(
            InductionViewModel model, Runnable runCheck, Consumer<DisplayedTrace> openTrace) {
        this.openTrace = openTrace;
        var run =
                Buttons.labelled(
                        Feather.PLAY,
                        "Check",
                        "Check whether the selected invariants are inductive",
                        runCheck);
        run.setId("decide-induction");
        run.disableProperty().bind(model.isBusy());
        var cancel =
                Buttons.labelled(
                        Feather.SQUARE, "Cancel", "Stop the induction check", model::cancel);
        cancel.setId("cancel-induction");
        cancel.disableProperty().bind(model.isBusy().not());
        var content =
                new VBox(
                        8,
                        Panes.heading("Are these invariants jointly inductive?"),
                        choices,
                        new HBox(8, run, cancel),
                        resultBox,
                        detailsBox);
        content.getStyleClass().add("why");
        setContent(content);
        setFitToWidth(true);
        getStyleClass().add("why-scroll");
        model.conjunctsProperty()
                .subscribe(conjuncts -> showConjuncts(choices, conjuncts, "conjunct-"));
        model.stateProperty().subscribe(this::showState);
    }

    static void showConjuncts(FlowPane choices, List<Conjunct> conjuncts, String idPrefix) {
        choices.getChildren().setAll(conjuncts.stream().map(it -> box(it, idPrefix)).toList());
        if (conjuncts.isEmpty()) {
            choices.getChildren().add(text("The model has no state invariants.", "quiet"));
        }
    }

    private static CheckBox box(Conjunct conjunct, String idPrefix) {
        var box = new CheckBox(conjunct.name());
        box.selectedProperty().bindBidirectional(conjunct.chosen());
        box.setId(idPrefix + conjunct.name());
        return box;
    }

    private void showState(State state) {
        detailsBox.getChildren().clear();
        switch (state) {
            case State.Idle _ ->
                    resultBox
                            .getChildren()
                            .setAll(
                                    text(
                                            "Checks that every step preserves the selected"
                                                    + " invariants from any type-correct state,"
                                                    + " including unreachable ones.",
                                            "quiet"));
            case State.Working(var progress) ->
                    resultBox.getChildren().setAll(text(progress, "quiet"));
            case State.Failed(var reason) ->
                    resultBox.getChildren().setAll(text(reason, "why-text"));
            case State.Done(var subject, var report) -> {
                var summary = new InductionDocument(report).summary();
                resultBox
                        .getChildren()
                        .setAll(
                                ReportLine.of(subject, summary).stream()
                                        .map(line -> new ReportLineView(line, openTrace))
                                        .toList());
                resultBox
                        .getChildren()
                        .addAll(text(subject.command(), "why-code"), matrix(subject, report));
                report.matrix().stream()
                        .filter(each -> each.answer() instanceof InductionAnswer.Broken)
                        .findFirst()
                        .ifPresent(each -> show(subject, report, each));
            }
        }
    }

    private GridPane matrix(Subject subject, InductionReport report) {
        buttons.clear();
        var grid = new GridPane(6, 4);
        grid.getStyleClass().add("induction-matrix");
        var actions = report.matrix().stream().map(Consecution::action).distinct().toList();
        var rows = report.matrix().stream().map(Consecution::invariant).distinct().toList();
        grid.add(Panes.heading("initially"), 1, 0);
        for (int i = 0; i < actions.size(); i++) {
            grid.add(Panes.heading(actions.get(i)), i + 2, 0);
        }
        for (int i = 0; i < rows.size(); i++) {
            var name = new Label(rows.get(i));
            name.setMinWidth(USE_PREF_SIZE);
            grid.add(name, 0, i + 1);
            var initialStateResult = new InductionDocument(report).initially(rows.get(i));
            grid.add(
                    text(
                            initialStateResult.text(),
                            ReportLineView.cellStyle(initialStateResult.mood())),
                    1,
                    i + 1);
        }
        for (var inductionCheck : report.matrix()) {
            grid.add(
                    button(subject, report, inductionCheck),
                    actions.indexOf(inductionCheck.action()) + 2,
                    rows.indexOf(inductionCheck.invariant()) + 1);
        }
        return grid;
    }

    private Button button(Subject subject, InductionReport report, Consecution inductionCheck) {
        var status = InductionDocument.status(inductionCheck.answer());
        var button = new Button(status.text() + "  " + Words.duration(inductionCheck.time()));
        button.getStyleClass().addAll("matrix-cell", ReportLineView.cellStyle(status.mood()));
        button.setMaxWidth(Double.MAX_VALUE);
        button.setOnAction(_ -> show(subject, report, inductionCheck));
        buttons.put(inductionCheck, button);
        return button;
    }

    /// Highlights one entry of the invariant-by-action table, and shows the details of that
    /// induction check.
    private void show(Subject subject, InductionReport report, Consecution inductionCheck) {
        buttons.forEach((each, button) -> button.getStyleClass().remove(SELECTED_CELL));
        Optional.ofNullable(buttons.get(inductionCheck))
                .ifPresent(it -> it.getStyleClass().add(SELECTED_CELL));
        show(ReportLine.of(subject, new InductionDocument(report).cell(inductionCheck)));
    }

    private void show(List<ReportLine> lines) {
        var views = new ArrayList<ReportLineView>();
        lines.forEach(line -> views.add(new ReportLineView(line, openTrace)));
        detailsBox.getChildren().setAll(views);
    }

    static Label text(String text, String styleClass) {
        var label = new Label(text);
        label.getStyleClass().add(styleClass);
        label.setWrapText(true);
        label.setMinHeight(USE_PREF_SIZE);
        return label;
    }
}
