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
    private final ReadOnlyObjectWrapper<Optional<Path>> home =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private DependencyFiles dependencies = DependencyFiles.NOTHING;
    private Optional<Consumer<Loaded>> waiting = Optional.empty();
    private final CodeAssistance assistance;
    private boolean looking;
    private final BackgroundJob<Void> job;
    private int looks;

    public SourceViewModel(Services.Opener opener, Threads threads) {
        this.opener = opener;
        this.threads = threads;
        job = new BackgroundJob<>(threads);
        assistance = new CodeAssistance(files, threads);
        state.subscribe(now -> now.ready().ifPresent(assistance::compiled));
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
    public ReadOnlyObjectProperty<Optional<Path>> homeProperty() {
        return home.getReadOnlyProperty();
    }

    /// A file that another program has changed as well, and that waits for the user's decision.
    public ReadOnlyObjectProperty<Optional<OpenFile>> clashingProperty() {
        return files.clashingProperty();
    }

    /// The seeded bug or configuration that is open, when it is one.
    public Optional<Variant> variant() {
        return state.get().ready().flatMap(Loaded::variant);
    }

    /// Opens a model by its name, file, folder or jar. What was not saved before is given up.
    public void open(String wanted) {
        assistance.forget();
        waiting = Optional.empty();
        spec.set(wanted);
        dependencies = DependencyFiles.NOTHING;
        compile(opening -> {
            home.set(opening.home());
            files.open(opening.files());
            settle(opening);
        });
    }

    /// Opens a model with text that was not saved when the window ended.
    ///
    /// @param then done when the editor has it
    public void recover(Unsaved lost, Runnable then) {
        spec.set(lost.spec());
        dependencies = DependencyFiles.NOTHING;
        compile(opening -> {
            // The file may be gone: then its text is what is left of it.
            home.set(Optional.of(Path.of(lost.spec())));
            files.open(opening.files());
            settle(opening);
            lost.texts().forEach(files::recover);
            then.run();
            look();
        });
    }

    /// Compiles the files on disk and delivers the result unless it has been superseded.
    private void compile(Consumer<ModelLoadResult> then) {
        var wanted = spec.get();
        state.set(new ModelState.Compiling());
        job.start(
                () -> ModelLoadResult.of(wanted, () -> opener.open(wanted)),
                opening -> {
                    dependencies = opening.dependencies();
                    then.accept(opening);
                    serveWaiting();
                },
                this::fail);
    }

    private void serveWaiting() {
        var next = waiting;
        waiting = Optional.empty();
        if (state.get() instanceof ModelState.Ready) {
            next.ifPresent(this::current);
        }
    }

    /// Polls for external changes, reloading and recompiling unedited files.
    public void look() {
        if (!looking && !(state.get() instanceof ModelState.Compiling)) {
            look(changed -> {
                if (changed && !files.dirtyProperty().get()) {
                    reload(_ -> {});
                }
            });
        }
    }

    /// @param then told whether anything was changed; not called when something else was begun
    private void look(Consumer<Boolean> then) {
        var place = home.get();
        var before = dependencies;
        if (place.isEmpty() && before.equals(DependencyFiles.NOTHING)) {
            then.accept(false);
            return;
        }
        looking = true;
        var current = job.stillCurrent();
        int number = ++looks;
        threads.ask(
                () ->
                        new Seen(
                                place.isPresent() ? FileSnapshot.in(place.get()) : List.of(),
                                before.now()),
                seen -> {
                    looking = false;
                    if (current.getAsBoolean() && number == looks) {
                        boolean met = place.isPresent() && files.meet(seen.files());
                        then.accept(met || !seen.dependencies().equals(before));
                    }
                },
                thrown -> {
                    looking = false;
                    threads.failed().accept(thrown);
                });
    }

    private record Seen(List<FileSnapshot> files, DependencyFiles dependencies) {}

    /// Reads and compiles again; what the editor shows stays in sight.
    private void reload(Consumer<Loaded> then) {
        compile(opening -> {
            if (opening.home().isPresent()) {
                files.meet(opening.files());
            } else if (!opening.files().isEmpty()) {
                var shown = files.shownProperty().get().map(OpenFile::name);
                files.open(opening.files());
                shown.ifPresent(this::show);
            }
            problems.set(opening.problems());
            state.set(opening.state());
            state.get().ready().ifPresent(then);
        });
    }

    /// Saves edits, reloads external changes, waits for compilation and passes the model to
    /// `then`. Does not call `then` if there is a conflict or a compilation error.
    public void current(Consumer<Loaded> then) {
        if (state.get() instanceof ModelState.Compiling) {
            waiting = Optional.of(then);
            return;
        }
        if (files.dirtyProperty().get()) {
            save(then);
            return;
        }
        look(changed -> {
            if (files.showClash()) {
                return;
            }
            if (changed) {
                reload(then);
            } else {
                state.get().ready().ifPresent(then);
            }
        });
    }

    /// Saves what was changed, then compiles it.
    public void save() {
        save(_ -> {});
    }

    /// As above, and hands over the model when it compiles.
    public void save(Consumer<Loaded> then) {
        if (home.get().isEmpty()) {
            state.get().ready().ifPresent(then);
            return;
        }
        write(() ->
                compile(opening -> {
                    files.meet(opening.files());
                    settle(opening);
                    state.get().ready().ifPresent(then);
                }));
    }

    /// Saves what was changed, and goes on when all of it is on disk. Nothing is written when another
    /// program has changed one of the files since.
    public void write(Runnable then) {
        if (files.showClash()) {
            return;
        }
        var edits = unsavedFiles().stream().map(OpenFile::edit).toList();
        var before = state.get();
        job.drop();
        var current = job.stillCurrent();
        state.set(new ModelState.Compiling());
        threads.ask(
                () -> Edit.write(edits),
                foreign -> {
                    if (foreign.isEmpty()) {
                        edits.forEach(edit -> edit.file().saved(edit.now()));
                    } else {
                        foreign.forEach((file, there) -> file.meet(there));
                    }
                    files.judge();
                    if (current.getAsBoolean()) {
                        state.set(before);
                        next(foreign.isEmpty(), then);
                    }
                },
                thrown -> {
                    waiting = Optional.empty();
                    state.set(before);
                    threads.failed().accept(thrown);
                });
    }

    /// Retries the write if the external change turned out to be identical.
    private void next(boolean written, Runnable then) {
        if (written) {
            then.run();
        } else if (files.showClash()) {
            waiting = Optional.empty();
        } else {
            write(then);
        }
    }

    private void fail(Throwable thrown) {
        waiting = Optional.empty();
        state.set(new ModelState.Broken(String.valueOf(thrown.getMessage())));
        threads.failed().accept(thrown);
    }

    /// Keeps the text of the editor, which saving will write over what is on disk now.
    public void keepMine(OpenFile mine) {
        mine.keepMine();
        files.judge();
    }

    /// Takes the text that is on disk; undoing that in the editor brings the other one back.
    public void takeTheirs(OpenFile mine) {
        mine.takeTheirs();
        if (!files.dirtyProperty().get()) {
            reload(_ -> {});
        }
    }

    /// Gives up the text of a file that is no longer there.
    public void letGo(OpenFile gone) {
        files.letGo(gone);
        look();
    }

    /// Gives up all that was edited and not saved.
    public void discard() {
        files.allProperty().get().forEach(OpenFile::discard);
        files.judge();
    }

    /// Marks the place of a mistake that a run found.
    public void blame(Loaded model, Mistake mistake) {
        var found = Problem.of(mistake, model.sources().files());
        var span = model.sources().locate(mistake.site());
        problems.set(List.of(span.map(found::at).orElse(found)));
    }

    public List<OpenFile> unsavedFiles() {
        return files.allProperty().get().stream().filter(OpenFile::dirty).toList();
    }

    private void settle(ModelLoadResult opening) {
        problems.set(opening.problems());
        state.set(opening.state());
        opening.problems().stream()
                .filter(each -> each.severity() == Problem.Severity.ERROR)
                .findFirst()
                .ifPresent(first -> show(first.file()));
    }

    /// Shows the file with this name, when it is open.
    public void show(String name) {
        files.show(name);
    }
}
