package dev.ironwright.workbench.explore.tree;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Plan;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.reports.intervention.ManualExecution;
import dev.ironwright.workbench.explore.steps.ExploredModel;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.services.InteractiveExplorer.ClaimResults;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import java.util.List;

/// One interactive exploration: the model instance, its initial states and the visited states.
public record ExplorationSession(
        ConfiguredModel configuredModel,
        ExploredModel exploredModel,
        List<GlobalState> initialStates,
        ExplorationTree tree) {

    public ExplorationSession {
        initialStates = List.copyOf(initialStates);
    }

    /// Evaluates the claims in a visited state. Runs model code.
    public ClaimResults evaluateClaims(ExplorationNode node) {
        return exploredModel.exploration(node.isOutOfBounds()).evaluateClaims(node.lastStepTrace());
    }

    /// Returns a path with its interventions as they are now. Runs no model code.
    public ManualExecution executionOf(List<ExplorationNode> pathNodes) {
        return new ManualExecution(
                configuredModel.instance(),
                pathNodes.getLast().traceFromRoot(),
                pathNodes.stream().map(ExplorationNode::interventions).toList(),
                stateIndex ->
                        exploredModel.findRefusals(
                                pathNodes.get(stateIndex).state(),
                                pathNodes.get(stateIndex).isOutOfBounds()));
    }

    /// Returns the subject of a search from the current state, with the bounds that apply there.
    public ConfiguredModel searchFromCurrentState(Plan plan) {
        var currentNode = tree.currentNode();
        var loadedModel = configuredModel.loadedModel();
        var labelledModel =
                currentNode.isOutOfBounds()
                        ? new Loaded(
                                loadedModel.name() + " (outside its bounds)",
                                loadedModel.model(),
                                loadedModel.sources(),
                                loadedModel.variant(),
                                loadedModel.warnings())
                        : loadedModel;
        return new ConfiguredModel(
                        configuredModel.modelNameOrPath(),
                        labelledModel,
                        exploredModel.instance(currentNode.isOutOfBounds()),
                        plan,
                        "")
                .continuingFrom(
                        currentNode.traceFromRoot(),
                        currentNode.isOutOfBounds() ? ExploredModel.withStateLimit(plan) : plan);
    }

    /// Returns true if the traces of a search belong in this tree.
    public boolean includesTracesOf(ConfiguredModel searchedModel) {
        return configuredModel.equals(searchedModel)
                || configuredModel.loadedModel().model().equals(searchedModel.loadedModel().model())
                        && searchedModel.prefixTrace().filter(tree::contains).isPresent();
    }

    /// Returns true if a trace of the checker can be a branch of this tree. A first state that may
    /// be unreachable must not appear among the initial states, so it needs a tree of its own.
    public boolean accepts(DisplayedTrace checked) {
        return includesTracesOf(checked.configuredModel())
                && tree.roots().stream()
                        .anyMatch(it -> it.state().equals(checked.trace().initial()));
    }

    /// Returns true if the tree starts with a counterexample to induction.
    public boolean mayStartUnreachable() {
        return tree.latestCheckedTrace()
                .filter(it -> it.outcome() == DisplayedTrace.TraceOutcome.NOT_INDUCTIVE)
                .isPresent();
    }

    public boolean hasSameTree(ExplorationSession otherSession) {
        return tree == otherSession.tree;
    }
}
