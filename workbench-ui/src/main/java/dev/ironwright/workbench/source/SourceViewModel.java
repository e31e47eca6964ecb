package dev.ironwright.workbench.source;

import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Variant;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Services;
import dev.ironwright.workbench.services.Threads;

import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Opens, saves and compiles the model in the editor, and detects external changes to its
/// files.
public final class SourceViewModel {

    private final Services.Opener modelOpener;
    private final Threads threads;
    private final ReadOnlyStringWrapper modelNameOrPath = new ReadOnlyStringWrapper("");
    private final OpenFiles files = new OpenFiles();
    private final ReadOnlyObjectWrapper<ModelState> state =
            new ReadOnlyObjectWrapper<>(new ModelState.None());
    private final ReadOnlyObjectWrapper<List<Problem>> problems =
            new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyObjectWrapper<Optional<Path>> saveLocation =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private DependencyFiles dependencies = DependencyFiles.NOTHING;
    private Optional<Consumer<Loaded>> pendingCallback = Optional.empty();
    private final CodeAssistance assistance;
    private boolean pollInProgress;
    private final BackgroundJob<Void> job;
    private int pollCount;

    public SourceViewModel(Services.Opener modelOpener, Threads threads) {
        this.modelOpener = modelOpener;
        this.threads = threads;
        job = new BackgroundJob<>(threads);
        assistance = new CodeAssistance(files, threads);
        state.subscribe(now -> now.ready().ifPresent(assistance::setCompiledModel));
    }

    CodeAssistance assistance() {
        return assistance;
    }

    /// The open model's command-line name, or an empty string.
    public ReadOnlyStringProperty modelNameOrPathProperty() {
        return modelNameOrPath.getReadOnlyProperty();
    }

    public ReadOnlyObjectProperty<List<OpenFile>> filesProperty() {
        return files.filesProperty();
    }

    /// The file that the editor shows.
    public ObjectProperty<Optional<OpenFile>> fileProperty() {
        return files.displayedFileProperty();
    }

    public ReadOnlyObjectProperty<ModelState> stateProperty() {
        return state.getReadOnlyProperty();
    }

    /// Errors and warnings of the last compilation, in the order of the text.
    public ReadOnlyObjectProperty<List<Problem>> problemsProperty() {
        return problems.getReadOnlyProperty();
    }

    /// True when text was changed and not saved.
    public ReadOnlyBooleanProperty dirtyProperty() {
        return files.dirtyProperty();
    }

    /// The file or folder to save to; empty for a read-only model.
    public ReadOnlyObjectProperty<Optional<Path>> saveLocationProperty() {
        return saveLocation.getReadOnlyProperty();
    }

    /// A file that another program has changed as well, and that waits for the user's decision.
    public ReadOnlyObjectProperty<Optional<OpenFile>> conflictingFileProperty() {
        return files.conflictingFileProperty();
    }

    /// The seeded bug or configuration that is open, when it is one.
    public Optional<Variant> variant() {
        return state.get().ready().flatMap(Loaded::variant);
    }

    /// Opens a model by its name, file, folder or jar, discarding unsaved edits.
    public void open(String modelToLoad) {
        assistance.reset();
        pendingCallback = Optional.empty();
        modelNameOrPath.set(modelToLoad);
        dependencies = DependencyFiles.NOTHING;
        compile(result -> {
            saveLocation.set(result.saveLocation());
            files.open(result.files());
            applyLoadResult(result);
        });
    }

    /// Opens a model, and restores its backed-up edits.
    ///
    /// @param callback runs once the edits are in the editor
    public void recover(UnsavedEdits backup, Runnable callback) {
        modelNameOrPath.set(backup.modelNameOrPath());
        dependencies = DependencyFiles.NOTHING;
        compile(result -> {
            // Set the location even if the file was deleted, so that it can be saved again.
            saveLocation.set(Optional.of(Path.of(backup.modelNameOrPath())));
            files.open(result.files());
            applyLoadResult(result);
            backup.texts().forEach(files::recover);
            callback.run();
            pollForChanges();
        });
    }

    /// Compiles the files on disk in the background, and passes the result to the callback.
    /// The result is discarded if a newer compilation has started meanwhile.
    private void compile(Consumer<ModelLoadResult> callback) {
        var modelToLoad = modelNameOrPath.get();
        state.set(new ModelState.Compiling());
        job.start(
                () -> ModelLoadResult.of(modelToLoad, () -> modelOpener.open(modelToLoad)),
                result -> {
                    dependencies = result.dependencies();
                    callback.accept(result);
                    runPendingCallback();
                },
                this::fail);
    }

    private void runPendingCallback() {
        var callback = pendingCallback;
        pendingCallback = Optional.empty();
        if (state.get() instanceof ModelState.Ready) {
            callback.ifPresent(this::withCurrentModel);
        }
    }

    /// Polls for external changes, reloading and recompiling unedited files.
    public void pollForChanges() {
        if (!pollInProgress && !(state.get() instanceof ModelState.Compiling)) {
            checkDisk(changed -> {
                if (changed && !files.dirtyProperty().get()) {
                    reload(_ -> {});
                }
            });
        }
    }

    /// Checks in the background whether the open files or their dependencies have changed on
    /// disk.
    ///
    /// @param callback receives true if any file changed; not called if a newer load or check
    /// has started meanwhile
    private void checkDisk(Consumer<Boolean> callback) {
        var location = saveLocation.get();
        var previous = dependencies;
        if (location.isEmpty() && previous.equals(DependencyFiles.NOTHING)) {
            callback.accept(false);
            return;
        }
        pollInProgress = true;
        var isCurrent = job.stillCurrent();
        int number = ++pollCount;
        threads.submit(
                () ->
                        new DiskState(
                                location.isPresent()
                                        ? FileSnapshot.readAll(location.get())
                                        : List.of(),
                                previous.refreshed()),
                disk -> {
                    pollInProgress = false;
                    if (isCurrent.getAsBoolean() && number == pollCount) {
                        boolean filesChanged =
                                location.isPresent() && files.syncWithDisk(disk.files());
                        callback.accept(filesChanged || !disk.dependencies().equals(previous));
                    }
                },
                thrown -> {
                    pollInProgress = false;
                    threads.failed().accept(thrown);
                });
    }

    private record DiskState(List<FileSnapshot> files, DependencyFiles dependencies) {}

    /// Reloads and recompiles the model, keeping the same file displayed.
    private void reload(Consumer<Loaded> callback) {
        compile(result -> {
            if (result.saveLocation().isPresent()) {
                files.syncWithDisk(result.files());
            } else if (!result.files().isEmpty()) {
                var displayedName = files.displayedFileProperty().get().map(OpenFile::name);
                files.open(result.files());
                displayedName.ifPresent(this::show);
            }
            problems.set(result.problems());
            state.set(result.state());
            state.get().ready().ifPresent(callback);
        });
    }

    /// Saves edits, reloads external changes, waits for compilation and passes the model to
    /// `callback`. Does not call `callback` if there is a conflict or a compilation error.
    public void withCurrentModel(Consumer<Loaded> callback) {
        if (state.get() instanceof ModelState.Compiling) {
            pendingCallback = Optional.of(callback);
            return;
        }
        if (files.dirtyProperty().get()) {
            save(callback);
            return;
        }
        checkDisk(changed -> {
            if (files.showConflict()) {
                return;
            }
            if (changed) {
                reload(callback);
            } else {
                state.get().ready().ifPresent(callback);
            }
        });
    }

    /// Saves what was changed, then compiles it.
    public void save() {
        save(_ -> {});
    }

    /// Saves edits, compiles the model and, if that succeeds, passes it to the callback.
    public void save(Consumer<Loaded> callback) {
        if (saveLocation.get().isEmpty()) {
            state.get().ready().ifPresent(callback);
            return;
        }
        write(() ->
                compile(result -> {
                    files.syncWithDisk(result.files());
                    applyLoadResult(result);
                    state.get().ready().ifPresent(callback);
                }));
    }

    /// Saves edits, and then runs the callback. Writes nothing if another program has changed
    /// one of the files.
    public void write(Runnable callback) {
        if (files.showConflict()) {
            return;
        }
        var edits = unsavedFiles().stream().map(OpenFile::pendingEdit).toList();
        var previous = state.get();
        job.discard();
        var isCurrent = job.stillCurrent();
        state.set(new ModelState.Compiling());
        threads.submit(
                () -> FileEdit.write(edits),
                conflicts -> {
                    if (conflicts.isEmpty()) {
                        edits.forEach(edit -> edit.file().markSaved(edit.after()));
                    } else {
                        conflicts.forEach((file, onDisk) -> file.syncWithDisk(onDisk));
                    }
                    files.updateStatus();
                    if (isCurrent.getAsBoolean()) {
                        state.set(previous);
                        continueOrRetry(conflicts.isEmpty(), callback);
                    }
                },
                thrown -> {
                    pendingCallback = Optional.empty();
                    state.set(previous);
                    threads.failed().accept(thrown);
                });
    }

    /// Continues after an attempt to save. If the files were written, runs the callback. If a
    /// file had changed on disk, shows the conflict to the user, or saves again if there is no
    /// conflict.
    private void continueOrRetry(boolean wasWritten, Runnable callback) {
        if (wasWritten) {
            callback.run();
        } else if (files.showConflict()) {
            pendingCallback = Optional.empty();
        } else {
            write(callback);
        }
    }

    private void fail(Throwable thrown) {
        pendingCallback = Optional.empty();
        state.set(new ModelState.Broken(String.valueOf(thrown.getMessage())));
        threads.failed().accept(thrown);
    }

    /// Resolves a conflict so that the next save overwrites the version on disk.
    public void keepMine(OpenFile file) {
        file.keepMine();
        files.updateStatus();
    }

    /// Resolves a conflict by loading the version on disk. The editor can undo this.
    public void takeTheirs(OpenFile file) {
        file.takeTheirs();
        if (!files.dirtyProperty().get()) {
            reload(_ -> {});
        }
    }

    /// Closes a file that no longer exists, discarding its text.
    public void closeFile(OpenFile file) {
        files.closeFile(file);
        pollForChanges();
    }

    /// Discards all unsaved edits.
    public void discard() {
        files.filesProperty().get().forEach(OpenFile::discard);
        files.updateStatus();
    }

    /// Marks the source location of a model error that a search found.
    public void markError(Loaded model, Mistake error) {
        var problem = Problem.of(error, model.sources().files());
        var span = model.sources().locate(error.site());
        problems.set(List.of(span.map(problem::at).orElse(problem)));
    }

    public List<OpenFile> unsavedFiles() {
        return files.filesProperty().get().stream().filter(OpenFile::dirty).toList();
    }

    private void applyLoadResult(ModelLoadResult result) {
        problems.set(result.problems());
        state.set(result.state());
        result.problems().stream()
                .filter(each -> each.severity() == Problem.Severity.ERROR)
                .findFirst()
                .ifPresent(first -> show(first.file()));
    }

    /// Shows the file with this name, when it is open.
    public void show(String name) {
        files.show(name);
    }
}
