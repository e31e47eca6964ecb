package dev.ironwright.workbench.questions;

import atlantafx.base.theme.Styles;

import dev.ironwright.workbench.questions.ConfirmationViewModel.Confirmation;
import dev.ironwright.workbench.questions.ConfirmationViewModel.DialogChoice;

import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Optional;

/// A modal confirmation dialog drawn over the window. Escape cancels it.
public final class ConfirmationDialogView extends StackPane {

    private final ConfirmationViewModel viewModel;
    private final Node blockedContent;
    private @Nullable Node previousFocusOwner;

    /// @param blockedContent the node that is disabled while a dialog is open
    public ConfirmationDialogView(ConfirmationViewModel viewModel, Node blockedContent) {
        this.viewModel = viewModel;
        this.blockedContent = blockedContent;
        getStyleClass().add("question-shade");
        addEventHandler(KeyEvent.KEY_PRESSED, this::onKeyPressed);
        viewModel.confirmationProperty().subscribe(this::showDialog);
    }

    /// Cancels the dialog on Escape, and keeps the window's shortcuts from firing while it is
    /// open.
    private void onKeyPressed(KeyEvent event) {
        if (event.getCode() == KeyCode.ESCAPE) {
            viewModel.cancel();
        }
        if (!event.getCode().isNavigationKey() && event.getCode() != KeyCode.TAB) {
            event.consume();
        }
    }

    private void showDialog(Optional<Confirmation> confirmation) {
        setVisible(confirmation.isPresent());
        getChildren().clear();
        if (confirmation.isEmpty()) {
            blockedContent.setDisable(false);
            Optional.ofNullable(previousFocusOwner).ifPresent(Node::requestFocus);
            previousFocusOwner = null;
            return;
        }
        if (getScene() != null && previousFocusOwner == null) {
            previousFocusOwner = getScene().getFocusOwner();
        }
        blockedContent.setDisable(true);
        var dialogCard = createDialogCard(confirmation.get());
        getChildren().add(dialogCard);
        dialogCard.lookupAll(".button").stream()
                .filter(button -> !button.getStyleClass().contains(Styles.DANGER))
                .findFirst()
                .ifPresent(Node::requestFocus);
    }

    private VBox createDialogCard(Confirmation confirmation) {
        var titleLabel = new Label(confirmation.title());
        titleLabel.getStyleClass().add("question-title");
        titleLabel.setWrapText(true);
        var textLabel = new Label(confirmation.text());
        textLabel.getStyleClass().add("question-text");
        textLabel.setWrapText(true);
        var buttons = new ArrayList<Node>();
        for (int i = 0; i < confirmation.choices().size(); i++) {
            buttons.add(createChoiceButton(confirmation.choices().get(i), i));
        }
        var cancelButton = new Button("Cancel");
        cancelButton.setId("answer-cancel");
        cancelButton.setOnAction(_ -> viewModel.cancel());
        buttons.add(cancelButton);
        var buttonRow = new HBox(8, buttons.toArray(Node[]::new));
        buttonRow.setAlignment(Pos.CENTER_RIGHT);
        var dialogCard = new VBox(12, titleLabel, textLabel, buttonRow);
        dialogCard.getStyleClass().add("question");
        dialogCard.setMaxSize(560, USE_PREF_SIZE);
        return dialogCard;
    }

    private Button createChoiceButton(DialogChoice choice, int index) {
        var button = new Button(choice.label());
        button.setId("answer-" + (index + 1));
        button.setMinWidth(USE_PREF_SIZE);
        if (choice.isDestructive()) {
            button.getStyleClass().add(Styles.DANGER);
        } else if (index == 0) {
            button.getStyleClass().add(Styles.ACCENT);
        }
        button.setOnAction(_ -> viewModel.choose(choice));
        return button;
    }
}
