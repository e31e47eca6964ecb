package dev.ironwright.workbench;

import dev.ironwright.workbench.WorkbenchViewModel.Page;
import dev.ironwright.workbench.files.Outputs;
import dev.ironwright.workbench.questions.QuestionsViewModel.Answer;
import dev.ironwright.workbench.questions.QuestionsViewModel.Question;
import dev.ironwright.workbench.services.Choosers;
import dev.ironwright.workbench.source.EditConflict;
import dev.ironwright.workbench.source.ModelCopy;
import dev.ironwright.workbench.source.OpenFile;
import dev.ironwright.workbench.source.Recovery;
import dev.ironwright.workbench.source.SourceViewModel;
import dev.ironwright.workbench.source.UnsavedEdits;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Saves copies of the open model, offers crash recovery, and prompts before edits are
/// discarded.
public final class SaveActions {

    private final SourceViewModel source;
    private final Outputs outputs;
    private final WorkbenchViewModel window;

    private final Optional<Recovery> recovery;

    SaveActions(
            WorkbenchViewModel window,
            SourceViewModel source,
            Outputs outputs,
            Optional<Recovery> recovery) {
        this.window = window;
        this.source = source;
        this.outputs = outputs;
        this.recovery = recovery;
        source.conflictingFileProperty().subscribe(this::notifyConflict);
    }

    private void notifyConflict(Optional<OpenFile> file) {
        if (window.pageProperty().get() != Page.MODEL) {
            file.ifPresent(it ->
                    window.notices()
                            .inform(
                                    ("Another program has changed %s. Choose which"
                                                    + " version to keep on the Model page.")
                                            .formatted(it.shortName())));
        }
    }

    /// Polls for external changes and backs up unsaved edits. Called every second.
    public void poll() {
        source.pollForChanges();
        recovery.ifPresent(Recovery::backUp);
    }

    /// Offers to recover edits left by a crash.
    public void offerRecovery() {
        recovery.ifPresent(backups ->
                backups.findOrphanedBackups(orphanedBackups ->
                        orphanedBackups.forEach((path, it) -> offerRecovery(backups, path, it))));
    }

    private void offerRecovery(Recovery backups, Path backupFile, UnsavedEdits edits) {
        var names =
                edits.texts().stream()
                        .map(UnsavedEdits.Text::file)
                        .collect(Collectors.joining("\n"));
        window.questions()
                .show(
                        new Question(
                                "Recover unsaved changes?",
                                names + "\n\nThe workbench exited before these changes were saved.",
                                List.of(
                                        Answer.safe(
                                                "Recover",
                                                () ->
                                                        confirmDiscardingEdits(() ->
                                                                window.recover(
                                                                        edits,
                                                                        () ->
                                                                                backups.markHandled(
                                                                                        backupFile)))),
                                        Answer.destructive(
                                                "Discard",
                                                () -> backups.markHandled(backupFile)))));
    }

    /// Creates a new protocol project.
    public void newProtocol(Choosers choosers) {
        confirmDiscardingEdits(() -> new NewProtocol(window, choosers, outputs).begin());
    }

    /// Saves a copy of the model, including unsaved edits, and opens it. A model with several
    /// files is copied to a new folder.
    public void saveCopy(Choosers choosers) {
        var files = source.filesProperty().get();
        if (files.isEmpty()) {
            return;
        }
        var target =
                files.size() == 1
                        ? choosers.saveAs(files.getFirst().shortName())
                        : choosers.saveFolder("Save a copy in a new folder", folderName());
        target.ifPresent(path ->
                write(
                        ModelCopy.of(files, path),
                        () -> window.show(path.toString()),
                        () -> saveCopy(choosers)));
    }

    private String folderName() {
        var modelNameOrPath = source.modelNameOrPathProperty().get();
        return modelNameOrPath
                .substring(
                        Math.max(
                                        modelNameOrPath.lastIndexOf('/'),
                                        modelNameOrPath.lastIndexOf('\\'))
                                + 1)
                .replace(':', '-');
    }

    /// Saves the editor's version of a conflicting file under another name.
    public void saveEditorVersion(Choosers choosers) {
        source.fileProperty()
                .get()
                .ifPresent(file ->
                        choosers.saveAs(file.shortName())
                                .ifPresent(path ->
                                        write(
                                                Map.of(path, file.textForCopy()),
                                                () -> resolveConflict(file, path),
                                                () -> saveEditorVersion(choosers))));
    }

    private void resolveConflict(OpenFile file, Path copy) {
        window.notices().inform("Saved your version to " + copy);
        if (file.conflictProperty().get().orElse(null) instanceof EditConflict.Changed) {
            source.takeTheirs(file);
        } else if (source.filesProperty().get().size() == 1) {
            window.show(copy.toString());
        } else {
            source.closeFile(file);
        }
    }

    private void write(Map<Path, String> texts, Runnable onSaved, Runnable chooseAnotherFile) {
        outputs.write(
                texts,
                new Outputs.Callbacks(onSaved, window.notices()::reportError, chooseAnotherFile));
    }

    /// Runs `callback` once the user has confirmed losing any running search, edits or notes.
    public void close(Runnable callback) {
        Runnable finish =
                () -> {
                    recovery.ifPresent(Recovery::deleteBackup);
                    callback.run();
                };
        Runnable confirmUnsaved =
                () -> confirmDiscardingEdits(() -> confirmDiscardingExploration(finish));
        if (!window.run().running().get()) {
            confirmUnsaved.run();
            return;
        }
        window.questions()
                .show(
                        new Question(
                                "Stop the search and close the window?",
                                "A search is running. It can be resumed later only if"
                                        + " it has a checkpoint folder.",
                                List.of(Answer.destructive("Stop and close", confirmUnsaved))));
    }

    private void confirmDiscardingExploration(Runnable callback) {
        var showUnsaved = window.explore().scenario().findUnsaved();
        if (showUnsaved.isEmpty()) {
            callback.run();
            return;
        }
        window.questions()
                .show(
                        new Question(
                                "Close without saving your exploration?",
                                "Your steps and notes on the Explore page will be lost unless you"
                                        + " save them as a scenario.",
                                List.of(
                                        Answer.safe(
                                                "Show the exploration",
                                                () -> {
                                                    window.pageProperty().set(Page.EXPLORE);
                                                    showUnsaved.get().run();
                                                }),
                                        Answer.destructive("Close without saving", callback))));
    }

    /// Runs `callback` once all edits are saved or discarded.
    public void confirmDiscardingEdits(Runnable callback) {
        var unsavedFiles = source.unsavedFiles();
        if (unsavedFiles.isEmpty()) {
            callback.run();
            return;
        }
        var singleFile = unsavedFiles.size() == 1;
        var names = unsavedFiles.stream().map(OpenFile::name).collect(Collectors.joining("\n"));
        window.questions()
                .show(
                        new Question(
                                singleFile
                                        ? "Save the changes to %s?"
                                                .formatted(unsavedFiles.getFirst().shortName())
                                        : "Save the changes to %d files?"
                                                .formatted(unsavedFiles.size()),
                                names + "\n\nUnsaved changes will be lost.",
                                List.of(
                                        Answer.safe("Save", () -> source.write(callback)),
                                        Answer.destructive(
                                                "Discard the changes",
                                                () -> {
                                                    source.discard();
                                                    callback.run();
                                                }))));
    }
}
