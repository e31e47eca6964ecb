package dev.ironwright.workbench.source;

import dev.ironwright.workbench.files.FileText;

import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

import java.util.Optional;

/// A file open in the editor: its edited text, its saved text and any conflicting external
/// change.
public final class OpenFile {

    private final String name;
    private final StringProperty text;
    private final ReadOnlyStringWrapper savedText;
    private final ReadOnlyObjectWrapper<Optional<EditConflict>> conflict =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private FileText disk;

    /// True if the file was deleted and the user has chosen to save it again.
    private boolean recreateOnSave;

    OpenFile(String name, FileText disk) {
        this.name = name;
        this.disk = disk;
        text = new SimpleStringProperty(disk.text());
        savedText = new ReadOnlyStringWrapper(disk.text());
    }

    /// The name as the user would write it.
    public String name() {
        return name;
    }

    /// The name without its folder.
    public String shortName() {
        return Problem.fileName(name);
    }

    public StringProperty textProperty() {
        return text;
    }

    /// The text on disk, as far as the window knows.
    public ReadOnlyStringProperty savedProperty() {
        return savedText.getReadOnlyProperty();
    }

    /// The conflict that the user must resolve before this file can be saved, if any.
    public ReadOnlyObjectProperty<Optional<EditConflict>> conflictProperty() {
        return conflict.getReadOnlyProperty();
    }

    /// Returns true if the editor's text is not saved on disk.
    public boolean dirty() {
        return recreateOnSave || conflict.get().isPresent() || !text.get().equals(savedText.get());
    }

    /// Returns the last known contents on disk.
    FileText disk() {
        return disk;
    }

    /// Restores backed-up edits, and the disk contents on which they were based.
    void recover(FileText previous, String edited) {
        disk = previous;
        savedText.set(previous.text());
        text.set(edited);
    }

    /// Returns the editor's text with the file's original line endings.
    public String textForCopy() {
        return disk.withText(text.get()).raw();
    }

    /// Returns the write that would save the editor's text.
    FileEdit pendingEdit() {
        return new FileEdit(
                this,
                recreateOnSave ? Optional.empty() : Optional.of(disk),
                disk.withText(text.get()));
    }

    /// Records the contents that are now on disk.
    void markSaved(FileText writtenText) {
        disk = writtenText;
        recreateOnSave = false;
        conflict.set(Optional.empty());
        savedText.set(writtenText.text());
    }

    /// Applies the file's current disk contents. Unedited text is reloaded; edited text is
    /// kept, and marked as conflicting.
    ///
    /// @return true if the file has changed on disk
    boolean syncWithDisk(FileSnapshot onDisk) {
        if (recreateOnSave && onDisk.isMissing()) {
            return false;
        }
        recreateOnSave = false;
        if (onDisk.text().isEmpty()) {
            var previous = conflict.get();
            var newConflict =
                    onDisk.isMissing()
                            ? new EditConflict.Deleted()
                            : new EditConflict.Unreadable(onDisk.problem());
            conflict.set(Optional.of(newConflict));
            return previous.filter(newConflict::equals).isEmpty();
        }
        var diskVersion = onDisk.text().get();
        if (diskVersion.equals(disk)) {
            conflict.set(Optional.empty());
            return false;
        }
        var edited = !text.get().equals(savedText.get()) && !text.get().equals(diskVersion.text());
        if (edited) {
            var newConflict = Optional.<EditConflict>of(new EditConflict.Changed(diskVersion));
            var isNew = !conflict.get().equals(newConflict);
            conflict.set(newConflict);
            return isNew;
        }
        loadFromDisk(diskVersion);
        return true;
    }

    /// Replaces the editor's text with the version on disk.
    void loadFromDisk(FileText diskVersion) {
        disk = diskVersion;
        conflict.set(Optional.empty());
        savedText.set(diskVersion.text());
        text.set(diskVersion.text());
    }

    /// Resolves a conflict so that the next save overwrites the version on disk.
    void keepMine() {
        conflict.get()
                .ifPresent(current -> {
                    switch (current) {
                        case EditConflict.Changed(var diskVersion) -> markSaved(diskVersion);
                        case EditConflict.Deleted _ -> {
                            recreateOnSave = true;
                            conflict.set(Optional.empty());
                        }
                        case EditConflict.Unreadable _ -> {}
                    }
                });
    }

    void takeTheirs() {
        if (conflict.get().orElse(null) instanceof EditConflict.Changed(var diskVersion)) {
            loadFromDisk(diskVersion);
        }
    }

    /// Discards unsaved edits.
    void discard() {
        recreateOnSave = false;
        conflict.set(Optional.empty());
        text.set(savedText.get());
    }
}
