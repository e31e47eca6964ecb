package dev.ironwright.workbench.sampling;

import atlantafx.base.theme.Styles;

import dev.ironwright.invariants.internal.generate.GenerationResult.WrittenProject;
import dev.ironwright.invariants.report.TextFormat;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.CopyableTextField;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.sampling.CodeExportViewModel.FollowUp;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import javafx.beans.property.SimpleStringProperty;
import javafx.collections.FXCollections;
import javafx.scene.control.Button;
import javafx.scene.control.ListView;
import javafx.scene.control.SplitPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

import org.kordamp.ikonli.feather.Feather;

import java.nio.file.Path;
import java.util.function.Consumer;

/// Shows the report of an export next to its files and the commands that build and run it.
public final class CodeExportView extends SplitPane {

    /// The operations that can follow an export.
    ///
    /// @param keepEdits exports to a folder again, keeping the manual edits in it
    public record Actions(
            Consumer<DisplayedTrace> openTrace,
            Consumer<Path> openFolder,
            Consumer<Path> keepEdits) {}

    private final HBox buttonRow = new HBox(8);
    private final Actions actions;

    /// @param header the row of controls above the report, to which this view adds its buttons
    CodeExportView(
            CodeExportViewModel viewModel, HBox header, AnalysisView reportView, Actions actions) {
        super(reportView);
        this.actions = actions;
        header.getChildren().add(buttonRow);
        viewModel.followUpProperty().subscribe(this::showFollowUp);
    }

    private void showFollowUp(FollowUp followUp) {
        buttonRow.getChildren().clear();
        getItems().remove(1, getItems().size());
        followUp.folderWithEdits()
                .ifPresent(folder ->
                        addButton(
                                        "keep-edits",
                                        Buttons.labelledButton(
                                                Feather.EDIT,
                                                "Keep my edits",
                                                "Test the edited files against the model, and"
                                                        + " regenerate only the others",
                                                () -> actions.keepEdits().accept(folder)))
                                .getStyleClass()
                                .add(Styles.ACCENT));
        followUp.counterexample()
                .ifPresent(trace ->
                        addButton(
                                        "export-trace",
                                        Buttons.labelledButton(
                                                Feather.GIT_COMMIT,
                                                "Open the trace",
                                                "Show how the model fails its check",
                                                () -> actions.openTrace().accept(trace)))
                                .getStyleClass()
                                .add(Styles.ACCENT));
        followUp.writtenProject()
                .ifPresent(project -> {
                    addButton(
                            "export-folder",
                            Buttons.labelledButton(
                                    Feather.FOLDER,
                                    "Open the folder",
                                    project.folder().toString(),
                                    () -> actions.openFolder().accept(project.folder())));
                    getItems().add(createProjectPane(project));
                    Panes.setInitialDividers(this, 0.55);
                });
    }

    private Button addButton(String id, Button button) {
        button.setId(id);
        buttonRow.getChildren().add(button);
        return button;
    }

    private static VBox createProjectPane(WrittenProject project) {
        var commandsField =
                CopyableTextField.multiLine(
                        new SimpleStringProperty(String.join("\n", project.nextCommands())),
                        "Run these in a terminal. They need JDK 25 and Maven; README.md explains"
                                + " the rest.");
        commandsField.setId("export-commands");
        commandsField.setMinHeight(110);
        var fileList = new ListView<>(FXCollections.observableArrayList(project.filePaths()));
        fileList.setId("export-files");
        fileList.setAccessibleText("Exported files");
        fileList.getStyleClass().add(Styles.DENSE);
        VBox.setVgrow(fileList, Priority.ALWAYS);
        var pane =
                new VBox(
                        Panes.headingLabel("Next commands"),
                        commandsField,
                        Panes.headingLabel(
                                TextFormat.formatCount(project.filePaths().size(), "file")),
                        fileList);
        pane.getStyleClass().add("told-lines");
        return pane;
    }
}
