package dev.ironwright.workbench.trace.model;

import dev.ironwright.diagrams.SequenceDiagram;
import dev.ironwright.explorer.GlobalState;

import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyIntegerProperty;
import javafx.beans.property.ReadOnlyIntegerWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.collections.FXCollections;
import javafx.collections.ObservableSet;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/// A base class that holds the JavaFX properties of a displayed trace.
public abstract class AbstractTraceSelection implements TraceSelection {

    public final ReadOnlyIntegerWrapper selectedStateIndex = new ReadOnlyIntegerWrapper();
    public final ReadOnlyObjectWrapper<List<StepRow>> stepRows =
            new ReadOnlyObjectWrapper<>(List.of());
    public final ReadOnlyObjectWrapper<SequenceDiagram> sequenceDiagram =
            new ReadOnlyObjectWrapper<>(SequenceDiagram.EMPTY);
    public final ReadOnlyObjectWrapper<List<RepeatedSteps>> collapsedRuns =
            new ReadOnlyObjectWrapper<>(List.of());
    public final ReadOnlyIntegerWrapper divergenceStepIndex = new ReadOnlyIntegerWrapper(-1);
    public final ReadOnlyObjectWrapper<List<StateCard>> stateCards =
            new ReadOnlyObjectWrapper<>(List.of());
    public final ReadOnlyObjectWrapper<List<PacketLine>> packetLines =
            new ReadOnlyObjectWrapper<>(List.of());
    final BooleanProperty showChangesOnly = new SimpleBooleanProperty();
    public final ReadOnlyBooleanWrapper endsInFailure = new ReadOnlyBooleanWrapper();

    private final ObservableSet<String> hiddenHosts = FXCollections.observableSet(new TreeSet<>());

    private final ObservableSet<String> hiddenActions =
            FXCollections.observableSet(new TreeSet<>());

    @Override
    public ObservableSet<String> hiddenActions() {
        return hiddenActions;
    }

    @Override
    public ObservableSet<String> hiddenHosts() {
        return hiddenHosts;
    }

    @Override
    public ReadOnlyIntegerProperty selectedStateIndexProperty() {
        return selectedStateIndex.getReadOnlyProperty();
    }

    @Override
    public ReadOnlyObjectProperty<List<StepRow>> stepRowsProperty() {
        return stepRows.getReadOnlyProperty();
    }

    @Override
    public ReadOnlyObjectProperty<SequenceDiagram> sequenceDiagramProperty() {
        return sequenceDiagram.getReadOnlyProperty();
    }

    @Override
    public ReadOnlyObjectProperty<List<RepeatedSteps>> collapsedRunsProperty() {
        return collapsedRuns.getReadOnlyProperty();
    }

    @Override
    public ReadOnlyIntegerProperty divergenceStepIndexProperty() {
        return divergenceStepIndex.getReadOnlyProperty();
    }

    @Override
    public ReadOnlyObjectProperty<List<StateCard>> stateCardsProperty() {
        return stateCards.getReadOnlyProperty();
    }

    @Override
    public ReadOnlyObjectProperty<List<PacketLine>> packetLinesProperty() {
        return packetLines.getReadOnlyProperty();
    }

    @Override
    public BooleanProperty showChangesOnlyProperty() {
        return showChangesOnly;
    }

    @Override
    public ReadOnlyBooleanProperty endsInFailureProperty() {
        return endsInFailure.getReadOnlyProperty();
    }

    /// Returns the state before the selected step, or before its run if that is collapsed.
    public final Optional<GlobalState> previousState(List<GlobalState> states) {
        int stateIndex = selectedStateIndex.get();
        int firstStepIndex =
                collapsedRuns.get().stream()
                        .filter(it -> it.contains(stateIndex))
                        .mapToInt(RepeatedSteps::firstStepIndex)
                        .findFirst()
                        .orElse(stateIndex);
        return firstStepIndex == 0 ? Optional.empty() : Optional.of(states.get(firstStepIndex - 1));
    }
}
