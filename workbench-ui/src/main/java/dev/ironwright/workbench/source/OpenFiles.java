package dev.ironwright.workbench.source;

import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleObjectProperty;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/// The files open in the editor. Applies external changes unless they would overwrite unsaved
/// edits.
final class OpenFiles {

    private final ReadOnlyObjectWrapper<List<OpenFile>> all =
            new ReadOnlyObjectWrapper<>(List.of());
    private final ObjectProperty<Optional<OpenFile>> shown =
            new SimpleObjectProperty<>(Optional.empty());
    private final ReadOnlyBooleanWrapper dirty = new ReadOnlyBooleanWrapper();
    private final ReadOnlyObjectWrapper<Optional<OpenFile>> clashing =
            new ReadOnlyObjectWrapper<>(Optional.empty());

    ReadOnlyObjectProperty<List<OpenFile>> allProperty() {
        return all.getReadOnlyProperty();
    }

    /// The file that the editor shows.
    ObjectProperty<Optional<OpenFile>> shownProperty() {
        return shown;
    }

    /// True when text was changed and not saved.
    ReadOnlyBooleanProperty dirtyProperty() {
        return dirty.getReadOnlyProperty();
    }

    /// The first for which the user has to decide between two texts.
    ReadOnlyObjectProperty<Optional<OpenFile>> clashingProperty() {
        return clashing.getReadOnlyProperty();
    }

    /// Opens these in place of what was open.
    void open(List<FileSnapshot> found) {
        hold(found.stream().flatMap(each -> opened(each).stream()).toList());
        shown.set(all.get().stream().findFirst());
    }

    /// Shows the file for which the user has to decide; false when there is none.
    boolean showClash() {
        clashing.get().ifPresent(file -> shown.set(Optional.of(file)));
        return clashing.get().isPresent();
    }

    void show(String name) {
        all.get().stream()
                .filter(each -> each.name().equals(name) || each.shortName().equals(name))
                .findFirst()
                .ifPresent(each -> shown.set(Optional.of(each)));
    }

    void letGo(OpenFile gone) {
        hold(all.get().stream().filter(each -> each != gone).toList());
        shown.set(all.get().stream().findFirst());
    }

    private static Optional<OpenFile> opened(FileSnapshot found) {
        return found.text().map(text -> new OpenFile(found.name(), text));
    }

    private void hold(List<OpenFile> open) {
        var before = all.get();
        all.set(List.copyOf(open));
        for (var each : open) {
            if (!before.contains(each)) {
                each.textProperty().subscribe(this::judge);
                each.savedProperty().subscribe(this::judge);
                each.clashProperty().subscribe(this::judge);
            }
        }
        judge();
    }

    /// Compares what is open with what is on disk; true when a text on disk is another one.
    boolean meet(List<FileSnapshot> now) {
        var there = new LinkedHashMap<String, FileSnapshot>();
        now.forEach(each -> there.put(each.name(), each));
        var trouble = now.size() == 1 ? now.getFirst().problem() : "";
        boolean some = now.stream().anyMatch(each -> each.text().isPresent());
        boolean changed = false;
        var open = new ArrayList<OpenFile>();
        for (var each : all.get()) {
            var found =
                    Optional.ofNullable(there.remove(each.name()))
                            .orElse(new FileSnapshot(each.name(), Optional.empty(), trouble));
            // Of several files, one that was deleted and not edited goes from the editor as well.
            boolean left = found.gone() && some && !each.dirty();
            changed |= left || each.meet(found);
            if (!left) {
                open.add(each);
            }
        }
        there.values().forEach(each -> opened(each).ifPresent(open::add));
        open.sort(Comparator.comparing(each -> Path.of(each.name())));
        if (!open.equals(all.get())) {
            changed = true;
            hold(open);
            if (shown.get().filter(open::contains).isEmpty()) {
                shown.set(open.stream().findFirst());
            }
        }
        judge();
        return changed;
    }

    /// Brings back text that was not saved when the window ended. Where the disk has changed since,
    /// looking there makes it a question.
    void recover(Unsaved.Text lost) {
        var there = all.get().stream().filter(each -> each.name().equals(lost.file())).findFirst();
        var file =
                there.orElseGet(() -> {
                    var made = new OpenFile(lost.file(), lost.disk());
                    var more = new ArrayList<>(all.get());
                    more.add(made);
                    hold(more);
                    return made;
                });
        file.recover(lost.disk(), lost.text());
        shown.set(Optional.of(file));
        judge();
    }

    void judge() {
        var open = all.get();
        clashing.set(open.stream().filter(it -> it.clashProperty().get().isPresent()).findFirst());
        dirty.set(open.stream().anyMatch(OpenFile::dirty));
    }
}
