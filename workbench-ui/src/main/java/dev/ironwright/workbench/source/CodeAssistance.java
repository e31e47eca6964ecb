package dev.ironwright.workbench.source;

import dev.ironwright.protocols.loader.Completion;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Renaming;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Threads;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Provides code completion and renaming across the open files and the model's other sources.
final class CodeAssistance {

    private final OpenFiles files;
    private final Threads threads;
    private final BackgroundJob<Void> job;
    private Optional<Loaded> lastCompiledModel = Optional.empty();

    CodeAssistance(OpenFiles files, Threads threads) {
        this.files = files;
        this.threads = threads;
        job = new BackgroundJob<>(threads);
    }

    void setCompiledModel(Loaded model) {
        lastCompiledModel = Optional.of(model);
    }

    /// Discards the compiled model when another one is opened.
    void reset() {
        lastCompiledModel = Optional.empty();
    }

    /// Computes the completions at the caret.
    void complete(OpenFile file, int caret, Consumer<List<Completion>> callback) {
        var sources = sources();
        job.start(() -> Completion.at(sources, sourceOf(file, sources), caret), callback, _ -> {});
    }

    void cancelCompletion() {
        job.discard();
    }

    /// Renames the symbol at an offset in all open files.
    ///
    /// @param onError receives the reason if the rename is rejected
    void rename(
            OpenFile file, int offset, String name, Runnable callback, Consumer<String> onError) {
        var sources = sources();
        var originalText = sourceOf(file, sources).text();
        threads.submit(
                () -> Renaming.rename(sources, sourceOf(file, sources), offset, name),
                changed -> {
                    var openFiles = files.filesProperty().get();
                    var otherFiles = changed.subList(openFiles.size(), changed.size());
                    if (!file.textProperty().get().equals(originalText)) {
                        onError.accept("The file changed during the rename. Try again.");
                    } else if (otherFiles.equals(
                            sources.subList(openFiles.size(), sources.size()))) {
                        for (int i = 0; i < openFiles.size(); i++) {
                            openFiles.get(i).textProperty().set(changed.get(i).text());
                        }
                        callback.run();
                    } else {
                        onError.accept(
                                "Other files use this name. Open their folder to rename it.");
                    }
                },
                thrown -> onError.accept(String.valueOf(thrown.getMessage())));
    }

    private static SourceFile sourceOf(OpenFile file, List<SourceFile> sources) {
        return sources.stream()
                .filter(it -> it.name().equals(file.name()))
                .findFirst()
                .orElseThrow();
    }

    /// Returns all source files of the model. Files that are open in the editor come first,
    /// and include their unsaved edits.
    private List<SourceFile> sources() {
        var openFiles = files.filesProperty().get();
        var names = openFiles.stream().map(OpenFile::name).toList();
        var unopenedFiles =
                lastCompiledModel.stream()
                        .flatMap(it -> it.sources().files().stream())
                        .filter(it -> !names.contains(it.name()));
        return Stream.concat(
                        openFiles.stream()
                                .map(it -> new SourceFile(it.name(), it.textProperty().get())),
                        unopenedFiles)
                .toList();
    }
}
