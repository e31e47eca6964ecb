package dev.ironwright.workbench.source;

import dev.ironwright.workbench.files.FileText;

import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

import java.nio.file.Path;
import java.util.Optional;

/// A file open in the editor: its edited text, its saved text and any conflicting external
/// change.
public final class OpenFile {

    private final String name;
    private final StringProperty editorText;
    private final ReadOnlyStringWrapper savedText;
    private final ReadOnlyObjectWrapper<Optional<EditConflict>> conflict =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final BooleanProperty isUnused = new SimpleBooleanProperty();
    private FileText diskContents;

    /// True if the file is new, or was deleted and the user has chosen to save it again.
    private boolean recreateOnSave;

    OpenFile(String name, FileText diskContents) {
        this.name = name;
        this.diskContents = diskContents;
        editorText = new SimpleStringProperty(diskContents.normalizedText());
        savedText = new ReadOnlyStringWrapper(diskContents.normalizedText());
    }

    /// Creates a file that the next save writes, unless it exists on disk by then.
    static OpenFile unsaved(String name, String text) {
        var file = new OpenFile(name, FileText.of(text));
        file.recreateOnSave = true;
        return file;
    }

    /// Returns true if an absolute or relative path names this file.
    boolean hasPath(String path) {
        return Path.of(name)
                .toAbsolutePath()
                .normalize()
                .equals(Path.of(path).toAbsolutePath().normalize());
    }

    /// True while the file is not part of the model, so that no check reads it.
    BooleanProperty unusedProperty() {
        return isUnused;
    }

    /// The name as the user would write it.
    public String name() {
        return name;
    }

    /// The name without its folder.
    public String shortName() {
        return SourceDiagnostic.fileName(name);
    }

    public StringProperty textProperty() {
        return editorText;
    }

    /// The text on disk, as far as the window knows.
    public ReadOnlyStringProperty savedTextProperty() {
        return savedText.getReadOnlyProperty();
    }

    /// The conflict that the user must resolve before this file can be saved, if any.
    public ReadOnlyObjectProperty<Optional<EditConflict>> conflictProperty() {
        return conflict.getReadOnlyProperty();
    }

    /// Returns true if the editor's text is not saved on disk.
    public boolean hasUnsavedChanges() {
        return recreateOnSave
                || conflict.get().isPresent()
                || !editorText.get().equals(savedText.get());
    }

    /// Returns the last known contents on disk.
    FileText diskContents() {
        return diskContents;
    }

    /// Restores backed-up edits, and the disk contents on which they were based.
    void restoreBackup(FileText baseContents, String editedText) {
        diskContents = baseContents;
        savedText.set(baseContents.normalizedText());
        editorText.set(editedText);
    }

    /// Returns the editor's text with the file's original line endings.
    public String textForCopy() {
        return diskContents.withText(editorText.get()).rawText();
    }

    /// Returns the write that would save the editor's text.
    FileEdit pendingEdit() {
        return new FileEdit(
                this,
                recreateOnSave ? Optional.empty() : Optional.of(diskContents),
                diskContents.withText(editorText.get()));
    }

    /// Records the contents that are now on disk.
    void markSaved(FileText writtenText) {
        diskContents = writtenText;
        recreateOnSave = false;
        conflict.set(Optional.empty());
        savedText.set(writtenText.normalizedText());
    }

    /// Applies the file's current disk contents. Unedited text is reloaded; edited text is
    /// kept, and marked as conflicting.
    ///
    /// @return true if the file has changed on disk
    boolean syncWithDisk(FileSnapshot diskSnapshot) {
        if (recreateOnSave && diskSnapshot.isMissing()) {
            return false;
        }
        recreateOnSave = false;
        if (diskSnapshot.text().isEmpty()) {
            var previousConflict = conflict.get();
            var newConflict =
                    diskSnapshot.isMissing()
                            ? new EditConflict.DeletedOnDisk()
                            : new EditConflict.Unreadable(diskSnapshot.readError());
            conflict.set(Optional.of(newConflict));
            return previousConflict.filter(newConflict::equals).isEmpty();
        }
        var diskVersion = diskSnapshot.text().get();
        if (diskVersion.equals(diskContents)) {
            conflict.set(Optional.empty());
            return false;
        }
        var hasConflictingEdits =
                !editorText.get().equals(savedText.get())
                        && !editorText.get().equals(diskVersion.normalizedText());
        if (hasConflictingEdits) {
            var newConflict =
                    Optional.<EditConflict>of(new EditConflict.ChangedOnDisk(diskVersion));
            var isNewConflict = !conflict.get().equals(newConflict);
            conflict.set(newConflict);
            return isNewConflict;
        }
        loadFromDisk(diskVersion);
        return true;
    }

    /// Replaces the editor's text with the version on disk.
    void loadFromDisk(FileText diskVersion) {
        diskContents = diskVersion;
        conflict.set(Optional.empty());
        savedText.set(diskVersion.normalizedText());
        editorText.set(diskVersion.normalizedText());
    }

    /// Resolves a conflict so that the next save overwrites the version on disk.
    void keepEditorVersion() {
        conflict.get()
                .ifPresent(currentConflict -> {
                    switch (currentConflict) {
                        case EditConflict.ChangedOnDisk(var diskVersion) -> markSaved(diskVersion);
                        case EditConflict.DeletedOnDisk _ -> {
                            recreateOnSave = true;
                            conflict.set(Optional.empty());
                        }
                        case EditConflict.Unreadable _ -> {}
                    }
                });
    }

    void takeDiskVersion() {
        if (conflict.get().orElse(null) instanceof EditConflict.ChangedOnDisk(var diskVersion)) {
            loadFromDisk(diskVersion);
        }
    }

    /// Discards unsaved edits.
    void discardEdits() {
        recreateOnSave = false;
        conflict.set(Optional.empty());
        editorText.set(savedText.get());
    }
}
