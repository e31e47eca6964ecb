package dev.ironwright.workbench.explore;

import dev.ironwright.workbench.controls.CopyField;
import dev.ironwright.workbench.controls.Panes;

import javafx.scene.control.Label;
import javafx.scene.control.TextArea;
import javafx.scene.control.TextField;
import javafx.scene.control.TextInputControl;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// A form for the title, description and notes that are saved with an explored path.
final class ScenarioView extends VBox {

    private final ExploreViewModel model;
    private final TextArea note = area("Add a note", 4);
    private boolean updatingFields;

    ScenarioView(ExploreViewModel model) {
        this.model = model;
        getStyleClass().addAll("story-form", "form");
        var title = new TextField();
        title.setId("story-title");
        title.setPromptText("Scenario title");
        title.textProperty().bindBidirectional(model.scenario().titleProperty());
        var description = area("Describe the scenario", 5);
        description.textProperty().bindBidirectional(model.scenario().descriptionProperty());
        note.setId("story-note");
        note.textProperty().subscribe(this::saveNote);
        var command =
                CopyField.block(
                        model.scenario().commandProperty(),
                        "Replays the saved scenario in a terminal, from the project folder.");
        VBox.setVgrow(description, Priority.SOMETIMES);
        VBox.setVgrow(note, Priority.SOMETIMES);
        getChildren()
                .addAll(
                        field("Title", title),
                        field("Description", description),
                        field("Note on the selected state", note),
                        field("Equivalent command", command),
                        hint());
        model.positionVersionProperty().subscribe(_ -> show());
    }

    private static Label hint() {
        var hint =
                new Label(
                        "Save the scenario to make the command replay your steps. The"
                                + " title, description and notes are saved too.");
        hint.setWrapText(true);
        hint.getStyleClass().add("form-hint");
        return hint;
    }

    private void saveNote(String text) {
        if (!updatingFields) {
            model.scenario().setNote(text);
        }
    }

    private void show() {
        var text = model.tree().map(tree -> String.join("\n", tree.current().notes())).orElse("");
        if (!text.equals(note.getText().strip())) {
            updatingFields = true;
            note.setText(text);
            updatingFields = false;
        }
        note.setDisable(model.tree().isEmpty());
    }

    private static TextArea area(String prompt, int rows) {
        var area = new TextArea();
        area.setPromptText(prompt);
        area.setWrapText(true);
        area.setPrefRowCount(rows);
        area.setMinHeight(56);
        return area;
    }

    private static VBox field(String name, javafx.scene.Node content) {
        var label = Panes.heading(name);
        if (content instanceof TextInputControl input) {
            label.setLabelFor(input);
        }
        var box = new VBox(4, label, content);
        VBox.setVgrow(content, Priority.ALWAYS);
        return box;
    }
}
