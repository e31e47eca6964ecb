package dev.ironwright.workbench.source;

import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleObjectProperty;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/// The files open in the editor. Applies external changes unless they would overwrite unsaved
/// edits.
final class OpenFiles {

    private final ReadOnlyObjectWrapper<List<OpenFile>> all =
            new ReadOnlyObjectWrapper<>(List.of());
    private final ObjectProperty<Optional<OpenFile>> shown =
            new SimpleObjectProperty<>(Optional.empty());
    private final ReadOnlyBooleanWrapper dirty = new ReadOnlyBooleanWrapper();
    private final ReadOnlyObjectWrapper<Optional<OpenFile>> conflictingFile =
            new ReadOnlyObjectWrapper<>(Optional.empty());

    ReadOnlyObjectProperty<List<OpenFile>> allProperty() {
        return all.getReadOnlyProperty();
    }

    /// The file that the editor shows.
    ObjectProperty<Optional<OpenFile>> shownProperty() {
        return shown;
    }

    /// True when text was changed and not saved.
    ReadOnlyBooleanProperty dirtyProperty() {
        return dirty.getReadOnlyProperty();
    }

    /// The first for which the user has to decide between two texts.
    ReadOnlyObjectProperty<Optional<OpenFile>> conflictingFileProperty() {
        return conflictingFile.getReadOnlyProperty();
    }

    /// Opens these in place of what was open.
    void open(List<FileSnapshot> found) {
        setFiles(found.stream().flatMap(each -> toOpenFile(each).stream()).toList());
        shown.set(all.get().stream().findFirst());
    }

    /// Shows the file for which the user has to decide; false when there is none.
    boolean showConflict() {
        conflictingFile.get().ifPresent(file -> shown.set(Optional.of(file)));
        return conflictingFile.get().isPresent();
    }

    void show(String name) {
        all.get().stream()
                .filter(each -> each.name().equals(name) || each.shortName().equals(name))
                .findFirst()
                .ifPresent(each -> shown.set(Optional.of(each)));
    }

    void closeFile(OpenFile file) {
        setFiles(all.get().stream().filter(each -> each != file).toList());
        shown.set(all.get().stream().findFirst());
    }

    private static Optional<OpenFile> toOpenFile(FileSnapshot found) {
        return found.text().map(text -> new OpenFile(found.name(), text));
    }

    private void setFiles(List<OpenFile> open) {
        var before = all.get();
        all.set(List.copyOf(open));
        for (var each : open) {
            if (!before.contains(each)) {
                each.textProperty().subscribe(this::updateStatus);
                each.savedProperty().subscribe(this::updateStatus);
                each.conflictProperty().subscribe(this::updateStatus);
            }
        }
        updateStatus();
    }

    /// Compares what is open with what is on disk; true when a text on disk is another one.
    boolean syncWithDisk(List<FileSnapshot> snapshots) {
        var onDisk = new LinkedHashMap<String, FileSnapshot>();
        snapshots.forEach(each -> onDisk.put(each.name(), each));
        var readError = snapshots.size() == 1 ? snapshots.getFirst().problem() : "";
        boolean anyReadable = snapshots.stream().anyMatch(each -> each.text().isPresent());
        boolean changed = false;
        var open = new ArrayList<OpenFile>();
        for (var each : all.get()) {
            var found =
                    Optional.ofNullable(onDisk.remove(each.name()))
                            .orElse(new FileSnapshot(each.name(), Optional.empty(), readError));
            // Of several files, one that was deleted and not edited goes from the editor as well.
            boolean removed = found.isMissing() && anyReadable && !each.dirty();
            changed |= removed || each.syncWithDisk(found);
            if (!removed) {
                open.add(each);
            }
        }
        onDisk.values().forEach(each -> toOpenFile(each).ifPresent(open::add));
        open.sort(Comparator.comparing(each -> Path.of(each.name())));
        if (!open.equals(all.get())) {
            changed = true;
            setFiles(open);
            if (shown.get().filter(open::contains).isEmpty()) {
                shown.set(open.stream().findFirst());
            }
        }
        updateStatus();
        return changed;
    }

    /// Brings back text that was not saved when the window ended. Where the disk has changed since,
    /// looking there makes it a question.
    void recover(Unsaved.Text backup) {
        var existing =
                all.get().stream().filter(each -> each.name().equals(backup.file())).findFirst();
        var file =
                existing.orElseGet(() -> {
                    var created = new OpenFile(backup.file(), backup.disk());
                    var extended = new ArrayList<>(all.get());
                    extended.add(created);
                    setFiles(extended);
                    return created;
                });
        file.recover(backup.disk(), backup.text());
        shown.set(Optional.of(file));
        updateStatus();
    }

    void updateStatus() {
        var open = all.get();
        conflictingFile.set(
                open.stream().filter(it -> it.conflictProperty().get().isPresent()).findFirst());
        dirty.set(open.stream().anyMatch(OpenFile::dirty));
    }
}
