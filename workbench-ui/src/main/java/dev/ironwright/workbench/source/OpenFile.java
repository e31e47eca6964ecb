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
    private final ReadOnlyObjectWrapper<Optional<EditConflict>> clash =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private FileText disk;

    /// True when the user knows that the file is gone, and wants it back.
    private boolean absent;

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
    public ReadOnlyObjectProperty<Optional<EditConflict>> clashProperty() {
        return clash.getReadOnlyProperty();
    }

    /// True when the editor has a text that the disk has not.
    public boolean dirty() {
        return absent || clash.get().isPresent() || !text.get().equals(saved.get());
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
    public String copy() {
        return disk.with(text.get()).raw();
    }

    /// What saving writes now.
    Edit edit() {
        return new Edit(this, absent ? Optional.empty() : Optional.of(disk), disk.with(text.get()));
    }

    /// Notes what was written.
    void saved(FileText written) {
        disk = written;
        absent = false;
        clash.set(Optional.empty());
        saved.set(written.text());
    }

    /// Learns what is on disk now. Text that was not edited follows it; text that was is kept, and
    /// what is to become of it is a question.
    ///
    /// @return true when what is on disk is another text than before
    boolean meet(FileSnapshot now) {
        if (absent && now.gone()) {
            return false;
        }
        absent = false;
        if (now.text().isEmpty()) {
            var before = clash.get();
            var found =
                    now.gone()
                            ? new EditConflict.Gone()
                            : new EditConflict.Unreadable(now.problem());
            clash.set(Optional.of(found));
            return before.filter(found::equals).isEmpty();
        }
        var theirs = now.text().get();
        if (theirs.equals(disk)) {
            clash.set(Optional.empty());
            return false;
        }
        var edited = !text.get().equals(saved.get()) && !text.get().equals(theirs.text());
        if (edited) {
            var found = Optional.<EditConflict>of(new EditConflict.Changed(theirs));
            var news = !clash.get().equals(found);
            clash.set(found);
            return news;
        }
        take(theirs);
        return true;
    }

    /// Gives up the text of the editor for the one on disk.
    void take(FileText theirs) {
        disk = theirs;
        clash.set(Optional.empty());
        saved.set(theirs.text());
        text.set(theirs.text());
    }

    /// Keeps the text of the editor: saving writes it over what is on disk now.
    void keepMine() {
        clash.get()
                .ifPresent(now -> {
                    switch (now) {
                        case EditConflict.Changed(var theirs) -> saved(theirs);
                        case EditConflict.Gone _ -> {
                            absent = true;
                            clash.set(Optional.empty());
                        }
                        case EditConflict.Unreadable _ -> {}
                    }
                });
    }

    void takeTheirs() {
        if (clash.get().orElse(null) instanceof EditConflict.Changed(var theirs)) {
            take(theirs);
        }
    }

    /// Gives up what was edited.
    void discard() {
        absent = false;
        clash.set(Optional.empty());
        text.set(saved.get());
    }
}
