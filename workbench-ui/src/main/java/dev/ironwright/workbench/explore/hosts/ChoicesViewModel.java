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
    public enum Knowing {
        NOTHING,
        /// The list still shows the previous state's actions.
        WAITING,
        /// Only the enabled actions have been loaded.
        ENABLED,
        ALL,
        /// The model failed.
        FAILED
    }

    private final Consumer<Choice.Step> take;
    private final StringProperty filter = new SimpleStringProperty("");
    private final BooleanProperty disabledToo = new SimpleBooleanProperty(true);
    private final ReadOnlyObjectWrapper<Optional<StepList>> shown =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyObjectWrapper<Knowing> knowing =
            new ReadOnlyObjectWrapper<>(Knowing.NOTHING);
    private final ObjectBinding<List<Choice>> lines =
            Bindings.createObjectBinding(this::arranged, shown, filter, disabledToo);
    private final ObjectBinding<List<InFlight>> packets =
            Bindings.createObjectBinding(
                    () -> shown.get().map(StepList::packets).orElse(List.of()), shown);
    private final ObjectBinding<List<InFlight>> usefulPackets;
    private final BooleanProperty idlePackets = new SimpleBooleanProperty();
    private final SplittableRandom random = new SplittableRandom();
    private final ReadOnlyObjectWrapper<Optional<HostScene>> scene =
            new ReadOnlyObjectWrapper<>(Optional.empty());

    public ChoicesViewModel(Consumer<Choice.Step> take) {
        this.take = take;
        usefulPackets =
                Bindings.createObjectBinding(
                        () ->
                                packets.get().stream()
                                        .filter(it -> idlePackets.get() || !it.idle())
                                        .toList(),
                        packets,
                        idlePackets);
    }

    /// Loads the enabled steps, then the disabled ones, which can be far more numerous.
    public void load(
            BackgroundJob<?> job,
            ExplorationSession now,
            boolean confined,
            Consumer<Throwable> fail) {
        record Loaded(StepList steps, HostScene scene) {}
        var visit = now.visits().current();
        var interventions = visit.interventions();
        // The old list stays visible, but cannot be used, to avoid flicker.
        knowing.set(Knowing.WAITING);
        job.add(
                () -> {
                    var position =
                            Position.at(
                                    visit.trace(),
                                    now.subject().instance(),
                                    visit.beyond(),
                                    confined,
                                    interventions);
                    var situation = new Situation(now.model(), position);
                    return new Loaded(
                            StepList.of(visit, situation, false), HostScene.of(situation));
                },
                loaded -> {
                    shown.set(Optional.of(loaded.steps));
                    scene.set(Optional.of(loaded.scene));
                    job.add(
                            () -> StepList.of(visit, loaded.steps.situation(), true),
                            this::complete,
                            fail);
                    knowing.set(Knowing.ENABLED);
                },
                fail);
    }

    private void complete(StepList steps) {
        shown.set(Optional.of(steps));
        knowing.set(Knowing.ALL);
    }

    /// The contents of the host view.
    ReadOnlyObjectProperty<Optional<HostScene>> sceneProperty() {
        return scene.getReadOnlyProperty();
    }

    /// Returns all lines, regardless of the filter.
    List<Choice> all() {
        return shown.get().map(StepList::choices).orElse(List.of());
    }

    /// Returns the steps of the current state, once they are loaded.
    public Optional<Situation> situation() {
        return shown.get().filter(_ -> knowing.get() != Knowing.WAITING).map(StepList::situation);
    }

    /// True to show packets with which nothing can be done here, too.
    public BooleanProperty idlePacketsProperty() {
        return idlePackets;
    }

    public ObjectBinding<List<InFlight>> usefulPackets() {
        return usefulPackets;
    }

    /// How many packets there are with which nothing can be done here.
    public long countIdle() {
        return packets.get().stream().filter(InFlight::idle).count();
    }

    /// Words that every shown line has.
    public StringProperty filterProperty() {
        return filter;
    }

    /// True to show what cannot happen, too.
    public BooleanProperty disabledTooProperty() {
        return disabledToo;
    }

    /// The lines that the filter lets through, each host's below a head.
    public ObjectBinding<List<Choice>> lines() {
        return lines;
    }

    public ObjectBinding<List<InFlight>> packets() {
        return packets;
    }

    public ReadOnlyObjectProperty<Knowing> knowingProperty() {
        return knowing.getReadOnlyProperty();
    }

    /// How many lines can be taken, of those that the filter lets through.
    public long enabled() {
        return lines.get().stream().filter(Choice.Step.class::isInstance).count();
    }

    /// Takes the step of a line, when it is one.
    public void take(Choice choice) {
        if (choice instanceof Choice.Step step) {
            take.accept(step);
        }
    }

    /// Takes any of the steps that the filter lets through; one that changes nothing only when all do.
    public void takeAny() {
        var steps =
                lines.get().stream()
                        .filter(Choice.Step.class::isInstance)
                        .map(Choice.Step.class::cast)
                        .toList();
        var moving = steps.stream().filter(this::changes).toList();
        var among = moving.isEmpty() ? steps : moving;
        if (!among.isEmpty()) {
            take.accept(among.get(random.nextInt(among.size())));
        }
    }

    private boolean changes(Choice.Step step) {
        return shown.get()
                .filter(it -> it.visit().state().equals(step.transition().after()))
                .isEmpty();
    }

    /// True when what is shown can be done on this visit.
    public boolean belongTo(ExplorationNode node) {
        return shown.get().filter(it -> it.visit() == node).isPresent()
                && knowing.get() != Knowing.WAITING;
    }

    public void fail() {
        shown.set(Optional.empty());
        scene.set(Optional.empty());
        knowing.set(Knowing.FAILED);
    }

    public void clear() {
        scene.set(Optional.empty());
        shown.set(Optional.empty());
        knowing.set(Knowing.NOTHING);
    }

    private List<Choice> arranged() {
        return shown.get()
                .map(it ->
                        Choices.arranged(
                                it.visit().state(), it.choices(), filter.get(), disabledToo.get()))
                .orElse(List.of());
    }
}
