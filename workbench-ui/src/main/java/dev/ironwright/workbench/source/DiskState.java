package dev.ironwright.workbench.source;

import dev.ironwright.protocols.loader.EditableFiles;
import dev.ironwright.protocols.loader.ModelInputs;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The files of a model as they are on disk.
///
/// @param inputs empty for a built-in model
/// @param fileSnapshots empty for a read-only model
record DiskState(
        Optional<ModelInputs> inputs,
        EditableFiles editableFiles,
        List<FileSnapshot> fileSnapshots) {

    static final DiskState NONE = new DiskState(Optional.empty(), EditableFiles.NONE, List.of());

    private static final int MAX_UNUSED_FILES = 50;

    /// Reads the files again. Selecting them is slow, and is repeated only for new inputs.
    ///
    /// @param openPaths the editor's files, which stay open even if the model no longer uses them
    DiskState reread(
            Optional<ModelInputs> newInputs,
            Optional<Path> saveLocation,
            List<Path> classPath,
            List<Path> openPaths)
            throws IOException {
        if (saveLocation.isEmpty()) {
            return new DiskState(newInputs, EditableFiles.NONE, List.of());
        }
        var files =
                newInputs.equals(inputs)
                        ? editableFiles
                        : EditableFiles.of(saveLocation.get(), classPath);
        var paths = new ArrayList<>(openPaths);
        paths.addAll(files.used());
        files.unused().stream().limit(MAX_UNUSED_FILES).forEach(paths::add);
        return new DiskState(newInputs, files, FileSnapshot.readAll(saveLocation.get(), paths));
    }

    /// Returns true if the loader ignores this file.
    boolean isUnused(OpenFile file) {
        return !editableFiles.used().isEmpty()
                && editableFiles.used().stream().map(Path::toString).noneMatch(file::hasPath);
    }
}
