package dev.ironwright.workbench.source;

import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.source.SourceDiagnostic.Severity;
import dev.ironwright.workbench.theme.Icons;

import javafx.application.Platform;
import javafx.beans.value.ObservableBooleanValue;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

import org.kordamp.ikonli.feather.Feather;

import java.util.List;

/// Lists compiler errors and warnings. A click or Enter jumps to the source location.
final class ProblemsView extends VBox {

    /// Moves the editor's caret to a source location.
    @FunctionalInterface
    interface CaretMover {
        void moveCaretTo(String filePath, int line, int column);
    }

    private static final double MAX_LIST_HEIGHT = 130;

    private final VBox rows = new VBox();
    private final ScrollPane scrollPane = new ScrollPane(rows);
    private final Label headingLabel = Panes.headingLabel("Problems");
    private final Label loadErrorLabel = new Label();
    private final CaretMover caretMover;
    private final Runnable fixAtCaret;
    private final ObservableBooleanValue hasUnsavedChanges;

    /// @param fixAtCaret applies the quick fix at the editor's caret
    ProblemsView(SourceViewModel viewModel, CaretMover caretMover, Runnable fixAtCaret) {
        this.fixAtCaret = fixAtCaret;
        this.caretMover = caretMover;
        hasUnsavedChanges = viewModel.hasUnsavedChangesProperty();
        getStyleClass().add("problems");
        setMinHeight(USE_PREF_SIZE);
        setMaxHeight(USE_PREF_SIZE);
        var header = new HBox(headingLabel);
        header.getStyleClass().add("pane-head");
        header.setAlignment(Pos.CENTER_LEFT);
        loadErrorLabel.getStyleClass().add("problems-reason");
        loadErrorLabel.setWrapText(true);
        loadErrorLabel.setMinHeight(USE_PREF_SIZE);
        scrollPane.setFitToWidth(true);
        scrollPane.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
        scrollPane.setMinHeight(0);
        // The rows wrap, so their height is known only during the layout.
        rows.heightProperty()
                .subscribe(height ->
                        Platform.runLater(() ->
                                scrollPane.setPrefHeight(
                                        Math.min(height.doubleValue() + 2, MAX_LIST_HEIGHT))));
        getChildren().addAll(header, loadErrorLabel, scrollPane);
        viewModel
                .diagnosticsProperty()
                .subscribe(problems ->
                        rows.getChildren().setAll(problems.stream().map(this::createRow).toList()));
        Runnable update =
                () ->
                        showProblems(
                                viewModel.diagnosticsProperty().get(),
                                viewModel.compilationStateProperty().get());
        viewModel.diagnosticsProperty().subscribe(_ -> update.run());
        viewModel.compilationStateProperty().subscribe(_ -> update.run());
        hasUnsavedChanges.subscribe(_ -> update.run());
    }

    private void showProblems(List<SourceDiagnostic> problems, CompilationState state) {
        var loadError =
                state instanceof CompilationState.LoadFailed(var message)
                                && problems.isEmpty()
                                && !hasUnsavedChanges.get()
                        ? message
                        : "";
        loadErrorLabel.setText(loadError);
        Panes.setShown(loadErrorLabel, !loadError.isEmpty());
        Panes.setShown(scrollPane, !problems.isEmpty());
        Panes.setShown(this, !problems.isEmpty() || !loadError.isEmpty());
        headingLabel.setText(problems.isEmpty() ? "Problem" : "Problems (" + problems.size() + ")");
    }

    private HBox createRow(SourceDiagnostic problem) {
        Runnable jump =
                () -> caretMover.moveCaretTo(problem.filePath(), problem.line(), problem.column());
        var isError = problem.severity() == Severity.ERROR;
        var icon = Icons.of(isError ? Feather.X_CIRCLE : Feather.ALERT_TRIANGLE);
        icon.getStyleClass().add(isError ? "icon-bad" : "icon-caution");
        var locationLink = Buttons.linkButton(problem.locationText(), jump);
        locationLink.setMnemonicParsing(false);
        locationLink.getStyleClass().add("problem-place");
        var messageLabel =
                new Label(problem.message().replaceAll("\\s*\\n\\s*", " · ").replaceAll(" +", " "));
        messageLabel.setWrapText(true);
        messageLabel.setOnMouseClicked(_ -> jump.run());
        var row = new HBox(8, icon, locationLink, messageLabel);
        problem.quickFixName()
                .ifPresent(name -> {
                    var fixLink =
                            Buttons.linkButton(
                                    name,
                                    () -> {
                                        jump.run();
                                        fixAtCaret.run();
                                    });
                    fixLink.getStyleClass().add("quick-fix");
                    row.getChildren().add(2, fixLink);
                });
        row.getStyleClass().add("problem-row");
        row.setAlignment(Pos.CENTER_LEFT);
        return row;
    }
}
