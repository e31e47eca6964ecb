package dev.ironwright.workbench.source;

import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.ModelInputs;
import dev.ironwright.protocols.loader.Variant;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.workbench.services.BackendServices;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Threads;

import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;

/// Opens, saves and compiles the model in the editor, and detects external changes to its
/// files.
public final class SourceViewModel {

    private final BackendServices.ModelLoader modelLoader;
    private final Threads threads;
    private final ReadOnlyStringWrapper modelNameOrPath = new ReadOnlyStringWrapper("");
    private final OpenFiles openFiles = new OpenFiles();
    private final ReadOnlyObjectWrapper<CompilationState> compilationState =
            new ReadOnlyObjectWrapper<>(new CompilationState.NoModel());
    private final ReadOnlyObjectWrapper<List<SourceDiagnostic>> diagnostics =
            new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyObjectWrapper<Optional<Path>> saveLocation =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private List<SourceDiagnostic> savedTextDiagnostics = List.of();
    private Optional<ModelInputs> loadedInputs = Optional.empty();
    private DiskState polledState = DiskState.NONE;
    private Runnable onInputsChanged = () -> {};
    private final Queue<Consumer<Loaded>> pendingOnModelReady = new ArrayDeque<>();
    private final CodeAssistance codeAssistance;

    /// Periodic polls wait for these, so that they never supersede the check for a user's command.
    private int pendingPollCount;

    private final BackgroundJob<Void> compileJob;
    private int pollCount;
    private boolean isWriting;
    private Optional<Runnable> queuedSave = Optional.empty();
    private CompilationState lastSettledState = new CompilationState.NoModel();
    private boolean optimizes = true;
    private boolean wasLoadedOptimized = true;
    private final ReadOnlyBooleanWrapper isOpening = new ReadOnlyBooleanWrapper();

    public SourceViewModel(BackendServices.ModelLoader modelLoader, Threads threads) {
        this.modelLoader = modelLoader;
        this.threads = threads;
        compileJob = new BackgroundJob<>(threads);
        codeAssistance = new CodeAssistance(openFiles, threads);
        compilationState.subscribe(state -> {
            if (!(state instanceof CompilationState.Compiling)) {
                lastSettledState = state;
                isOpening.set(false);
            }
        });
    }

    CodeAssistance codeAssistance() {
        return codeAssistance;
    }

    /// The open model's command-line name, or an empty string.
    public ReadOnlyStringProperty modelNameOrPathProperty() {
        return modelNameOrPath.getReadOnlyProperty();
    }

    public ReadOnlyObjectProperty<List<OpenFile>> openFilesProperty() {
        return openFiles.filesProperty();
    }

    /// True from the request to open a model until its files are shown.
    public ReadOnlyBooleanProperty openingProperty() {
        return isOpening.getReadOnlyProperty();
    }

    /// The file that the editor shows.
    public ObjectProperty<Optional<OpenFile>> displayedFileProperty() {
        return openFiles.displayedFileProperty();
    }

    public ReadOnlyObjectProperty<CompilationState> compilationStateProperty() {
        return compilationState.getReadOnlyProperty();
    }

    /// Errors and warnings of the last compilation or [#checkEdits], in the order of the text.
    public ReadOnlyObjectProperty<List<SourceDiagnostic>> diagnosticsProperty() {
        return diagnostics.getReadOnlyProperty();
    }

    /// True when text was changed and not saved.
    public ReadOnlyBooleanProperty hasUnsavedChangesProperty() {
        return openFiles.hasUnsavedChangesProperty();
    }

    /// The file or folder to save to; empty for a read-only model.
    public ReadOnlyObjectProperty<Optional<Path>> saveLocationProperty() {
        return saveLocation.getReadOnlyProperty();
    }

    /// A file that another program has changed as well, and that waits for the user's decision.
    public ReadOnlyObjectProperty<Optional<OpenFile>> conflictingFileProperty() {
        return openFiles.conflictingFileProperty();
    }

    /// The seeded bug or configuration that is open, when it is one.
    public Optional<Variant> variant() {
        return compilationState.get().compiledModel().flatMap(Loaded::variant);
    }

    /// Opens a model by its name, file, folder or jar, discarding unsaved edits.
    public void openModel(String modelToLoad) {
        isOpening.set(true);
        pendingOnModelReady.clear();
        modelNameOrPath.set(modelToLoad);
        setLoadedState(DiskState.NONE);
        compile(
                List.of(),
                loadResult -> {
                    saveLocation.set(loadResult.saveLocation());
                    openFiles.openSnapshots(loadResult.fileSnapshots(), saveLocation.get());
                    applyLoadResult(loadResult);
                });
    }

    /// Opens a model, and restores its backed-up edits.
    ///
    /// @param onRestored runs once the edits are in the editor
    public void restoreBackup(UnsavedEdits backup, Runnable onRestored) {
        modelNameOrPath.set(backup.modelNameOrPath());
        setLoadedState(DiskState.NONE);
        compile(
                List.of(),
                loadResult -> {
                    // Set the location even if the file was deleted, so that it can be saved again.
                    saveLocation.set(Optional.of(Path.of(backup.modelNameOrPath())));
                    openFiles.openSnapshots(loadResult.fileSnapshots(), saveLocation.get());
                    applyLoadResult(loadResult);
                    backup.unsavedFiles().forEach(openFiles::restoreBackup);
                    onRestored.run();
                    pollForChanges();
                });
    }

    /// Compiles the files on disk in the background, and passes the result to the callback.
    /// The result is discarded if a newer compilation has started meanwhile.
    private void compile(List<Path> openPaths, Consumer<ModelLoadResult> onCompiled) {
        var modelToLoad = modelNameOrPath.get();
        boolean isOptimized = optimizes;
        compilationState.set(new CompilationState.Compiling());
        compileJob.start(
                () -> ModelLoadResult.loadModel(modelToLoad, modelLoader, isOptimized, openPaths),
                loadResult -> {
                    wasLoadedOptimized = isOptimized;
                    setLoadedState(loadResult.diskState());
                    onCompiled.accept(loadResult);
                    openFiles.markUnusedFiles(polledState);
                    runPendingCallback();
                },
                this::reportLoadFailure);
    }

    /// Sets whether [#withCurrentModel] provides a model whose classes are rewritten for speed.
    public void setOptimizes(boolean enabled) {
        optimizes = enabled;
    }

    /// Sets the action to run when the open model is loaded again from changed files.
    public void setOnInputsChanged(Runnable action) {
        onInputsChanged = action;
    }

    private void setLoadedState(DiskState diskState) {
        polledState = diskState;
        if (haveInputsChanged()) {
            onInputsChanged.run();
        }
        loadedInputs = diskState.inputs();
    }

    private boolean haveInputsChanged() {
        var polledInputs = polledState.inputs();
        return loadedInputs.isPresent()
                && polledInputs.isPresent()
                && !polledInputs.get().hasSameContent(loadedInputs.get());
    }

    private void runPendingCallback() {
        var state = compilationState.get();
        if (state instanceof CompilationState.LoadFailed) {
            pendingOnModelReady.clear();
        } else if (state instanceof CompilationState.Ready && !pendingOnModelReady.isEmpty()) {
            withCurrentModel(_ -> runWaitingCallbacks());
        }
    }

    /// Stops if a callback edits the model, because the others need the next compilation.
    private void runWaitingCallbacks() {
        while (!pendingOnModelReady.isEmpty()
                && compilationState.get() instanceof CompilationState.Ready(var model)) {
            pendingOnModelReady.remove().accept(model);
        }
    }

    /// Polls for external changes, reloading and recompiling unedited files.
    public void pollForChanges() {
        if (pendingPollCount == 0
                && !(compilationState.get() instanceof CompilationState.Compiling)) {
            checkDiskForChanges(changedOnDisk -> {
                if (changedOnDisk && !openFiles.hasUnsavedChangesProperty().get()) {
                    reload(_ -> {});
                }
            });
        }
    }

    /// Checks in the background whether the open files or the model's inputs have changed on
    /// disk.
    ///
    /// @param onChecked receives true if any file changed; not called if a newer load or check
    /// has started meanwhile
    private void checkDiskForChanges(Consumer<Boolean> onChecked) {
        var savePath = saveLocation.get();
        var previousState = polledState;
        var previousInputs = polledState.inputs();
        if (savePath.isEmpty() && previousInputs.isEmpty()) {
            onChecked.accept(false);
            return;
        }
        var classPath = modelLoader.classPathOf(modelNameOrPath.get());
        var openPaths = openFiles.paths();
        pendingPollCount++;
        var isRunStillCurrent = compileJob.isRunStillCurrent();
        int pollNumber = ++pollCount;
        threads.submit(
                () ->
                        previousState.reread(
                                previousInputs.map(inputs -> inputs.refresh(classPath)),
                                savePath,
                                classPath,
                                openPaths),
                diskState -> {
                    pendingPollCount--;
                    if (isRunStillCurrent.getAsBoolean() && pollNumber == pollCount) {
                        boolean filesChanged =
                                savePath.isPresent()
                                        && openFiles.syncWithDisk(diskState.fileSnapshots());
                        polledState = diskState;
                        openFiles.markUnusedFiles(diskState);
                        onChecked.accept(filesChanged || haveInputsChanged());
                    }
                },
                failure -> {
                    pendingPollCount--;
                    threads.failureHandler().accept(failure);
                });
    }

    /// Reloads and recompiles the model, keeping the same file displayed.
    private void reload(Consumer<Loaded> onModelReady) {
        compile(
                openFiles.paths(),
                loadResult -> {
                    if (loadResult.saveLocation().isPresent()) {
                        openFiles.syncWithDisk(loadResult.fileSnapshots());
                    } else if (!loadResult.fileSnapshots().isEmpty()) {
                        var displayedName =
                                openFiles.displayedFileProperty().get().map(OpenFile::name);
                        openFiles.openSnapshots(loadResult.fileSnapshots(), saveLocation.get());
                        displayedName.ifPresent(this::showFile);
                    }
                    showSavedTextDiagnostics(loadResult.problems());
                    compilationState.set(loadResult.compilationState());
                    compilationState.get().compiledModel().ifPresent(onModelReady);
                });
    }

    /// Saves edits, reloads external changes, waits for compilation and passes the model to
    /// `onModelReady`. Does not call `onModelReady` if there is a conflict or a compilation error.
    public void withCurrentModel(Consumer<Loaded> onModelReady) {
        if (compilationState.get() instanceof CompilationState.Compiling) {
            pendingOnModelReady.add(onModelReady);
            return;
        }
        if (openFiles.hasUnsavedChangesProperty().get()) {
            saveAndCompile(onModelReady);
            return;
        }
        checkDiskForChanges(changedOnDisk -> {
            if (openFiles.showConflict()) {
                pendingOnModelReady.clear();
                return;
            }
            if (changedOnDisk || optimizes != wasLoadedOptimized) {
                reload(onModelReady);
            } else {
                compilationState.get().compiledModel().ifPresent(onModelReady);
                runWaitingCallbacks();
            }
        });
    }

    /// Saves what was changed, then compiles it.
    public void saveAndCompile() {
        saveAndCompile(_ -> {});
    }

    /// Saves edits, compiles the model and, if that succeeds, passes it to the callback.
    public void saveAndCompile(Consumer<Loaded> onModelReady) {
        if (saveLocation.get().isEmpty() || isOpening.get()) {
            compilationState.get().compiledModel().ifPresent(onModelReady);
            return;
        }
        writeEdits(() -> reload(onModelReady));
    }

    /// Saves edits, and then runs the callback. Writes nothing if another program has changed
    /// one of the files.
    public void writeEdits(Runnable onWritten) {
        if (isWriting) {
            // Concurrent writes could finish in the wrong order, and restore the older text.
            queuedSave = Optional.of(onWritten);
            return;
        }
        if (openFiles.showConflict()) {
            return;
        }
        var edits = unsavedFiles().stream().map(OpenFile::pendingEdit).toList();
        var previousState = lastSettledState;
        isWriting = true;
        compileJob.discardRun();
        var isRunStillCurrent = compileJob.isRunStillCurrent();
        compilationState.set(new CompilationState.Compiling());
        threads.submit(
                () -> FileEdit.writeAllOrNone(edits),
                conflicts -> {
                    var nextSave = finishWrite();
                    if (conflicts.isEmpty()) {
                        edits.forEach(edit -> edit.file().markSaved(edit.newContents()));
                    } else {
                        conflicts.forEach((file, diskSnapshot) -> file.syncWithDisk(diskSnapshot));
                    }
                    openFiles.updateStatus();
                    if (isRunStillCurrent.getAsBoolean()) {
                        compilationState.set(previousState);
                        continueOrRetrySave(
                                conflicts.isEmpty() && nextSave.isEmpty(),
                                nextSave.orElse(onWritten));
                    }
                },
                failure -> {
                    var _ = finishWrite();
                    pendingOnModelReady.clear();
                    compilationState.set(previousState);
                    threads.failureHandler().accept(failure);
                });
    }

    /// Returns the callback of a save that was requested during the write.
    private Optional<Runnable> finishWrite() {
        var nextSave = queuedSave;
        queuedSave = Optional.empty();
        isWriting = false;
        return nextSave;
    }

    /// Runs `onWritten` if the files were saved. Otherwise the save was prevented by a change
    /// on disk: if that change conflicts with the user's edits, shows the conflict, and if
    /// not, retries the save.
    private void continueOrRetrySave(boolean wasWritten, Runnable onWritten) {
        if (wasWritten) {
            onWritten.run();
        } else if (openFiles.showConflict()) {
            pendingOnModelReady.clear();
        } else {
            writeEdits(onWritten);
        }
    }

    private void reportLoadFailure(Throwable failure) {
        pendingOnModelReady.clear();
        compilationState.set(new CompilationState.LoadFailed(String.valueOf(failure.getMessage())));
        threads.failureHandler().accept(failure);
    }

    /// Resolves a conflict so that the next save overwrites the version on disk.
    public void keepEditorVersion(OpenFile file) {
        file.keepEditorVersion();
        openFiles.updateStatus();
    }

    /// Resolves a conflict by loading the version on disk. The editor can undo this.
    public void takeDiskVersion(OpenFile file) {
        file.takeDiskVersion();
        if (!openFiles.hasUnsavedChangesProperty().get()) {
            reload(_ -> {});
        }
    }

    /// Closes a file that no longer exists, discarding its text.
    public void closeFile(OpenFile file) {
        openFiles.closeFile(file);
        pollForChanges();
    }

    /// Discards all unsaved edits.
    public void discardEdits() {
        openFiles.filesProperty().get().forEach(OpenFile::discardEdits);
        openFiles.updateStatus();
    }

    /// Marks the source location of a model error that a search found.
    public void markError(Loaded loadedModel, Mistake error) {
        var problem = SourceDiagnostic.of(error, loadedModel.sources().files());
        var span = loadedModel.sources().locate(error.site());
        showSavedTextDiagnostics(List.of(span.map(problem::movedTo).orElse(problem)));
    }

    private void showSavedTextDiagnostics(List<SourceDiagnostic> newDiagnostics) {
        codeAssistance.cancelDiagnostics();
        savedTextDiagnostics = newDiagnostics;
        diagnostics.set(newDiagnostics);
    }

    /// Updates the diagnostics for the editor's text, without saving it or replacing the model.
    public void checkEdits() {
        if (openFiles.hasUnsavedChangesProperty().get()) {
            codeAssistance.requestDiagnostics(
                    modelLoader.classPathOf(modelNameOrPath.get()), diagnostics::set);
        } else if (!(compilationState.get() instanceof CompilationState.Compiling)) {
            showSavedTextDiagnostics(savedTextDiagnostics);
        }
    }

    /// Returns the open file with this path, or else with this name.
    public Optional<OpenFile> findOpenFile(String filePath) {
        return openFiles.find(filePath);
    }

    /// Returns the open files, except the unedited ones that are not part of the model.
    public List<OpenFile> modelFiles() {
        return openFiles.modelFiles();
    }

    /// Adds a file to the model's folder, shows it and saves all files.
    ///
    /// @throws IllegalArgumentException if the name is invalid or taken
    void createFile(String name) {
        var neighbour =
                saveLocation
                        .get()
                        .map(Path::toString)
                        .flatMap(openFiles::find)
                        .or(openFiles.displayedFileProperty()::get)
                        .orElseThrow();
        openFiles.addAndShow(NewSourceFile.create(name, neighbour, openFiles.paths()));
        saveAndCompile();
    }

    public List<OpenFile> unsavedFiles() {
        return openFiles.filesProperty().get().stream()
                .filter(OpenFile::hasUnsavedChanges)
                .toList();
    }

    private void applyLoadResult(ModelLoadResult loadResult) {
        showSavedTextDiagnostics(loadResult.problems());
        compilationState.set(loadResult.compilationState());
        loadResult.problems().stream()
                .filter(diagnostic -> diagnostic.severity() == SourceDiagnostic.Severity.ERROR)
                .findFirst()
                .ifPresent(firstError -> showFile(firstError.filePath()));
    }

    /// Shows the file with this name, when it is open.
    public void showFile(String fileName) {
        openFiles.showFile(fileName);
    }
}
