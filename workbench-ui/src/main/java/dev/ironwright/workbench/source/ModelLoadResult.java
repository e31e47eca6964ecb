package dev.ironwright.workbench.source;

import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.ModelPlace;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.workbench.source.Problem.Severity;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// The result of loading and compiling a model.
///
/// @param saveLocation the file or folder to save to, or empty for a read-only model
/// @param dependencies other files to watch for changes
record ModelLoadResult(
        Optional<Path> saveLocation,
        List<FileSnapshot> files,
        DependencyFiles dependencies,
        ModelState state,
        List<Problem> problems) {

    ModelLoadResult {
        files = List.copyOf(files);
        problems = List.copyOf(problems);
    }

    /// Loads a model. The result includes its source even if that does not compile.
    static ModelLoadResult of(String modelNameOrPath, Supplier<Loaded> load) throws IOException {
        var saveLocation = saveLocation(modelNameOrPath);
        // Read before compiling, so that the next poll detects changes made meanwhile.
        var files =
                saveLocation.isPresent()
                        ? FileSnapshot.readAll(saveLocation.get())
                        : List.<FileSnapshot>of();
        var initialStamps = DependencyFiles.of(modelNameOrPath, files, List.of());
        try {
            var model = load.get();
            var snapshots = saveLocation.isPresent() ? files : snapshots(model);
            var dependencies = DependencyFiles.of(modelNameOrPath, files, model.sources().files());
            var state = new ModelState.Ready(model);
            return new ModelLoadResult(
                    saveLocation, snapshots, dependencies, state, Problem.warnings(model));
        } catch (LoadException e) {
            var problems =
                    e.diagnostics().stream().map(d -> Problem.of(Severity.ERROR, d)).toList();
            // The errors may be in other files of the project, whose repair must trigger a reload.
            var filesWithErrors =
                    e.diagnostics().stream().map(d -> new SourceFile(d.file(), "")).toList();
            var visible =
                    new HashMap<>(
                            DependencyFiles.of(modelNameOrPath, files, filesWithErrors).stamps());
            visible.putAll(initialStamps.stamps());
            return new ModelLoadResult(
                    saveLocation,
                    files,
                    new DependencyFiles(visible),
                    new ModelState.Broken(message(e)),
                    problems);
        } catch (MistakeException e) {
            var sources = files.stream().flatMap(file -> source(file).stream()).toList();
            var problems = Loader.mistakes(e).stream().map(m -> Problem.of(m, sources)).toList();
            return new ModelLoadResult(
                    saveLocation,
                    files,
                    initialStamps,
                    new ModelState.Broken(message(e)),
                    problems);
        }
    }

    private static List<FileSnapshot> snapshots(Loaded model) {
        return model.sources().files().stream()
                .map(file -> FileSnapshot.of(file.name(), file.text()))
                .toList();
    }

    private static Optional<SourceFile> source(FileSnapshot file) {
        return file.text().map(text -> new SourceFile(file.name(), text.text()));
    }

    private static String message(RuntimeException e) {
        return e.getMessage() == null ? e.toString() : e.getMessage();
    }

    /// Returns the file or folder to save edits to. Returns empty if the model is read-only,
    /// as built-in protocols, variants and jars are.
    private static Optional<Path> saveLocation(String modelNameOrPath) {
        try {
            var path = Path.of(modelNameOrPath);
            var writable = Files.isDirectory(path) || modelNameOrPath.endsWith(".java");
            return Optional.of(path)
                    .filter(existing ->
                            writable
                                    && Files.exists(existing)
                                    && !ModelPlace.isBuiltIn(modelNameOrPath));
        } catch (InvalidPathException _) {
            return Optional.empty();
        }
    }
}
