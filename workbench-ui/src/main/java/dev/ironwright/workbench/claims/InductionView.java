package dev.ironwright.workbench.claims;

import dev.ironwright.invariants.induction.InductionReport;
import dev.ironwright.invariants.induction.InductionReport.Consecution;
import dev.ironwright.invariants.induction.ObligationOutcome;
import dev.ironwright.invariants.internal.induct.InductionDocument;
import dev.ironwright.invariants.report.TextFormat;
import dev.ironwright.workbench.claims.InductionViewModel.Conjunct;
import dev.ironwright.workbench.claims.InductionViewModel.State;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.run.ConfiguredModel;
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

    private static final String SELECTED_CELL_STYLE = "cell-shown";

    private final FlowPane invariantChoicesPane = new FlowPane(12, 6);
    private final VBox resultBox = new VBox(6);
    private final VBox detailsBox = new VBox(6);
    private final Map<Consecution, Button> buttonsByCheck = new HashMap<>();
    private final Consumer<DisplayedTrace> openTrace;

    /// @param runCheck starts an induction check of the open model
    /// @param openTrace shows a trace
    public InductionView(
            InductionViewModel model, Runnable runCheck, Consumer<DisplayedTrace> openTrace) {
        this.openTrace = openTrace;
        var checkButton =
                Buttons.labelledButton(
                        Feather.PLAY,
                        "Check",
                        "Check whether the selected invariants are inductive",
                        runCheck);
        checkButton.setId("decide-induction");
        checkButton.disableProperty().bind(model.isBusy());
        var cancelButton =
                Buttons.labelledButton(
                        Feather.SQUARE, "Cancel", "Stop the induction check", model::cancel);
        cancelButton.setId("cancel-induction");
        cancelButton.disableProperty().bind(model.isBusy().not());
        var content =
                new VBox(
                        8,
                        Panes.headingLabel("Are these invariants jointly inductive?"),
                        invariantChoicesPane,
                        new HBox(8, checkButton, cancelButton),
                        resultBox,
                        detailsBox);
        content.getStyleClass().add("why");
        setContent(content);
        setFitToWidth(true);
        getStyleClass().add("why-scroll");
        model.conjunctsProperty()
                .subscribe(
                        conjuncts -> showConjuncts(invariantChoicesPane, conjuncts, "conjunct-"));
        model.stateProperty().subscribe(this::showState);
    }

    static void showConjuncts(
            FlowPane invariantChoicesPane, List<Conjunct> conjuncts, String idPrefix) {
        invariantChoicesPane
                .getChildren()
                .setAll(conjuncts.stream().map(it -> createCheckBox(it, idPrefix)).toList());
        if (conjuncts.isEmpty()) {
            invariantChoicesPane
                    .getChildren()
                    .add(wrappedLabel("The model has no state invariants.", "quiet"));
        }
    }

    private static CheckBox createCheckBox(Conjunct conjunct, String idPrefix) {
        var checkBox = new CheckBox(conjunct.name());
        checkBox.selectedProperty().bindBidirectional(conjunct.selected());
        checkBox.setId(idPrefix + conjunct.name());
        return checkBox;
    }

    private void showState(State state) {
        detailsBox.getChildren().clear();
        switch (state) {
            case State.Idle _ ->
                    resultBox
                            .getChildren()
                            .setAll(
                                    wrappedLabel(
                                            "Checks that every step preserves the selected"
                                                    + " invariants from any type-correct state,"
                                                    + " including unreachable ones.",
                                            "quiet"));
            case State.Running(var progress) ->
                    resultBox.getChildren().setAll(wrappedLabel(progress, "quiet"));
            case State.Failed(var reason) ->
                    resultBox.getChildren().setAll(wrappedLabel(reason, "why-text"));
            case State.Finished(var subject, var report) -> {
                var summary = new InductionDocument(report).summaryReport();
                resultBox
                        .getChildren()
                        .setAll(
                                ReportLine.of(subject, summary).stream()
                                        .map(line -> new ReportLineView(line, openTrace))
                                        .toList());
                resultBox
                        .getChildren()
                        .addAll(
                                wrappedLabel(subject.commandLine(), "why-code"),
                                createMatrixGrid(subject, report));
                report.consecutionResults().stream()
                        .filter(consecution ->
                                consecution.outcome() instanceof ObligationOutcome.Broken)
                        .findFirst()
                        .ifPresent(consecution -> selectCheck(subject, report, consecution));
            }
        }
    }

    private GridPane createMatrixGrid(ConfiguredModel subject, InductionReport report) {
        buttonsByCheck.clear();
        var grid = new GridPane(6, 4);
        grid.getStyleClass().add("induction-matrix");
        var actionNames =
                report.consecutionResults().stream()
                        .map(Consecution::actionName)
                        .distinct()
                        .toList();
        var invariantNames =
                report.consecutionResults().stream()
                        .map(Consecution::invariantName)
                        .distinct()
                        .toList();
        grid.add(Panes.headingLabel("initially"), 1, 0);
        for (int i = 0; i < actionNames.size(); i++) {
            grid.add(Panes.headingLabel(actionNames.get(i)), i + 2, 0);
        }
        for (int i = 0; i < invariantNames.size(); i++) {
            var invariantLabel = new Label(invariantNames.get(i));
            invariantLabel.setMinWidth(USE_PREF_SIZE);
            grid.add(invariantLabel, 0, i + 1);
            var initialStateResult =
                    new InductionDocument(report).initiationStatus(invariantNames.get(i));
            grid.add(
                    wrappedLabel(
                            initialStateResult.text(),
                            ReportLineView.cellStyleClass(initialStateResult.severity())),
                    1,
                    i + 1);
        }
        for (var inductionCheck : report.consecutionResults()) {
            grid.add(
                    createCellButton(subject, report, inductionCheck),
                    actionNames.indexOf(inductionCheck.actionName()) + 2,
                    invariantNames.indexOf(inductionCheck.invariantName()) + 1);
        }
        return grid;
    }

    private Button createCellButton(
            ConfiguredModel subject, InductionReport report, Consecution inductionCheck) {
        var status = InductionDocument.statusText(inductionCheck.outcome());
        var button =
                new Button(
                        status.text()
                                + "  "
                                + TextFormat.formatDuration(inductionCheck.timeSpent()));
        button.getStyleClass()
                .addAll("matrix-cell", ReportLineView.cellStyleClass(status.severity()));
        button.setMaxWidth(Double.MAX_VALUE);
        button.setOnAction(_ -> selectCheck(subject, report, inductionCheck));
        buttonsByCheck.put(inductionCheck, button);
        return button;
    }

    /// Highlights one entry of the invariant-by-action table, and shows the details of that
    /// induction check.
    private void selectCheck(
            ConfiguredModel subject, InductionReport report, Consecution inductionCheck) {
        buttonsByCheck.forEach(
                (consecution, button) -> button.getStyleClass().remove(SELECTED_CELL_STYLE));
        Optional.ofNullable(buttonsByCheck.get(inductionCheck))
                .ifPresent(it -> it.getStyleClass().add(SELECTED_CELL_STYLE));
        showDetails(
                ReportLine.of(
                        subject, new InductionDocument(report).consecutionReport(inductionCheck)));
    }

    private void showDetails(List<ReportLine> lines) {
        var lineViews = new ArrayList<ReportLineView>();
        lines.forEach(line -> lineViews.add(new ReportLineView(line, openTrace)));
        detailsBox.getChildren().setAll(lineViews);
    }

    static Label wrappedLabel(String text, String styleClass) {
        var label = new Label(text);
        label.getStyleClass().add(styleClass);
        label.setWrapText(true);
        label.setMinHeight(USE_PREF_SIZE);
        return label;
    }
}
