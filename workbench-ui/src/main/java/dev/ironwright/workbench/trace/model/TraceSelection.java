package dev.ironwright.workbench.trace.model;

import dev.ironwright.diagrams.SequenceDiagram;

import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyIntegerProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.collections.ObservableSet;

import java.util.List;

/// An observable trace with a selected step, as displayed by the sequence diagram and state
/// panes.
public interface TraceSelection {

    /// The selected state: 0 is the initial one, i the one after the i-th step.
    ReadOnlyIntegerProperty selectedStateIndexProperty();

    ReadOnlyObjectProperty<List<StepRow>> stepRowsProperty();

    ReadOnlyObjectProperty<SequenceDiagram> sequenceDiagramProperty();

    /// The names of the hosts that the diagram omits. They stay hidden when the trace changes.
    ObservableSet<String> hiddenHosts();

    /// The names of the actions whose steps the diagram omits.
    ObservableSet<String> hiddenActions();

    /// The collapsed runs of repeated steps.
    ReadOnlyObjectProperty<List<RepeatedSteps>> collapsedRunsProperty();

    /// The first step that differs from the compared trace. It is -1 if unknown or if there is
    /// no comparison, and exceeds the number of steps if the traces are equal.
    ReadOnlyIntegerProperty divergenceStepIndexProperty();

    /// The state of every host, and the variables, at the selected step.
    ReadOnlyObjectProperty<List<StateCard>> stateCardsProperty();

    /// The network at the selected step.
    ReadOnlyObjectProperty<List<PacketLine>> packetLinesProperty();

    /// True if the state pane shows only the values that the step changed.
    BooleanProperty showChangesOnlyProperty();

    /// True if the last state is a failure.
    ReadOnlyBooleanProperty endsInFailureProperty();

    /// Selects the state with this index. Does nothing if the index is out of range.
    void selectState(int stateIndex);
}
