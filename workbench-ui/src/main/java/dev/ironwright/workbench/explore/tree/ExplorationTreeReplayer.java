package dev.ironwright.workbench.explore.tree;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.StateSnapshot;
import dev.ironwright.reports.TraceEvent;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.intervention.InterventionDirectives;
import dev.ironwright.reports.intervention.UserInterventions;
import dev.ironwright.workbench.explore.steps.EnabledStep;
import dev.ironwright.workbench.explore.steps.ExploredModel;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/// Replays an exploration tree against an edited model, recording why any step is no longer
/// enabled. Values are compared structurally because each model version has its own classes.
public final class ExplorationTreeReplayer {

    private final Instance oldInstance;
    private final StepMatcher matcher;
    private final ExploredModel editedModel;
    private final Map<ExplorationNode, ExplorationNode> newNodeByOld = new HashMap<>();

    public ExplorationTreeReplayer(Instance oldInstance, ExploredModel editedModel) {
        this.oldInstance = oldInstance;
        this.editedModel = editedModel;
        matcher =
                new StepMatcher(
                        StepMatcher.actionNames(oldInstance),
                        StepMatcher.hostNames(oldInstance),
                        editedModel.instance(false));
    }

    /// Returns the replayed tree, positioned at the old current node or its closest surviving
    /// ancestor.
    ///
    /// @param initialStates the initial states of the edited model; not empty
    public ExplorationTree replay(ExplorationTree oldTree, List<GlobalState> initialStates) {
        var newTree =
                new ExplorationTree(
                        closestState(oldTree.roots().getFirst().state(), initialStates));
        newTree.currentNode()
                .setInterventions(
                        adaptInterventions(
                                oldTree.roots().getFirst(), newTree.currentNode().state()));
        for (var root : oldTree.roots()) {
            var initialState = closestState(root.state(), initialStates);
            replaySubtree(
                    root,
                    newTree.getOrCreateRoot(initialState, adaptInterventions(root, initialState)));
        }
        var replayedAncestors =
                oldTree.currentNode().pathFromRoot().reversed().stream().map(newNodeByOld::get);
        newTree.moveTo(
                replayedAncestors
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(newTree.currentNode()));
        return newTree;
    }

    private void replaySubtree(ExplorationNode oldNode, ExplorationNode newNode) {
        newNodeByOld.put(oldNode, newNode);
        oldNode.annotations().forEach(newNode::addAnnotation);
        oldNode.completedRun().ifPresent(newNode::setCompletedRun);
        for (var child : oldNode.children()) {
            var step = child.incomingTransition().orElseThrow();
            var event = TraceEvent.of(step.step(), oldInstance);
            var enabledSteps = editedModel.enabledSteps(newNode.state(), newNode.isOutOfBounds());
            var transitions = enabledSteps.stream().map(EnabledStep::transition).toList();
            var oldStep = new TraceTree.TraceStep(event, oldSnapshot(step.after()));
            var matchingStep =
                    matcher.match(oldStep, transitions)
                            .map(it -> enabledSteps.get(transitions.indexOf(it)));
            matchingStep.ifPresentOrElse(
                    it ->
                            replaySubtree(
                                    child,
                                    newNode.getOrCreateChild(
                                            it.transition(),
                                            it.outOfBounds(),
                                            adaptInterventions(child, it.transition().after()))),
                    () -> newNode.addDroppedBranch(describeDroppedBranch(event, newNode, child)));
        }
    }

    /// Returns the faults that the user had injected at `oldNode`, such as stopped hosts,
    /// applied to the hosts and packets of `newState`. That state is the node's counterpart
    /// after the model was edited.
    private static UserInterventions adaptInterventions(
            ExplorationNode oldNode, GlobalState newState) {
        return InterventionDirectives.parse(
                        InterventionDirectives.format(oldNode.interventions()), newState)
                .orElseThrow();
    }

    private StateSnapshot oldSnapshot(GlobalState oldState) {
        return StateSnapshot.of(oldState, oldInstance.setup().network());
    }

    private GlobalState closestState(GlobalState state, List<GlobalState> candidateStates) {
        return matcher.closestState(oldSnapshot(state), candidateStates).orElseThrow();
    }

    private String describeDroppedBranch(
            TraceEvent event, ExplorationNode parent, ExplorationNode child) {
        var disabled =
                editedModel.exploration(parent.isOutOfBounds()).disabledActions(parent.state());
        long omittedStateCount = subtreeSize(child) - 1;
        return "%s is no longer possible: %s%s"
                .formatted(
                        event.describe(),
                        matcher.disabledReason(event, parent.state(), disabled),
                        omittedStateCount == 0
                                ? ""
                                : String.format(
                                        Locale.ROOT,
                                        " (later states omitted: %,d)",
                                        omittedStateCount));
    }

    private static long subtreeSize(ExplorationNode subtreeRoot) {
        return 1
                + subtreeRoot.children().stream()
                        .mapToLong(ExplorationTreeReplayer::subtreeSize)
                        .sum();
    }
}
