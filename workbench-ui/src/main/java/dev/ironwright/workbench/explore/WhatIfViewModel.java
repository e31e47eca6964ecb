package dev.ironwright.workbench.explore;

import dev.ironwright.invariants.scenario.ScenarioLine;
import dev.ironwright.operations.code.VariantDifference;
import dev.ironwright.protocols.internal.ModelArgument;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.Variant;
import dev.ironwright.reports.intervention.ManualExecution;
import dev.ironwright.workbench.explore.steps.ExploredModel;
import dev.ironwright.workbench.explore.tree.ExplorationHistory.Location;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.explore.tree.ExplorationSession;
import dev.ironwright.workbench.explore.tree.ExplorationTree;
import dev.ironwright.workbench.explore.tree.ExplorationTreeReplayer;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.services.BackendServices;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Threads;

import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Replays the current execution under a variant of its model, as an exploration of its own that
/// opens at the first difference.
public final class WhatIfViewModel {

    /// A model to replay the execution in.
    ///
    /// @param summary a sentence that states how it differs
    public record Alternative(String modelNameOrPath, String summary) {}

    private final ExploreViewModel explore;
    private final BackendServices services;
    private final BackgroundJob<Void> listJob;
    private final BackgroundJob<Void> replayJob;
    private final Map<ExplorationTree, Location> origins = new HashMap<>();
    private final ReadOnlyObjectWrapper<List<Alternative>> alternatives =
            new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyStringWrapper status = new ReadOnlyStringWrapper("");

    WhatIfViewModel(ExploreViewModel explore, BackendServices services, Threads threads) {
        this.explore = explore;
        this.services = services;
        listJob = new BackgroundJob<>(threads);
        replayJob = new BackgroundJob<>(threads);
        explore.sessionProperty().subscribe((_, _) -> listAlternatives());
        explore.positionChangeCountProperty()
                .subscribe((_, _) -> {
                    replayJob.discardRun();
                    status.set("");
                });
    }

    /// The variants that change the model's code. A variant's only alternative is its model.
    public ReadOnlyObjectProperty<List<Alternative>> alternativesProperty() {
        return alternatives.getReadOnlyProperty();
    }

    /// Returns false in exercises, whose answers a variant would reveal.
    boolean isOffered() {
        return !alternatives.get().isEmpty()
                && !explore.isSearchDisabled()
                && !explore.mayStartUnreachable()
                && !explore.traceViewModel().codeViewModel().concealsVariantProperty().get();
    }

    /// The progress or failure of a replay, or an empty string.
    ReadOnlyStringProperty statusProperty() {
        return status.getReadOnlyProperty();
    }

    /// Returns the name of the model, if the current exploration is such a replay.
    public Optional<String> variantName() {
        return origin().flatMap(_ -> explore.configuredModel()).map(ConfiguredModel::name);
    }

    private Optional<Location> origin() {
        return explore.explorationTree().map(origins::get);
    }

    /// Returns to the state from which the current replay was started.
    void leave() {
        origin().ifPresent(explore::restorePosition);
    }

    private void listAlternatives() {
        listJob.discardRun();
        alternatives.set(List.of());
        origin().map(it -> it.session().configuredModel())
                .or(explore::configuredModel)
                .ifPresent(model ->
                        // Opening the model reports an unreadable variant.
                        listJob.start(() -> alternativesTo(model), alternatives::set, _ -> {}));
    }

    private static List<Alternative> alternativesTo(ConfiguredModel model) {
        var location = ModelArgument.parse(model.modelNameOrPath()).location();
        if (model.loadedModel().variant().filter(it -> !it.isConfiguration()).isPresent()) {
            return List.of(new Alternative(location, "The model runs without this variant."));
        }
        return Loader.variants(location).stream()
                .filter(it -> !it.isConfiguration())
                .map(it -> new Alternative(location + ":" + it.name(), summaryOf(it)))
                .toList();
    }

    private static String summaryOf(Variant variant) {
        var text = variant.story().strip().replaceAll("\\s+", " ");
        var firstSentence = text.replaceFirst("(?<=[.!?]) .*", "");
        return firstSentence.isEmpty() ? variant.name() + "." : firstSentence;
    }

    /// Replays the execution that the user follows, and shows its first difference.
    public void replayUnder(Alternative alternative) {
        leave();
        explore.sessionProperty()
                .get()
                .ifPresent(session -> {
                    explore.playback().stop();
                    var origin = new Location(session, session.tree().currentNode());
                    var execution = explore.presentation().followedExecution(session);
                    status.set(
                            "Replaying the steps in %s…".formatted(alternative.modelNameOrPath()));
                    replayJob.start(
                            () -> replay(session, execution, alternative),
                            replayed -> {
                                origins.put(replayed.tree(), origin);
                                explore.openSession(replayed);
                                explore.scenario()
                                        .onStartedFromTrace(
                                                replayed.configuredModel(), replayed.tree());
                            },
                            failure ->
                                    status.set(
                                            "The steps cannot be replayed: "
                                                    + failure.getMessage()));
                });
    }

    private ExplorationSession replay(
            ExplorationSession original, ManualExecution execution, Alternative alternative) {
        var plan = original.configuredModel().searchPlan();
        var loaded = services.modelLoader().open(alternative.modelNameOrPath());
        var instance = VariantDifference.withSettingsOf(execution.instance(), loaded.model());
        var model = new ExploredModel(services.explorerFactory(), instance, plan);
        var initialStates = model.exploration(false).initialStates();
        var tree =
                new ExplorationTreeReplayer(execution.instance(), model)
                        .replay(treeOf(execution), initialStates);
        var path = tree.currentNode().pathFromRoot();
        boolean isLifted = path.getLast().isOutOfBounds();
        var compared =
                new ManualExecution(
                        original.exploredModel().instance(isLifted),
                        execution.trace(),
                        execution.interventionsByState(),
                        execution.refusalFinder());
        var difference = VariantDifference.find(compared, loaded, model.instance(isLifted));
        difference.ifPresent(it -> {
            var node = path.get(Math.min(it.stateIndex(), path.size() - 1));
            tree.moveTo(
                    it.extraStep()
                            .map(step ->
                                    node.getOrCreateChild(
                                            step,
                                            isLifted,
                                            node.interventions().afterStep(step.step())))
                            .orElse(node));
        });
        var finding =
                difference
                        .map(VariantDifference::description)
                        .orElse(
                                "This execution is the same, and no new step is possible in its"
                                        + " states.");
        tree.currentNode()
                .addAnnotation(new ScenarioLine.NoteLine(0, alternative.summary() + " " + finding));
        return new ExplorationSession(
                new ConfiguredModel(alternative.modelNameOrPath(), loaded, instance, plan, ""),
                model,
                initialStates,
                tree);
    }

    /// Returns an execution's states without their notes, which are about the original model.
    private static ExplorationTree treeOf(ManualExecution execution) {
        var tree = new ExplorationTree(execution.trace().initial());
        ExplorationNode node = tree.currentNode();
        node.setInterventions(execution.interventionsByState().getFirst());
        for (var step : execution.trace().transitions()) {
            node =
                    node.getOrCreateChild(
                            step, false, execution.interventionsByState().get(node.depth() + 1));
        }
        tree.moveTo(node);
        return tree;
    }
}
