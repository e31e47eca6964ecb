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
    private final ReadOnlyStringWrapper saved;
    private final ReadOnlyObjectWrapper<Optional<EditConflict>> conflict =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private FileText disk;

    /// True when the user knows that the file is gone, and wants it back.
    private boolean recreateOnSave;

    OpenFile(String name, FileText disk) {
        this.name = name;
        this.disk = disk;
        text = new SimpleStringProperty(disk.text());
        saved = new ReadOnlyStringWrapper(disk.text());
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
        return saved.getReadOnlyProperty();
    }

    /// What the user has to decide before this file can be saved; empty when that is nothing.
    public ReadOnlyObjectProperty<Optional<EditConflict>> conflictProperty() {
        return conflict.getReadOnlyProperty();
    }

    /// True when the editor has a text that the disk has not.
    public boolean dirty() {
        return recreateOnSave || conflict.get().isPresent() || !text.get().equals(saved.get());
    }

    /// What is on disk, as far as the window knows.
    FileText disk() {
        return disk;
    }

    /// Has this text again, which was edited when the disk held that one.
    void recover(FileText before, String edited) {
        disk = before;
        saved.set(before.text());
        text.set(edited);
    }

    /// What a copy holds, with the same ends of lines.
    public String textForCopy() {
        return disk.withText(text.get()).raw();
    }

    /// What saving writes now.
    Edit pendingEdit() {
        return new Edit(
                this,
                recreateOnSave ? Optional.empty() : Optional.of(disk),
                disk.withText(text.get()));
    }

    /// Notes what was written.
    void markSaved(FileText written) {
        disk = written;
        recreateOnSave = false;
        conflict.set(Optional.empty());
        saved.set(written.text());
    }

    /// Learns what is on disk now. Text that was not edited follows it; text that was is kept, and
    /// what is to become of it is a question.
    ///
    /// @return true when what is on disk is another text than before
    boolean syncWithDisk(FileSnapshot onDisk) {
        if (recreateOnSave && onDisk.isMissing()) {
            return false;
        }
        recreateOnSave = false;
        if (onDisk.text().isEmpty()) {
            var before = conflict.get();
            var found =
                    onDisk.isMissing()
                            ? new EditConflict.Deleted()
                            : new EditConflict.Unreadable(onDisk.problem());
            conflict.set(Optional.of(found));
            return before.filter(found::equals).isEmpty();
        }
        var theirs = onDisk.text().get();
        if (theirs.equals(disk)) {
            conflict.set(Optional.empty());
            return false;
        }
        var edited = !text.get().equals(saved.get()) && !text.get().equals(theirs.text());
        if (edited) {
            var found = Optional.<EditConflict>of(new EditConflict.Changed(theirs));
            var isNew = !conflict.get().equals(found);
            conflict.set(found);
            return isNew;
        }
        loadFromDisk(theirs);
        return true;
    }

    /// Gives up the text of the editor for the one on disk.
    void loadFromDisk(FileText theirs) {
        disk = theirs;
        conflict.set(Optional.empty());
        saved.set(theirs.text());
        text.set(theirs.text());
    }

    /// Keeps the text of the editor: saving writes it over what is on disk now.
    void keepMine() {
        conflict.get()
                .ifPresent(current -> {
                    switch (current) {
                        case EditConflict.Changed(var theirs) -> markSaved(theirs);
                        case EditConflict.Deleted _ -> {
                            recreateOnSave = true;
                            conflict.set(Optional.empty());
                        }
                        case EditConflict.Unreadable _ -> {}
                    }
                });
    }

    void takeTheirs() {
        if (conflict.get().orElse(null) instanceof EditConflict.Changed(var theirs)) {
            loadFromDisk(theirs);
        }
    }

    /// Gives up what was edited.
    void discard() {
        recreateOnSave = false;
        conflict.set(Optional.empty());
        text.set(saved.get());
    }
}
