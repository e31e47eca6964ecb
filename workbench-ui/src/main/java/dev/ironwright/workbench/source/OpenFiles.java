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
import java.util.stream.Stream;

/// The files open in the editor. Applies external changes unless they would overwrite unsaved
/// edits.
final class OpenFiles {

    private final ReadOnlyObjectWrapper<List<OpenFile>> files =
            new ReadOnlyObjectWrapper<>(List.of());
    private final ObjectProperty<Optional<OpenFile>> displayedFile =
            new SimpleObjectProperty<>(Optional.empty());
    private final ReadOnlyBooleanWrapper hasUnsavedChanges = new ReadOnlyBooleanWrapper();
    private final ReadOnlyObjectWrapper<Optional<OpenFile>> conflictingFile =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private Optional<Path> saveLocation = Optional.empty();

    ReadOnlyObjectProperty<List<OpenFile>> filesProperty() {
        return files.getReadOnlyProperty();
    }

    /// The file that the editor shows.
    ObjectProperty<Optional<OpenFile>> displayedFileProperty() {
        return displayedFile;
    }

    /// True when text was changed and not saved.
    ReadOnlyBooleanProperty hasUnsavedChangesProperty() {
        return hasUnsavedChanges.getReadOnlyProperty();
    }

    /// The first file with an unresolved conflict.
    ReadOnlyObjectProperty<Optional<OpenFile>> conflictingFileProperty() {
        return conflictingFile.getReadOnlyProperty();
    }

    /// Replaces the open files.
    ///
    /// @param location the model's file or folder, or empty for a read-only model
    void openSnapshots(List<FileSnapshot> snapshots, Optional<Path> location) {
        saveLocation = location;
        var newFiles = snapshots.stream().flatMap(snapshot -> toOpenFile(snapshot).stream());
        setFiles((location.isPresent() ? newFiles.sorted(fileOrder()) : newFiles).toList());
        displayedFile.set(files.get().stream().findFirst());
    }

    /// Shows the first conflicting file, and returns false if there is none.
    boolean showConflict() {
        conflictingFile.get().ifPresent(file -> displayedFile.set(Optional.of(file)));
        return conflictingFile.get().isPresent();
    }

    void showFile(String fileName) {
        find(fileName).ifPresent(file -> displayedFile.set(Optional.of(file)));
    }

    /// Finds a file by its path, or else by its name without a folder.
    Optional<OpenFile> find(String fileName) {
        return Stream.concat(
                        files.get().stream().filter(file -> file.hasPath(fileName)),
                        files.get().stream().filter(file -> file.shortName().equals(fileName)))
                .findFirst();
    }

    List<OpenFile> modelFiles() {
        return files.get().stream()
                .filter(file -> file.hasUnsavedChanges() || !file.unusedProperty().get())
                .toList();
    }

    List<Path> paths() {
        return files.get().stream().map(file -> Path.of(file.name())).toList();
    }

    void markUnusedFiles(DiskState diskState) {
        files.get().forEach(file -> file.unusedProperty().set(diskState.isUnused(file)));
    }

    void addAndShow(OpenFile file) {
        setFiles(Stream.concat(files.get().stream(), Stream.of(file)).sorted(fileOrder()).toList());
        displayedFile.set(Optional.of(file));
    }

    private boolean isMainFile(OpenFile file) {
        return saveLocation.map(Path::toString).filter(file::hasPath).isPresent();
    }

    private Comparator<OpenFile> fileOrder() {
        return Comparator.comparing((OpenFile file) -> !isMainFile(file))
                .thenComparing(file -> Path.of(file.name()));
    }

    void closeFile(OpenFile file) {
        setFiles(files.get().stream().filter(openFile -> openFile != file).toList());
        displayedFile.set(files.get().stream().findFirst());
    }

    private static Optional<OpenFile> toOpenFile(FileSnapshot snapshot) {
        return snapshot.text().map(text -> new OpenFile(snapshot.fileName(), text));
    }

    private void setFiles(List<OpenFile> openFiles) {
        var previousFiles = files.get();
        files.set(List.copyOf(openFiles));
        for (var openFile : openFiles) {
            if (!previousFiles.contains(openFile)) {
                openFile.textProperty().subscribe(this::updateStatus);
                openFile.savedTextProperty().subscribe(this::updateStatus);
                openFile.conflictProperty().subscribe(this::updateStatus);
            }
        }
        updateStatus();
    }

    /// Applies the current disk contents, and returns true if any file has changed.
    boolean syncWithDisk(List<FileSnapshot> snapshots) {
        var snapshotsByName = new LinkedHashMap<String, FileSnapshot>();
        snapshots.forEach(fileEntry -> snapshotsByName.put(fileEntry.fileName(), fileEntry));
        var readError = snapshots.size() == 1 ? snapshots.getFirst().readError() : "";
        boolean anyFileReadable =
                snapshots.stream().anyMatch(fileEntry -> fileEntry.text().isPresent());
        boolean anyFileChanged = false;
        var openFiles = new ArrayList<OpenFile>();
        for (var fileEntry : files.get()) {
            var snapshot =
                    Optional.ofNullable(snapshotsByName.remove(fileEntry.name()))
                            .orElse(
                                    new FileSnapshot(
                                            fileEntry.name(), Optional.empty(), readError));
            // Close a deleted file if it has no edits and other files remain.
            boolean shouldCloseFile =
                    snapshot.isMissing()
                            && anyFileReadable
                            && !isMainFile(fileEntry)
                            && !fileEntry.hasUnsavedChanges();
            anyFileChanged |= shouldCloseFile || fileEntry.syncWithDisk(snapshot);
            if (!shouldCloseFile) {
                openFiles.add(fileEntry);
            }
        }
        snapshotsByName
                .values()
                .forEach(fileEntry -> toOpenFile(fileEntry).ifPresent(openFiles::add));
        openFiles.sort(fileOrder());
        if (!openFiles.equals(files.get())) {
            anyFileChanged = true;
            setFiles(openFiles);
            if (displayedFile.get().filter(openFiles::contains).isEmpty()) {
                displayedFile.set(openFiles.stream().findFirst());
            }
        }
        updateStatus();
        return anyFileChanged;
    }

    /// Restores a file's backed-up edits. The next poll reports any conflict with the disk.
    void restoreBackup(UnsavedEdits.UnsavedFile backup) {
        var existingFile =
                files.get().stream()
                        .filter(openFile -> openFile.hasPath(backup.fileName()))
                        .findFirst();
        var file =
                existingFile.orElseGet(() -> {
                    var recoveredFile = new OpenFile(backup.fileName(), backup.diskContents());
                    addAndShow(recoveredFile);
                    return recoveredFile;
                });
        file.restoreBackup(backup.diskContents(), backup.editedText());
        displayedFile.set(Optional.of(file));
        updateStatus();
    }

    void updateStatus() {
        var openFiles = files.get();
        conflictingFile.set(
                openFiles.stream()
                        .filter(it -> it.conflictProperty().get().isPresent())
                        .findFirst());
        hasUnsavedChanges.set(openFiles.stream().anyMatch(OpenFile::hasUnsavedChanges));
    }
}
