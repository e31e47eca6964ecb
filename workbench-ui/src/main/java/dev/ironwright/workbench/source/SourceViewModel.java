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

    private final Services.Opener opener;
    private final Threads threads;
    private final ReadOnlyStringWrapper spec = new ReadOnlyStringWrapper("");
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
    private boolean polling;
    private final BackgroundJob<Void> job;
    private int pollCount;

    public SourceViewModel(Services.Opener opener, Threads threads) {
        this.opener = opener;
        this.threads = threads;
        job = new BackgroundJob<>(threads);
        assistance = new CodeAssistance(files, threads);
        state.subscribe(now -> now.ready().ifPresent(assistance::setCompiledModel));
    }

    CodeAssistance assistance() {
        return assistance;
    }

    /// What names the open model on the command line; empty when none is open.
    public ReadOnlyStringProperty specProperty() {
        return spec.getReadOnlyProperty();
    }

    public ReadOnlyObjectProperty<List<OpenFile>> filesProperty() {
        return files.allProperty();
    }

    /// The file that the editor shows.
    public ObjectProperty<Optional<OpenFile>> fileProperty() {
        return files.shownProperty();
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

    /// The file or folder to save to; empty for what is read only.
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

    /// Opens a model by its name, file, folder or jar. What was not saved before is given up.
    public void open(String modelSpec) {
        assistance.reset();
        pendingCallback = Optional.empty();
        spec.set(modelSpec);
        dependencies = DependencyFiles.NOTHING;
        compile(result -> {
            saveLocation.set(result.saveLocation());
            files.open(result.files());
            applyLoadResult(result);
        });
    }

    /// Opens a model with text that was not saved when the window ended.
    ///
    /// @param callback done when the editor has it
    public void recover(Unsaved backup, Runnable callback) {
        spec.set(backup.spec());
        dependencies = DependencyFiles.NOTHING;
        compile(result -> {
            // The file may be gone: then its text is what is left of it.
            saveLocation.set(Optional.of(Path.of(backup.spec())));
            files.open(result.files());
            applyLoadResult(result);
            backup.texts().forEach(files::recover);
            callback.run();
            pollForChanges();
        });
    }

    /// Compiles the files on disk and delivers the result unless it has been superseded.
    private void compile(Consumer<ModelLoadResult> callback) {
        var modelSpec = spec.get();
        state.set(new ModelState.Compiling());
        job.start(
                () -> ModelLoadResult.of(modelSpec, () -> opener.open(modelSpec)),
                result -> {
                    dependencies = result.dependencies();
                    callback.accept(result);
                    runPendingCallback();
                },
                this::fail);
    }

    private void runPendingCallback() {
        var next = pendingCallback;
        pendingCallback = Optional.empty();
        if (state.get() instanceof ModelState.Ready) {
            next.ifPresent(this::withCurrentModel);
        }
    }

    /// Polls for external changes, reloading and recompiling unedited files.
    public void pollForChanges() {
        if (!polling && !(state.get() instanceof ModelState.Compiling)) {
            checkDisk(changed -> {
                if (changed && !files.dirtyProperty().get()) {
                    reload(_ -> {});
                }
            });
        }
    }

    /// @param callback told whether anything was changed; not called when something else was begun
    private void checkDisk(Consumer<Boolean> callback) {
        var location = saveLocation.get();
        var before = dependencies;
        if (location.isEmpty() && before.equals(DependencyFiles.NOTHING)) {
            callback.accept(false);
            return;
        }
        polling = true;
        var isCurrent = job.stillCurrent();
        int number = ++pollCount;
        threads.submit(
                () ->
                        new DiskState(
                                location.isPresent()
                                        ? FileSnapshot.readAll(location.get())
                                        : List.of(),
                                before.refreshed()),
                disk -> {
                    polling = false;
                    if (isCurrent.getAsBoolean() && number == pollCount) {
                        boolean filesChanged =
                                location.isPresent() && files.syncWithDisk(disk.files());
                        callback.accept(filesChanged || !disk.dependencies().equals(before));
                    }
                },
                thrown -> {
                    polling = false;
                    threads.failed().accept(thrown);
                });
    }

    private record DiskState(List<FileSnapshot> files, DependencyFiles dependencies) {}

    /// Reads and compiles again; what the editor shows stays in sight.
    private void reload(Consumer<Loaded> callback) {
        compile(result -> {
            if (result.saveLocation().isPresent()) {
                files.syncWithDisk(result.files());
            } else if (!result.files().isEmpty()) {
                var shown = files.shownProperty().get().map(OpenFile::name);
                files.open(result.files());
                shown.ifPresent(this::show);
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

    /// As above, and hands over the model when it compiles.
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

    /// Saves what was changed, and goes on when all of it is on disk. Nothing is written when another
    /// program has changed one of the files since.
    public void write(Runnable callback) {
        if (files.showConflict()) {
            return;
        }
        var edits = unsavedFiles().stream().map(OpenFile::pendingEdit).toList();
        var before = state.get();
        job.discard();
        var isCurrent = job.stillCurrent();
        state.set(new ModelState.Compiling());
        threads.submit(
                () -> Edit.write(edits),
                conflicts -> {
                    if (conflicts.isEmpty()) {
                        edits.forEach(edit -> edit.file().markSaved(edit.after()));
                    } else {
                        conflicts.forEach((file, onDisk) -> file.syncWithDisk(onDisk));
                    }
                    files.updateStatus();
                    if (isCurrent.getAsBoolean()) {
                        state.set(before);
                        continueOrRetry(conflicts.isEmpty(), callback);
                    }
                },
                thrown -> {
                    pendingCallback = Optional.empty();
                    state.set(before);
                    threads.failed().accept(thrown);
                });
    }

    /// Retries the write if the external change turned out to be identical.
    private void continueOrRetry(boolean written, Runnable callback) {
        if (written) {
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

    /// Keeps the text of the editor, which saving will write over what is on disk now.
    public void keepMine(OpenFile file) {
        file.keepMine();
        files.updateStatus();
    }

    /// Takes the text that is on disk; undoing that in the editor brings the other one back.
    public void takeTheirs(OpenFile file) {
        file.takeTheirs();
        if (!files.dirtyProperty().get()) {
            reload(_ -> {});
        }
    }

    /// Gives up the text of a file that is no longer there.
    public void closeFile(OpenFile file) {
        files.closeFile(file);
        pollForChanges();
    }

    /// Gives up all that was edited and not saved.
    public void discard() {
        files.allProperty().get().forEach(OpenFile::discard);
        files.updateStatus();
    }

    /// Marks the place of a mistake that a run found.
    public void markError(Loaded model, Mistake error) {
        var found = Problem.of(error, model.sources().files());
        var span = model.sources().locate(error.site());
        problems.set(List.of(span.map(found::at).orElse(found)));
    }

    public List<OpenFile> unsavedFiles() {
        return files.allProperty().get().stream().filter(OpenFile::dirty).toList();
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
