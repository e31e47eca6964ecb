package dev.ironwright.workbench.sampling;

import atlantafx.base.theme.Styles;

import dev.ironwright.operations.generate.GenerationResult.WrittenProject;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.CopyableTextField;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.controls.PlaceholderPane;
import dev.ironwright.workbench.sampling.CodeExportViewModel.FollowUp;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import javafx.beans.property.SimpleStringProperty;
import javafx.scene.control.Button;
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

    private final VBox reportColumn = new VBox();
    private final FilePreview preview;

    public CodeExportView(CodeExportViewModel viewModel, Actions actions) {
        this.actions = actions;
        preview = viewModel.preview();
        var placeholder =
                new PlaceholderPane(
                        Feather.PACKAGE,
                        "No project has been exported",
                        "Press Shift+F9 to export a Maven project, which is tested against every"
                                + " explored transition. Press F10 to run the same code as a local"
                                + " cluster.");
        var reportView =
                new AnalysisView(viewModel.analysis(), buttonRow, placeholder, actions.openTrace());
        VBox.setVgrow(reportView, Priority.ALWAYS);
        reportColumn.getChildren().add(reportView);
        getItems().add(reportColumn);
        viewModel.followUpProperty().subscribe(this::showFollowUp);
    }

    private void showFollowUp(FollowUp followUp) {
        buttonRow.getChildren().clear();
        Panes.setShown(buttonRow, !followUp.equals(FollowUp.NONE));
        reportColumn.getChildren().remove(1, reportColumn.getChildren().size());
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
                                                "Show how the model fails",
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
                    reportColumn.getChildren().add(createCommandsPane(project));
                    getItems().add(new ExportedFilesView(project, preview));
                    Panes.setInitialDividers(this, 0.27);
                });
    }

    private Button addButton(String id, Button button) {
        button.setId(id);
        buttonRow.getChildren().add(button);
        return button;
    }

    private static VBox createCommandsPane(WrittenProject project) {
        var commandsField =
                CopyableTextField.multiLine(
                        new SimpleStringProperty(String.join("\n", project.nextCommands())),
                        "Run these in a terminal. They need JDK 25 and Maven; README.md explains"
                                + " the rest.");
        commandsField.setId("export-commands");
        commandsField.setMinHeight(110);
        var pane = new VBox(Panes.headingLabel("Next commands"), commandsField);
        pane.getStyleClass().add("told-lines");
        return pane;
    }
}
