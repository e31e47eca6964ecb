package dev.ironwright.workbench.source;

import dev.ironwright.protocols.loader.EditedSources;
import dev.ironwright.protocols.loader.Renaming;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.workbench.code.Word;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Threads;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Runs the compiler on the editor's text, for error checking, completion, look-ups and renaming.
final class CodeAssistance {

    private final OpenFiles openFiles;
    private final Threads threads;
    private final BackgroundJob<Void> errorCheckJob;

    /// A function of all sources, and of the one that is being edited.
    @FunctionalInterface
    interface Query<T> {
        T evaluate(List<SourceFile> sources, SourceFile editedSource);
    }

    /// Evaluates queries in the background, and delivers only the latest one's result. They run one
    /// at a time and stale ones are skipped, so that fast typing cannot overload the machine.
    final class QueryRunner {
        private final BackgroundJob<Void> job = new BackgroundJob<>(threads);

        /// @param text replaces the file's text in this query
        <T> void start(OpenFile file, String text, Query<T> query, Consumer<T> onResult) {
            var editedSource = new SourceFile(file.name(), text);
            var otherSources =
                    sourcesOf(openFiles.modelFiles()).stream()
                            .filter(source -> !source.name().equals(file.name()));
            var sources = Stream.concat(Stream.of(editedSource), otherSources).toList();
            cancel();
            job.<Optional<T>>start(
                    (control, _) -> {
                        synchronized (this) {
                            return control.stopped()
                                    ? Optional.empty()
                                    : Optional.of(query.evaluate(sources, editedSource));
                        }
                    },
                    _ -> {},
                    result -> result.ifPresent(onResult),
                    // The compiler may fail on incomplete code.
                    _ -> {});
        }

        void cancel() {
            job.discardRun();
        }
    }

    CodeAssistance(OpenFiles openFiles, Threads threads) {
        this.openFiles = openFiles;
        this.threads = threads;
        errorCheckJob = new BackgroundJob<>(threads);
    }

    QueryRunner newQueryRunner() {
        return new QueryRunner();
    }

    /// Compiles the editor's text without saving it. The result is discarded if the text changes
    /// in the meantime.
    void requestDiagnostics(List<Path> classPath, Consumer<List<SourceDiagnostic>> onDiagnostics) {
        var sources = sourcesOf(openFiles.modelFiles());
        errorCheckJob.start(
                () -> SourceDiagnostic.allOf(EditedSources.compile(sources, classPath)),
                diagnostics -> {
                    if (sources.equals(sourcesOf(openFiles.modelFiles()))) {
                        onDiagnostics.accept(diagnostics);
                    }
                },
                // The compiler may fail on incomplete code. Saving reports a failure that persists.
                _ -> {});
    }

    void cancelDiagnostics() {
        errorCheckJob.discardRun();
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
        var oldName = Word.at(file.textProperty().get(), offset).text();
        var modelFiles = openFiles.modelFiles();
        var files =
                openFiles.filesProperty().get().stream()
                        .filter(it ->
                                modelFiles.contains(it)
                                        || it.textProperty().get().contains(oldName))
                        .toList();
        var sources = sourcesOf(files);
        threads.submit(
                () -> Renaming.rename(sources, sources.get(files.indexOf(file)), offset, newName),
                renamedSources -> {
                    if (!sources.equals(sourcesOf(files))) {
                        onError.accept("A file changed during the rename. Try again.");
                        return;
                    }
                    for (int i = 0; i < files.size(); i++) {
                        files.get(i).textProperty().set(renamedSources.get(i).text());
                    }
                    onRenamed.run();
                },
                failure -> onError.accept(String.valueOf(failure.getMessage())));
    }

    private static List<SourceFile> sourcesOf(List<OpenFile> files) {
        return files.stream()
                .map(it -> new SourceFile(it.name(), it.textProperty().get()))
                .toList();
    }
}
