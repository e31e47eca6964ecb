package dev.ironwright.workbench.source;

import dev.ironwright.protocols.loader.Completion;
import dev.ironwright.protocols.loader.EditedSources;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Renaming;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Threads;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Provides error checking, completion and renaming across the open files and the model's other
/// sources.
final class CodeAssistance {

    private final OpenFiles openFileSet;
    private final Threads threads;
    private final BackgroundJob<Void> completionJob;
    private final BackgroundJob<Void> errorCheckJob;
    private Optional<Loaded> lastCompiledModel = Optional.empty();

    CodeAssistance(OpenFiles openFileSet, Threads threads) {
        this.openFileSet = openFileSet;
        this.threads = threads;
        completionJob = new BackgroundJob<>(threads);
        errorCheckJob = new BackgroundJob<>(threads);
    }

    void setCompiledModel(Loaded loadedModel) {
        lastCompiledModel = Optional.of(loadedModel);
    }

    /// Discards the compiled model when another one is opened.
    void reset() {
        lastCompiledModel = Optional.empty();
    }

    /// Compiles the editor's text without saving it. The result is discarded if the text changes
    /// in the meantime.
    void requestDiagnostics(List<Path> classPath, Consumer<List<SourceDiagnostic>> onDiagnostics) {
        var sources = editedSourceFiles();
        errorCheckJob.start(
                () -> SourceDiagnostic.allOf(EditedSources.compile(sources, classPath)),
                diagnostics -> {
                    if (sources.equals(editedSourceFiles())) {
                        onDiagnostics.accept(diagnostics);
                    }
                },
                // The compiler may fail on incomplete code. Saving reports a failure that persists.
                _ -> {});
    }

    void cancelDiagnostics() {
        errorCheckJob.discardRun();
    }

    /// Computes the completions at the caret.
    void requestCompletions(
            OpenFile file, int caretOffset, Consumer<List<Completion>> onCompletions) {
        var sources = allSourceFiles();
        completionJob.start(
                () -> Completion.at(sources, sourceOf(file, sources), caretOffset),
                onCompletions,
                _ -> {});
    }

    void cancelCompletion() {
        completionJob.discardRun();
    }

    /// Renames the symbol at an offset in all open files.
    ///
    /// @param onError receives the reason if the rename is rejected
    void renameSymbol(
            OpenFile file,
            int offset,
            String newName,
            Runnable onRenamed,
            Consumer<String> onError) {
        var sources = allSourceFiles();
        var originalText = sourceOf(file, sources).text();
        threads.submit(
                () -> Renaming.rename(sources, sourceOf(file, sources), offset, newName),
                renamedSources -> {
                    var openFiles = openFileSet.filesProperty().get();
                    var otherFiles =
                            renamedSources.subList(openFiles.size(), renamedSources.size());
                    if (!file.textProperty().get().equals(originalText)) {
                        onError.accept("The file changed during the rename. Try again.");
                    } else if (otherFiles.equals(
                            sources.subList(openFiles.size(), sources.size()))) {
                        for (int i = 0; i < openFiles.size(); i++) {
                            openFiles.get(i).textProperty().set(renamedSources.get(i).text());
                        }
                        onRenamed.run();
                    } else {
                        onError.accept(
                                "Other files use this name. Open their folder to rename it.");
                    }
                },
                failure -> onError.accept(String.valueOf(failure.getMessage())));
    }

    private static SourceFile sourceOf(OpenFile file, List<SourceFile> sources) {
        return sources.stream()
                .filter(it -> it.name().equals(file.name()))
                .findFirst()
                .orElseThrow();
    }

    /// Returns all source files of the model. Files that are open in the editor come first,
    /// and include their unsaved edits.
    private List<SourceFile> allSourceFiles() {
        var openFiles = openFileSet.filesProperty().get();
        var openFileNames = openFiles.stream().map(OpenFile::name).toList();
        var unopenedFiles =
                lastCompiledModel.stream()
                        .flatMap(it -> it.sources().files().stream())
                        .filter(it -> !openFileNames.contains(it.name()));
        return Stream.concat(editedSourceFiles().stream(), unopenedFiles).toList();
    }

    private List<SourceFile> editedSourceFiles() {
        return openFileSet.filesProperty().get().stream()
                .map(it -> new SourceFile(it.name(), it.textProperty().get()))
                .toList();
    }
}
