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

    private final ReadOnlyObjectWrapper<List<OpenFile>> files =
            new ReadOnlyObjectWrapper<>(List.of());
    private final ObjectProperty<Optional<OpenFile>> displayedFile =
            new SimpleObjectProperty<>(Optional.empty());
    private final ReadOnlyBooleanWrapper dirty = new ReadOnlyBooleanWrapper();
    private final ReadOnlyObjectWrapper<Optional<OpenFile>> conflictingFile =
            new ReadOnlyObjectWrapper<>(Optional.empty());

    ReadOnlyObjectProperty<List<OpenFile>> filesProperty() {
        return files.getReadOnlyProperty();
    }

    /// The file that the editor shows.
    ObjectProperty<Optional<OpenFile>> displayedFileProperty() {
        return displayedFile;
    }

    /// True when text was changed and not saved.
    ReadOnlyBooleanProperty dirtyProperty() {
        return dirty.getReadOnlyProperty();
    }

    /// The first file with an unresolved conflict.
    ReadOnlyObjectProperty<Optional<OpenFile>> conflictingFileProperty() {
        return conflictingFile.getReadOnlyProperty();
    }

    /// Replaces the open files.
    void open(List<FileSnapshot> snapshots) {
        setFiles(snapshots.stream().flatMap(each -> toOpenFile(each).stream()).toList());
        displayedFile.set(files.get().stream().findFirst());
    }

    /// Shows the first conflicting file, and returns false if there is none.
    boolean showConflict() {
        conflictingFile.get().ifPresent(file -> displayedFile.set(Optional.of(file)));
        return conflictingFile.get().isPresent();
    }

    void show(String name) {
        files.get().stream()
                .filter(each -> each.name().equals(name) || each.shortName().equals(name))
                .findFirst()
                .ifPresent(each -> displayedFile.set(Optional.of(each)));
    }

    void closeFile(OpenFile file) {
        setFiles(files.get().stream().filter(each -> each != file).toList());
        displayedFile.set(files.get().stream().findFirst());
    }

    private static Optional<OpenFile> toOpenFile(FileSnapshot snapshot) {
        return snapshot.text().map(text -> new OpenFile(snapshot.name(), text));
    }

    private void setFiles(List<OpenFile> openFiles) {
        var previous = files.get();
        files.set(List.copyOf(openFiles));
        for (var each : openFiles) {
            if (!previous.contains(each)) {
                each.textProperty().subscribe(this::updateStatus);
                each.savedProperty().subscribe(this::updateStatus);
                each.conflictProperty().subscribe(this::updateStatus);
            }
        }
        updateStatus();
    }

    /// Applies the current disk contents, and returns true if any file has changed.
    boolean syncWithDisk(List<FileSnapshot> snapshots) {
        var onDisk = new LinkedHashMap<String, FileSnapshot>();
        snapshots.forEach(each -> onDisk.put(each.name(), each));
        var readError = snapshots.size() == 1 ? snapshots.getFirst().problem() : "";
        boolean anyReadable = snapshots.stream().anyMatch(each -> each.text().isPresent());
        boolean anyChanged = false;
        var openFiles = new ArrayList<OpenFile>();
        for (var each : files.get()) {
            var snapshot =
                    Optional.ofNullable(onDisk.remove(each.name()))
                            .orElse(new FileSnapshot(each.name(), Optional.empty(), readError));
            // Close a deleted file if it has no edits and other files remain.
            boolean shouldClose = snapshot.isMissing() && anyReadable && !each.dirty();
            anyChanged |= shouldClose || each.syncWithDisk(snapshot);
            if (!shouldClose) {
                openFiles.add(each);
            }
        }
        onDisk.values().forEach(each -> toOpenFile(each).ifPresent(openFiles::add));
        openFiles.sort(Comparator.comparing(each -> Path.of(each.name())));
        if (!openFiles.equals(files.get())) {
            anyChanged = true;
            setFiles(openFiles);
            if (displayedFile.get().filter(openFiles::contains).isEmpty()) {
                displayedFile.set(openFiles.stream().findFirst());
            }
        }
        updateStatus();
        return anyChanged;
    }

    /// Restores a file's backed-up edits. The next poll reports any conflict with the disk.
    void recover(UnsavedEdits.Text backup) {
        var existingFile =
                files.get().stream().filter(each -> each.name().equals(backup.file())).findFirst();
        var file =
                existingFile.orElseGet(() -> {
                    var recoveredFile = new OpenFile(backup.file(), backup.disk());
                    var updatedFiles = new ArrayList<>(files.get());
                    updatedFiles.add(recoveredFile);
                    setFiles(updatedFiles);
                    return recoveredFile;
                });
        file.recover(backup.disk(), backup.text());
        displayedFile.set(Optional.of(file));
        updateStatus();
    }

    void updateStatus() {
        var openFiles = files.get();
        conflictingFile.set(
                openFiles.stream()
                        .filter(it -> it.conflictProperty().get().isPresent())
                        .findFirst());
        dirty.set(openFiles.stream().anyMatch(OpenFile::dirty));
    }
}
