package dev.ironwright.workbench.explore.hosts;

import dev.ironwright.workbench.explore.steps.Position;
import dev.ironwright.workbench.explore.steps.Situation;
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
    private final ObjectBinding<List<InFlight>> packets =
            Bindings.createObjectBinding(
                    () -> stepList.get().map(StepList::packets).orElse(List.of()), stepList);
    private final ObjectBinding<List<InFlight>> visiblePackets;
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
            boolean confined,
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
                                    confined,
                                    interventions);
                    var situation = new Situation(session.model(), position);
                    return new Loaded(StepList.of(node, situation, false), HostScene.of(situation));
                },
                loaded -> {
                    stepList.set(Optional.of(loaded.steps));
                    scene.set(Optional.of(loaded.scene));
                    job.add(
                            () -> StepList.of(node, loaded.steps.situation(), true),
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
    public Optional<Situation> situation() {
        return stepList.get()
                .filter(_ -> status.get() != LoadStatus.WAITING)
                .map(StepList::situation);
    }

    /// True to show packets with which nothing can be done here, too.
    public BooleanProperty showUndeliverableProperty() {
        return showUndeliverable;
    }

    public ObjectBinding<List<InFlight>> visiblePackets() {
        return visiblePackets;
    }

    /// How many packets there are with which nothing can be done here.
    public long countUndeliverable() {
        return packets.get().stream().filter(InFlight::isUndeliverable).count();
    }

    /// Words that every shown line has.
    public StringProperty filterProperty() {
        return filter;
    }

    /// True to show what cannot happen, too.
    public BooleanProperty showDisabledProperty() {
        return showDisabled;
    }

    /// The lines that the filter lets through, each host's below a head.
    public ObjectBinding<List<Choice>> lines() {
        return lines;
    }

    public ObjectBinding<List<InFlight>> packets() {
        return packets;
    }

    public ReadOnlyObjectProperty<LoadStatus> statusProperty() {
        return status.getReadOnlyProperty();
    }

    /// How many lines can be taken, of those that the filter lets through.
    public long countEnabled() {
        return lines.get().stream().filter(Choice.Step.class::isInstance).count();
    }

    /// Takes the step of a line, when it is one.
    public void take(Choice choice) {
        if (choice instanceof Choice.Step step) {
            onStep.accept(step);
        }
    }

    /// Takes any of the steps that the filter lets through; one that changes nothing only when all do.
    public void takeRandomStep() {
        var steps =
                lines.get().stream()
                        .filter(Choice.Step.class::isInstance)
                        .map(Choice.Step.class::cast)
                        .toList();
        var effective = steps.stream().filter(this::changesState).toList();
        var candidates = effective.isEmpty() ? steps : effective;
        if (!candidates.isEmpty()) {
            onStep.accept(candidates.get(random.nextInt(candidates.size())));
        }
    }

    private boolean changesState(Choice.Step step) {
        return stepList.get()
                .filter(it -> it.node().state().equals(step.transition().after()))
                .isEmpty();
    }

    /// True when what is shown can be done on this visit.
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
