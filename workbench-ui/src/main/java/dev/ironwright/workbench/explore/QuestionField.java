package dev.ironwright.workbench.explore;

import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.explore.AskViewModel.Choice;

import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.stage.Popup;

import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.feather.Feather;

import java.util.Optional;

/// The field for a question, with a list of the goals and claims that match its text. The field
/// keeps the keyboard focus while the list is open.
final class QuestionField extends StackPane {
    private static final double ROW_HEIGHT = 24;
    private static final double LIST_WIDTH = 760;
    private static final int MAX_VISIBLE_ROWS = 12;

    private final AskViewModel viewModel;
    private final TextField field = new TextField();
    private final ListView<Choice> list = new ListView<>();
    private final Popup popup = new Popup();

    QuestionField(AskViewModel viewModel) {
        this.viewModel = viewModel;
        field.setId("question");
        field.setPromptText("a goal, a claim, or a condition: host.field == 2");
        field.setAccessibleText("Question about this state");
        field.textProperty().bindBidirectional(viewModel.textProperty());
        field.textProperty()
                .subscribe((_, text) -> {
                    if (field.isFocused()) {
                        showChoices(text);
                    }
                });
        field.focusedProperty().subscribe((_, _) -> popup.hide());
        field.addEventFilter(KeyEvent.KEY_PRESSED, this::onKeyPressed);
        list.setId("question-choices");
        list.getStyleClass().add("completions");
        list.setFocusTraversable(false);
        list.setFixedCellSize(ROW_HEIGHT);
        list.setPrefWidth(LIST_WIDTH);
        list.setCellFactory(_ -> new ChoiceCell());
        popup.getContent().add(list);
        popup.setAutoHide(true);
        popup.setConsumeAutoHidingEvents(false);
        var listButton =
                Buttons.iconButton(
                        Feather.CHEVRON_DOWN,
                        "List the goals and claims (Down)",
                        () -> {
                            field.requestFocus();
                            showChoices("");
                        });
        listButton.setId("list-questions");
        listButton.setFocusTraversable(false);
        setAlignment(listButton, Pos.CENTER_RIGHT);
        getChildren().addAll(field, listButton);
    }

    void focusField() {
        field.requestFocus();
    }

    private void showChoices(String filter) {
        list.getItems().setAll(viewModel.choices(filter));
        list.getSelectionModel().clearSelection();
        list.setPrefHeight(ROW_HEIGHT * Math.min(MAX_VISIBLE_ROWS, list.getItems().size()) + 4);
        var bounds = field.localToScreen(field.getLayoutBounds());
        if (list.getItems().isEmpty() || bounds == null) {
            popup.hide();
        } else if (!popup.isShowing()) {
            popup.show(field, bounds.getMinX() - 8, bounds.getMaxY());
        }
    }

    private void onKeyPressed(KeyEvent event) {
        var selection = list.getSelectionModel();
        switch (event.getCode()) {
            case DOWN -> {
                if (!popup.isShowing()) {
                    showChoices("");
                }
                selection.selectNext();
                list.scrollTo(Math.max(0, selection.getSelectedIndex() - MAX_VISIBLE_ROWS + 1));
            }
            case UP -> {
                selection.selectPrevious();
                list.scrollTo(Math.max(0, selection.getSelectedIndex() - MAX_VISIBLE_ROWS + 1));
            }
            case ENTER ->
                    ask(
                            Optional.ofNullable(selection.getSelectedItem())
                                    .filter(_ -> popup.isShowing()));
            default -> {
                return;
            }
        }
        event.consume();
    }

    private void ask(Optional<Choice> choice) {
        choice.ifPresent(it -> field.setText(it.question()));
        viewModel.ask();
        popup.hide();
    }

    private final class ChoiceCell extends ListCell<Choice> {
        ChoiceCell() {
            setPrefWidth(0);
            // A press would move the focus to the list, which would then receive the keys.
            addEventFilter(
                    MouseEvent.MOUSE_PRESSED,
                    event -> {
                        Optional.ofNullable(getItem()).ifPresent(it -> ask(Optional.of(it)));
                        event.consume();
                    });
        }

        @Override
        protected void updateItem(@Nullable Choice choice, boolean isEmpty) {
            super.updateItem(choice, isEmpty);
            setGraphic(null);
            if (!isEmpty && choice != null) {
                var question = new Label(choice.question());
                question.setMinWidth(USE_PREF_SIZE);
                var detail = new Label(choice.detail());
                detail.getStyleClass().add("ask-detail");
                var row = new HBox(12, question, detail);
                row.setAlignment(Pos.CENTER_LEFT);
                setGraphic(row);
            }
        }
    }
}
