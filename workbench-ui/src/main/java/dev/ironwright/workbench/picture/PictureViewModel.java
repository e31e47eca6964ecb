package dev.ironwright.workbench.picture;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.workbench.picture.StateDrawings.Drawn;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Threads;

import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

import java.util.List;
import java.util.Optional;

/// Draws a trace's states in the background, but only while their view is visible.
final class PictureViewModel {

    private final StateDrawings kind;
    private final BackgroundJob<Void> job;
    private final ReadOnlyBooleanWrapper known = new ReadOnlyBooleanWrapper();
    private final ReadOnlyObjectWrapper<Optional<Drawn>> drawn =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private Optional<Instance> instance = Optional.empty();
    private List<GlobalState> states = List.of();
    private List<Drawn> diagrams = List.of();
    private int selected;
    private boolean watched;
    private boolean current = true;

    PictureViewModel(StateDrawings kind, Threads threads) {
        this.kind = kind;
        job = new BackgroundJob<>(threads);
    }

    /// True when there is something to draw.
    ReadOnlyBooleanProperty knownProperty() {
        return known.getReadOnlyProperty();
    }

    /// The selected state, when it is drawn.
    ReadOnlyObjectProperty<Optional<Drawn>> drawnProperty() {
        return drawn.getReadOnlyProperty();
    }

    /// Shows another execution, or nothing.
    void show(Optional<Instance> of, List<GlobalState> all, int place) {
        instance = of;
        states = all;
        selected = place;
        current = false;
        job.drop();
        known.set(of.filter(it -> kind.isThere(it, all)).isPresent());
        if (!known.get()) {
            diagrams = List.of();
            drawn.set(Optional.empty());
        }
        draw();
    }

    void select(int place) {
        selected = place;
        if (current) {
            update();
        }
    }

    /// Records whether the view is visible.
    void watch(boolean now) {
        watched = now;
        draw();
    }

    private void draw() {
        if (!watched || current || !known.get()) {
            return;
        }
        current = true;
        var model = instance.orElseThrow();
        var all = states;
        job.start(
                () -> kind.all(model, all),
                result -> {
                    diagrams = result;
                    update();
                });
    }

    private void update() {
        drawn.set(
                selected < diagrams.size()
                        ? Optional.of(diagrams.get(selected))
                        : Optional.empty());
    }
}
