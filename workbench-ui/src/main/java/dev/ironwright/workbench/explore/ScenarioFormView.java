package dev.ironwright.workbench.explore;

import dev.ironwright.workbench.controls.CopyableTextField;
import dev.ironwright.workbench.controls.Panes;

import javafx.scene.control.Label;
import javafx.scene.control.TextArea;
import javafx.scene.control.TextField;
import javafx.scene.control.TextInputControl;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// A form for the title, description and notes that are saved with an explored path.
final class ScenarioFormView extends VBox {

    private final ExploreViewModel viewModel;
    private final TextArea noteArea = createTextArea("Add a note", 4);
    private boolean updatingFields;

    ScenarioFormView(ExploreViewModel viewModel) {
        this.viewModel = viewModel;
        getStyleClass().addAll("story-form", "form");
        var titleField = new TextField();
        titleField.setId("story-title");
        titleField.setPromptText("Scenario title");
        titleField.textProperty().bindBidirectional(viewModel.scenario().titleProperty());
        var descriptionArea = createTextArea("Describe the scenario", 5);
        descriptionArea
                .textProperty()
                .bindBidirectional(viewModel.scenario().descriptionProperty());
        noteArea.setId("story-note");
        noteArea.textProperty().subscribe(this::saveNote);
        var commandField =
                CopyableTextField.multiLine(
                        viewModel.scenario().commandLineProperty(),
                        "Replays the saved scenario in a terminal, from the project folder.");
        VBox.setVgrow(descriptionArea, Priority.SOMETIMES);
        VBox.setVgrow(noteArea, Priority.SOMETIMES);
        getChildren()
                .addAll(
                        labelledField("Title", titleField),
                        labelledField("Description", descriptionArea),
                        labelledField("Note on the selected state", noteArea),
                        labelledField("Equivalent command", commandField),
                        createHintLabel());
        viewModel.positionChangeCountProperty().subscribe(_ -> showCurrentNote());
    }

    private static Label createHintLabel() {
        var hintLabel =
                new Label(
                        "Save the scenario to make the command replay your steps. The"
                                + " title, description and notes are saved too.");
        hintLabel.setWrapText(true);
        hintLabel.getStyleClass().add("form-hint");
        return hintLabel;
    }

    private void saveNote(String noteText) {
        if (!updatingFields) {
            viewModel.scenario().setNote(noteText);
        }
    }

    private void showCurrentNote() {
        var noteText =
                viewModel
                        .explorationTree()
                        .map(tree -> String.join("\n", tree.currentNode().notes()))
                        .orElse("");
        if (!noteText.equals(noteArea.getText().strip())) {
            updatingFields = true;
            noteArea.setText(noteText);
            updatingFields = false;
        }
        noteArea.setDisable(viewModel.explorationTree().isEmpty());
    }

    private static TextArea createTextArea(String prompt, int rowCount) {
        var textArea = new TextArea();
        textArea.setPromptText(prompt);
        textArea.setWrapText(true);
        textArea.setPrefRowCount(rowCount);
        textArea.setMinHeight(56);
        return textArea;
    }

    private static VBox labelledField(String labelText, javafx.scene.Node content) {
        var label = Panes.headingLabel(labelText);
        if (content instanceof TextInputControl textInput) {
            label.setLabelFor(textInput);
        }
        var fieldBox = new VBox(4, label, content);
        VBox.setVgrow(content, Priority.ALWAYS);
        return fieldBox;
    }
}
