package dev.ironwright.workbench.source;

import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.source.SourceDiagnostic.Severity;
import dev.ironwright.workbench.theme.Icons;

import javafx.beans.value.ObservableBooleanValue;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.feather.Feather;

import java.util.List;

/// Lists compiler errors and warnings. A click or Enter jumps to the source location.
final class ProblemsView extends VBox {

    /// Moves the editor's caret to a source location.
    @FunctionalInterface
    interface CaretMover {
        void moveCaretTo(String filePath, int line, int column);
    }

    private static final double ROW_HEIGHT = 30;
    private static final int MAX_VISIBLE_ROWS = 5;

    private final ListView<SourceDiagnostic> listView = new ListView<>();
    private final Label headingLabel = Panes.headingLabel("Problems");
    private final Label loadErrorLabel = new Label();
    private final CaretMover caretMover;
    private final Runnable importClassAtCaret;
    private final ObservableBooleanValue hasUnsavedChanges;

    /// @param importClassAtCaret imports the class whose name is at the editor's caret
    ProblemsView(SourceViewModel viewModel, CaretMover caretMover, Runnable importClassAtCaret) {
        this.importClassAtCaret = importClassAtCaret;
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
        listView.getStyleClass().add("problems-list");
        listView.setFixedCellSize(ROW_HEIGHT);
        listView.setCellFactory(_ -> new ProblemCell());
        listView.setOnMouseClicked(_ -> jumpToSelectedProblem());
        listView.setOnKeyPressed(event -> {
            if (event.getCode() == KeyCode.ENTER) {
                jumpToSelectedProblem();
            }
        });
        getChildren().addAll(header, loadErrorLabel, listView);
        Runnable update =
                () ->
                        showProblems(
                                viewModel.diagnosticsProperty().get(),
                                viewModel.compilationStateProperty().get());
        viewModel.diagnosticsProperty().subscribe(_ -> update.run());
        viewModel.compilationStateProperty().subscribe(_ -> update.run());
        hasUnsavedChanges.subscribe(_ -> update.run());
    }

    private void jumpToSelectedProblem() {
        var problem = listView.getSelectionModel().getSelectedItem();
        if (problem != null) {
            caretMover.moveCaretTo(problem.filePath(), problem.line(), problem.column());
        }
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
        Panes.setShown(listView, !problems.isEmpty());
        Panes.setShown(this, !problems.isEmpty() || !loadError.isEmpty());
        listView.getItems().setAll(problems);
        listView.setPrefHeight(ROW_HEIGHT * Math.min(problems.size(), MAX_VISIBLE_ROWS) + 2);
        headingLabel.setText(problems.isEmpty() ? "Problem" : "Problems (" + problems.size() + ")");
    }

    private final class ProblemCell extends ListCell<SourceDiagnostic> {

        private ProblemCell() {
            setPrefWidth(0);
        }

        @Override
        protected void updateItem(@Nullable SourceDiagnostic problem, boolean isEmpty) {
            super.updateItem(problem, isEmpty);
            setText(null);
            setGraphic(isEmpty || problem == null ? null : createRow(problem));
            setTooltip(
                    isEmpty || problem == null ? null : Buttons.createTooltip(problem.message()));
        }

        private HBox createRow(SourceDiagnostic problem) {
            var locationLabel = new Label(problem.locationText());
            locationLabel.getStyleClass().add("problem-place");
            locationLabel.setMinWidth(USE_PREF_SIZE);
            var isError = problem.severity() == Severity.ERROR;
            var icon = Icons.of(isError ? Feather.X_CIRCLE : Feather.ALERT_TRIANGLE);
            icon.getStyleClass().add(isError ? "icon-bad" : "icon-caution");
            var row =
                    new HBox(
                            8,
                            icon,
                            locationLabel,
                            new Label(problem.message().replaceAll("\\s*\\n\\s*", " · ")));
            if (problem.isMissingClass()) {
                var importLink =
                        Buttons.linkButton(
                                "Import",
                                () -> {
                                    caretMover.moveCaretTo(
                                            problem.filePath(), problem.line(), problem.column());
                                    importClassAtCaret.run();
                                });
                importLink.getStyleClass().add("import-class");
                importLink.addEventHandler(MouseEvent.MOUSE_CLICKED, MouseEvent::consume);
                row.getChildren().add(2, importLink);
            }
            row.setAlignment(Pos.CENTER_LEFT);
            return row;
        }
    }
}
