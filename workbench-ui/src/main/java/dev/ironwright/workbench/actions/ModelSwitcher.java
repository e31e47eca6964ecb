package dev.ironwright.workbench.actions;

import dev.ironwright.workbench.course.LabViewModel;
import dev.ironwright.workbench.questions.ConfirmationViewModel.Confirmation;
import dev.ironwright.workbench.questions.ConfirmationViewModel.DialogChoice;
import dev.ironwright.workbench.source.OpenFile;
import dev.ironwright.workbench.source.SourceViewModel;
import dev.ironwright.workbench.source.UnsavedEdits;
import dev.ironwright.workbench.state.Page;
import dev.ironwright.workbench.state.WindowState;

import java.util.List;
import java.util.stream.Collectors;

/// Replaces the model in the editor, and prompts before edits are discarded.
public final class ModelSwitcher {
    private final WindowState workbench;
    private final SourceViewModel source;
    private final LabOpener labs;

    public ModelSwitcher(WindowState workbench, LabViewModel lab) {
        this.workbench = workbench;
        source = workbench.source();
        labs = new LabOpener(source, lab);
    }

    LabOpener labs() {
        return labs;
    }

    /// Opens a model or lab without prompting about unsaved edits.
    public void openWithoutPrompt(String modelNameOrPath) {
        workbench.pageProperty().set(Page.MODEL);
        labs.openLabOf(modelNameOrPath).ifPresent(this::openInBackground);
        labs.selectSubmittedFileWhenLoaded();
    }

    /// Opens the model of a trace. A lab folder is not replaced by the lab's model, because the
    /// user's consent does not cover that code.
    void openModelOfTrace(String modelNameOrPath) {
        workbench.pageProperty().set(Page.MODEL);
        var _ = labs.openLabOf(modelNameOrPath);
        openInBackground(modelNameOrPath);
        labs.selectSubmittedFileWhenLoaded();
    }

    /// Replaces the editor's model, but stays on the current page and keeps the lab open.
    void openInBackground(String modelNameOrPath) {
        workbench.resetForModel(modelNameOrPath);
        source.openModel(modelNameOrPath);
    }

    void recoverEdits(UnsavedEdits edits, Runnable callback) {
        workbench.pageProperty().set(Page.MODEL);
        var _ = labs.openLabOf(edits.modelNameOrPath());
        workbench.resetForModel(edits.modelNameOrPath());
        source.restoreBackup(edits, callback);
    }

    /// Runs `callback` once all edits are saved or discarded.
    public void confirmDiscardingEdits(Runnable callback) {
        var unsavedFiles = source.unsavedFiles();
        if (unsavedFiles.isEmpty()) {
            callback.run();
            return;
        }
        var isSingleFile = unsavedFiles.size() == 1;
        var fileNames = unsavedFiles.stream().map(OpenFile::name).collect(Collectors.joining("\n"));
        workbench
                .questions()
                .showDialog(
                        new Confirmation(
                                isSingleFile
                                        ? "Save the changes to %s?"
                                                .formatted(unsavedFiles.getFirst().shortName())
                                        : "Save the changes to %s files?"
                                                .formatted(unsavedFiles.size()),
                                fileNames + "\n\nUnsaved changes will be lost.",
                                List.of(
                                        DialogChoice.nonDestructive(
                                                "Save", () -> source.writeEdits(callback)),
                                        DialogChoice.destructive(
                                                "Discard the changes",
                                                () -> {
                                                    source.discardEdits();
                                                    callback.run();
                                                }))));
    }
}
