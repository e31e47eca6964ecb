package dev.ironwright.workbench.picture;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.workbench.picture.StateDrawings.StateDrawing;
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
    private final ReadOnlyBooleanWrapper hasPicture = new ReadOnlyBooleanWrapper();
    private final ReadOnlyObjectWrapper<Optional<StateDrawing>> selectedDrawing =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private Optional<Instance> instance = Optional.empty();
    private List<GlobalState> states = List.of();
    private List<StateDrawing> diagrams = List.of();
    private int selected;
    private boolean visible;
    private boolean upToDate = true;

    PictureViewModel(StateDrawings kind, Threads threads) {
        this.kind = kind;
        job = new BackgroundJob<>(threads);
    }

    /// True when there is something to draw.
    ReadOnlyBooleanProperty availableProperty() {
        return hasPicture.getReadOnlyProperty();
    }

    /// The drawing of the selected state, once it is ready.
    ReadOnlyObjectProperty<Optional<StateDrawing>> selectedDrawingProperty() {
        return selectedDrawing.getReadOnlyProperty();
    }

    /// Shows another execution, or nothing.
    void show(Optional<Instance> newInstance, List<GlobalState> traceStates, int stateIndex) {
        instance = newInstance;
        states = traceStates;
        selected = stateIndex;
        upToDate = false;
        job.discard();
        hasPicture.set(newInstance.filter(it -> kind.isAvailable(it, traceStates)).isPresent());
        if (!hasPicture.get()) {
            diagrams = List.of();
            selectedDrawing.set(Optional.empty());
        }
        draw();
    }

    void select(int stateIndex) {
        selected = stateIndex;
        if (upToDate) {
            update();
        }
    }

    /// Records whether the view is visible.
    void setVisible(boolean isVisible) {
        visible = isVisible;
        draw();
    }

    private void draw() {
        if (!visible || upToDate || !hasPicture.get()) {
            return;
        }
        upToDate = true;
        var model = instance.orElseThrow();
        var traceStates = states;
        job.start(
                () -> kind.drawAll(model, traceStates),
                result -> {
                    diagrams = result;
                    update();
                });
    }

    private void update() {
        selectedDrawing.set(
                selected < diagrams.size()
                        ? Optional.of(diagrams.get(selected))
                        : Optional.empty());
    }
}
