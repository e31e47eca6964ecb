package dev.ironwright.workbench.explore.hosts;

import dev.ironwright.workbench.explore.steps.AvailableSteps;
import dev.ironwright.workbench.explore.steps.Position;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.explore.tree.ExplorationSession;
import dev.ironwright.workbench.services.BackgroundJob;

import javafx.beans.binding.Bindings;
import javafx.beans.binding.ObjectBinding;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/// Loads and filters the actions and in-flight packets of the state being explored.
public final class ChoicesViewModel {

    /// The loading status of the action list.
    public enum LoadStatus {
        NOTHING,
        /// The list still shows the previous state's actions.
        WAITING,
        /// Only the enabled actions have been loaded.
        ENABLED,
        ALL,
        /// The model failed.
        FAILED
    }

    private final Consumer<Choice.Step> onStep;
    private final StringProperty filter = new SimpleStringProperty("");
    private final BooleanProperty showDisabled = new SimpleBooleanProperty(true);
    private final ReadOnlyObjectWrapper<Optional<StepList>> stepList =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyObjectWrapper<LoadStatus> status =
            new ReadOnlyObjectWrapper<>(LoadStatus.NOTHING);
    private final ObjectBinding<List<Choice>> lines =
            Bindings.createObjectBinding(this::filteredRows, stepList, filter, showDisabled);
    private final ObjectBinding<List<PacketRow>> packets =
            Bindings.createObjectBinding(
                    () -> stepList.get().map(StepList::packets).orElse(List.of()), stepList);
    private final ObjectBinding<List<PacketRow>> visiblePackets;
    private final BooleanProperty showUndeliverable = new SimpleBooleanProperty();
    private final SplittableRandom random = new SplittableRandom();
    private final ReadOnlyObjectWrapper<Optional<HostScene>> scene =
            new ReadOnlyObjectWrapper<>(Optional.empty());

    public ChoicesViewModel(Consumer<Choice.Step> onStep) {
        this.onStep = onStep;
        visiblePackets =
                Bindings.createObjectBinding(
                        () ->
                                packets.get().stream()
                                        .filter(it ->
                                                showUndeliverable.get() || !it.isUndeliverable())
                                        .toList(),
                        packets,
                        showUndeliverable);
    }

    /// Loads the enabled steps, then the disabled ones, which can be far more numerous.
    public void load(
            BackgroundJob<?> job,
            ExplorationSession session,
            boolean confinedToBounds,
            Consumer<Throwable> onFailure) {
        record Loaded(StepList steps, HostScene scene) {}
        var node = session.tree().current();
        var interventions = node.interventions();
        // The old list stays visible, but cannot be used, to avoid flicker.
        status.set(LoadStatus.WAITING);
        job.add(
                () -> {
                    var position =
                            Position.at(
                                    node.trace(),
                                    session.subject().instance(),
                                    node.outOfBounds(),
                                    confinedToBounds,
                                    interventions);
                    var availableSteps = new AvailableSteps(session.model(), position);
                    return new Loaded(
                            StepList.of(node, availableSteps, false), HostScene.of(availableSteps));
                },
                loaded -> {
                    stepList.set(Optional.of(loaded.steps));
                    scene.set(Optional.of(loaded.scene));
                    job.add(
                            () -> StepList.of(node, loaded.steps.availableSteps(), true),
                            this::showAllActions,
                            onFailure);
                    status.set(LoadStatus.ENABLED);
                },
                onFailure);
    }

    private void showAllActions(StepList steps) {
        stepList.set(Optional.of(steps));
        status.set(LoadStatus.ALL);
    }

    /// The contents of the host view.
    ReadOnlyObjectProperty<Optional<HostScene>> sceneProperty() {
        return scene.getReadOnlyProperty();
    }

    /// Returns all lines, regardless of the filter.
    List<Choice> unfilteredRows() {
        return stepList.get().map(StepList::choices).orElse(List.of());
    }

    /// Returns the steps of the current state, once they are loaded.
    public Optional<AvailableSteps> availableSteps() {
        return stepList.get()
                .filter(_ -> status.get() != LoadStatus.WAITING)
                .map(StepList::availableSteps);
    }

    /// True if undeliverable packets are listed too.
    public BooleanProperty showUndeliverableProperty() {
        return showUndeliverable;
    }

    public ObjectBinding<List<PacketRow>> visiblePackets() {
        return visiblePackets;
    }

    public long countUndeliverable() {
        return packets.get().stream().filter(PacketRow::isUndeliverable).count();
    }

    /// The words that a row must contain to be listed.
    public StringProperty filterProperty() {
        return filter;
    }

    /// True if disabled actions are listed too.
    public BooleanProperty showDisabledProperty() {
        return showDisabled;
    }

    /// The rows that match the filter, grouped by host.
    public ObjectBinding<List<Choice>> lines() {
        return lines;
    }

    public ObjectBinding<List<PacketRow>> packets() {
        return packets;
    }

    public ReadOnlyObjectProperty<LoadStatus> statusProperty() {
        return status.getReadOnlyProperty();
    }

    /// Returns the number of enabled steps that match the filter.
    public long countEnabled() {
        return lines.get().stream().filter(Choice.Step.class::isInstance).count();
    }

    /// Takes a row's step. Does nothing for headers and disabled actions.
    public void take(Choice choice) {
        if (choice instanceof Choice.Step step) {
            onStep.accept(step);
        }
    }

    /// Takes a random step that matches the filter, preferring steps that change the state.
    public void takeRandomStep() {
        var steps =
                lines.get().stream()
                        .filter(Choice.Step.class::isInstance)
                        .map(Choice.Step.class::cast)
                        .toList();
        var stateChangingSteps = steps.stream().filter(this::changesState).toList();
        var candidates = stateChangingSteps.isEmpty() ? steps : stateChangingSteps;
        if (!candidates.isEmpty()) {
            onStep.accept(candidates.get(random.nextInt(candidates.size())));
        }
    }

    private boolean changesState(Choice.Step step) {
        return stepList.get()
                .filter(it -> it.node().state().equals(step.transition().after()))
                .isEmpty();
    }

    /// Returns true if the listed actions are those of this node.
    public boolean isLoadedFor(ExplorationNode node) {
        return stepList.get().filter(it -> it.node() == node).isPresent()
                && status.get() != LoadStatus.WAITING;
    }

    public void showFailure() {
        stepList.set(Optional.empty());
        scene.set(Optional.empty());
        status.set(LoadStatus.FAILED);
    }

    public void clear() {
        scene.set(Optional.empty());
        stepList.set(Optional.empty());
        status.set(LoadStatus.NOTHING);
    }

    private List<Choice> filteredRows() {
        return stepList.get()
                .map(it ->
                        Choices.filterAndGroup(
                                it.node().state(), it.choices(), filter.get(), showDisabled.get()))
                .orElse(List.of());
    }
}
