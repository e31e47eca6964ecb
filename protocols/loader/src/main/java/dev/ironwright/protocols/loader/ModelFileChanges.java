package dev.ironwright.protocols.loader;

import dev.ironwright.protocols.loader.internal.source.FileVersion;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Reports changes to [ModelInputs] once the files are completely written. Not thread-safe, and
/// for internal use; this class is not public API.
///
/// It polls, which works on every file system and with editors that save by renaming.
public final class ModelFileChanges {
    private ModelInputs inputs;
    private List<Path> classPath;
    private Map<Path, FileVersion> lastScan = Map.of();
    private boolean isSaveInProgress;

    private ModelFileChanges(ModelInputs inputs, List<Path> classPath) {
        this.inputs = inputs;
        this.classPath = List.copyOf(classPath);
    }

    /// Starts from the current files of a model. Returns empty for a built-in model.
    ///
    /// @throws LoadException if there is no such model
    public static Optional<ModelFileChanges> of(String modelName, List<Path> classPath) {
        return ModelName.parse(modelName) instanceof ModelName.BuiltIn
                ? Optional.empty()
                : ModelInputs.of(modelName, classPath)
                        .map(it -> new ModelFileChanges(it, classPath));
    }

    /// Updates a class path whose wildcards may match other jars by now.
    public void setClassPath(List<Path> currentClassPath) {
        isSaveInProgress |= !classPath.equals(currentClassPath);
        classPath = List.copyOf(currentClassPath);
    }

    /// Returns true once for each change, as soon as two calls in a row have seen the same files.
    public boolean poll() {
        var files = inputs.locations().scan();
        if (!files.equals(lastScan)) {
            lastScan = files;
            isSaveInProgress = true;
            return false;
        }
        if (!isSaveInProgress) {
            return false;
        }
        isSaveInProgress = false;
        var earlierInputs = inputs;
        inputs = inputs.refresh(classPath);
        return inputs.wasSavedSince(earlierInputs);
    }
}
