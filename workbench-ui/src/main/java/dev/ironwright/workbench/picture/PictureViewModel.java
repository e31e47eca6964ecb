package dev.ironwright.workbench.picture;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.workbench.picture.StateDrawingKind.StateDrawing;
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

    private final StateDrawingKind drawingKind;
    private final BackgroundJob<Void> drawingJob;
    private final ReadOnlyBooleanWrapper hasPicture = new ReadOnlyBooleanWrapper();
    private final ReadOnlyObjectWrapper<Optional<StateDrawing>> selectedDrawing =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private Optional<Instance> instance = Optional.empty();
    private List<GlobalState> states = List.of();
    private List<StateDrawing> drawings = List.of();
    private int selectedStateIndex;
    private boolean isViewVisible;
    private boolean drawingsUpToDate = true;

    PictureViewModel(StateDrawingKind drawingKind, Threads threads) {
        this.drawingKind = drawingKind;
        drawingJob = new BackgroundJob<>(threads);
    }

    /// True when there is something to draw.
    ReadOnlyBooleanProperty hasPictureProperty() {
        return hasPicture.getReadOnlyProperty();
    }

    /// The drawing of the selected state, once it is ready.
    ReadOnlyObjectProperty<Optional<StateDrawing>> selectedDrawingProperty() {
        return selectedDrawing.getReadOnlyProperty();
    }

    /// Shows another execution, or nothing.
    void showStates(Optional<Instance> newInstance, List<GlobalState> traceStates, int stateIndex) {
        instance = newInstance;
        states = traceStates;
        selectedStateIndex = stateIndex;
        drawingsUpToDate = false;
        drawingJob.discardRun();
        hasPicture.set(
                newInstance.filter(it -> drawingKind.isAvailable(it, traceStates)).isPresent());
        if (!hasPicture.get()) {
            drawings = List.of();
            selectedDrawing.set(Optional.empty());
        }
        drawIfVisible();
    }

    void selectState(int stateIndex) {
        selectedStateIndex = stateIndex;
        if (drawingsUpToDate) {
            updateSelectedDrawing();
        }
    }

    /// Records whether the view is visible.
    void setVisible(boolean isVisible) {
        isViewVisible = isVisible;
        drawIfVisible();
    }

    private void drawIfVisible() {
        if (!isViewVisible || drawingsUpToDate || !hasPicture.get()) {
            return;
        }
        drawingsUpToDate = true;
        var modelInstance = instance.orElseThrow();
        var traceStates = states;
        drawingJob.start(
                () -> drawingKind.drawAllStates(modelInstance, traceStates),
                newDrawings -> {
                    drawings = newDrawings;
                    updateSelectedDrawing();
                });
    }

    private void updateSelectedDrawing() {
        selectedDrawing.set(
                selectedStateIndex < drawings.size()
                        ? Optional.of(drawings.get(selectedStateIndex))
                        : Optional.empty());
    }
}
