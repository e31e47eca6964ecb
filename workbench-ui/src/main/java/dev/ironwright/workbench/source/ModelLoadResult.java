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
/// @param home the file or folder to save to, or empty for a read-only model
/// @param dependencies other files to watch for changes
record ModelLoadResult(
        Optional<Path> home,
        List<FileSnapshot> files,
        DependencyFiles dependencies,
        ModelState state,
        List<Problem> problems) {

    ModelLoadResult {
        files = List.copyOf(files);
        problems = List.copyOf(problems);
    }

    /// Opens a model by what names it. Its text is there even when it does not compile.
    static ModelLoadResult of(String spec, Supplier<Loaded> load) throws IOException {
        var home = home(spec);
        // Read before it is compiled: what is changed meanwhile is noticed when one looks next.
        var files = home.isPresent() ? FileSnapshot.in(home.get()) : List.<FileSnapshot>of();
        var before = DependencyFiles.of(spec, files, List.of());
        try {
            var model = load.get();
            var texts = home.isPresent() ? files : texts(model);
            var dependencies = DependencyFiles.of(spec, files, model.sources().files());
            var state = new ModelState.Ready(model);
            return new ModelLoadResult(home, texts, dependencies, state, Problem.warnings(model));
        } catch (LoadException e) {
            var problems =
                    e.diagnostics().stream().map(d -> Problem.of(Severity.ERROR, d)).toList();
            // The errors may be in other files of the project, whose repair must trigger a reload.
            var broken = e.diagnostics().stream().map(d -> new SourceFile(d.file(), "")).toList();
            var watched = new HashMap<>(DependencyFiles.of(spec, files, broken).contents());
            watched.putAll(before.contents());
            return new ModelLoadResult(
                    home,
                    files,
                    new DependencyFiles(watched),
                    new ModelState.Broken(words(e)),
                    problems);
        } catch (MistakeException e) {
            var sources = files.stream().flatMap(file -> source(file).stream()).toList();
            var problems = Loader.mistakes(e).stream().map(m -> Problem.of(m, sources)).toList();
            return new ModelLoadResult(
                    home, files, before, new ModelState.Broken(words(e)), problems);
        }
    }

    private static List<FileSnapshot> texts(Loaded model) {
        return model.sources().files().stream()
                .map(file -> FileSnapshot.of(file.name(), file.text()))
                .toList();
    }

    private static Optional<SourceFile> source(FileSnapshot file) {
        return file.text().map(text -> new SourceFile(file.name(), text.text()));
    }

    private static String words(RuntimeException e) {
        return e.getMessage() == null ? e.toString() : e.getMessage();
    }

    /// The Java file or the folder that a spec names; a variant of a file is not saved there.
    private static Optional<Path> home(String spec) {
        try {
            var path = Path.of(spec);
            var writable = Files.isDirectory(path) || spec.endsWith(".java");
            return Optional.of(path)
                    .filter(there ->
                            writable && Files.exists(there) && !ModelPlace.isBuiltIn(spec));
        } catch (InvalidPathException _) {
            return Optional.empty();
        }
    }
}
