package dev.ironwright.workbench.trace.model;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.invariants.report.diagram.Sequence;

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

    public final ReadOnlyIntegerWrapper selected = new ReadOnlyIntegerWrapper();
    public final ReadOnlyObjectWrapper<List<StepRow>> steps =
            new ReadOnlyObjectWrapper<>(List.of());
    public final ReadOnlyObjectWrapper<Sequence> sequence =
            new ReadOnlyObjectWrapper<>(Sequence.EMPTY);
    public final ReadOnlyObjectWrapper<List<RepeatedSteps>> folded =
            new ReadOnlyObjectWrapper<>(List.of());
    public final ReadOnlyIntegerWrapper divergence = new ReadOnlyIntegerWrapper(-1);
    public final ReadOnlyObjectWrapper<List<StateCard>> cards =
            new ReadOnlyObjectWrapper<>(List.of());
    public final ReadOnlyObjectWrapper<List<PacketLine>> network =
            new ReadOnlyObjectWrapper<>(List.of());
    final BooleanProperty onlyChanges = new SimpleBooleanProperty();
    public final ReadOnlyBooleanWrapper failing = new ReadOnlyBooleanWrapper();

    private final ObservableSet<String> hiddenHosts = FXCollections.observableSet(new TreeSet<>());

    @Override
    public ObservableSet<String> hiddenHosts() {
        return hiddenHosts;
    }

    @Override
    public ReadOnlyIntegerProperty selectedProperty() {
        return selected.getReadOnlyProperty();
    }

    @Override
    public ReadOnlyObjectProperty<List<StepRow>> stepsProperty() {
        return steps.getReadOnlyProperty();
    }

    @Override
    public ReadOnlyObjectProperty<Sequence> sequenceProperty() {
        return sequence.getReadOnlyProperty();
    }

    @Override
    public ReadOnlyObjectProperty<List<RepeatedSteps>> foldedProperty() {
        return folded.getReadOnlyProperty();
    }

    @Override
    public ReadOnlyIntegerProperty divergenceProperty() {
        return divergence.getReadOnlyProperty();
    }

    @Override
    public ReadOnlyObjectProperty<List<StateCard>> cardsProperty() {
        return cards.getReadOnlyProperty();
    }

    @Override
    public ReadOnlyObjectProperty<List<PacketLine>> networkProperty() {
        return network.getReadOnlyProperty();
    }

    @Override
    public BooleanProperty onlyChangesProperty() {
        return onlyChanges;
    }

    @Override
    public ReadOnlyBooleanProperty failingProperty() {
        return failing.getReadOnlyProperty();
    }

    /// Returns the state before the selected step, or before its run if that is collapsed.
    public final Optional<GlobalState> previousState(List<GlobalState> states) {
        int index = selected.get();
        int first =
                folded.get().stream()
                        .filter(it -> it.contains(index))
                        .mapToInt(RepeatedSteps::first)
                        .findFirst()
                        .orElse(index);
        return first == 0 ? Optional.empty() : Optional.of(states.get(first - 1));
    }
}
