package dev.ironwright.workbench.explore.tree;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace.Transition;
import dev.ironwright.invariants.intervention.InterventionDirectives;
import dev.ironwright.invariants.intervention.UserInterventions;
import dev.ironwright.invariants.report.StateDifference;
import dev.ironwright.invariants.report.StateSnapshot;
import dev.ironwright.invariants.report.TraceEvent;
import dev.ironwright.invariants.report.ValueTree;
import dev.ironwright.invariants.report.ValueTrees;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.workbench.explore.steps.ExploredModel;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/// Replays an exploration tree against an edited model, recording why any step is no longer
/// enabled. Values are compared structurally because each model version has its own classes.
public final class ExplorationTreeReplayer {

    private final Instance oldInstance;
    private final Instance newInstance;
    private final ExploredModel editedModel;
    private final Map<ExplorationNode, ExplorationNode> newNodeByOld = new HashMap<>();

    public ExplorationTreeReplayer(Instance oldInstance, ExploredModel editedModel) {
        this.oldInstance = oldInstance;
        this.editedModel = editedModel;
        newInstance = editedModel.instance(false);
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
            var matchingStep =
                    editedModel.enabledSteps(newNode.state(), newNode.isOutOfBounds()).stream()
                            .filter(candidateStep ->
                                    isSameStep(
                                            event,
                                            TraceEvent.of(
                                                    candidateStep.transition().step(),
                                                    newInstance)))
                            .min(
                                    Comparator.comparingInt(
                                            it -> differenceCount(step, it.transition())));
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

    /// Returns true if two steps have the same host, action, arguments and received packet.
    /// Sent packets are ignored, because an edit of the model may have changed them.
    private static boolean isSameStep(TraceEvent oldEvent, TraceEvent replayedEvent) {
        return oldEvent
                                instanceof
                                TraceEvent.ActionStep(
                                        var host,
                                        var actionName,
                                        var arguments,
                                        var receivedPacket,
                                        var _)
                        && replayedEvent
                                instanceof
                                TraceEvent.ActionStep(
                                        var newHost,
                                        var newActionName,
                                        var newArguments,
                                        var newReceivedPacket,
                                        var _)
                ? host.equals(newHost)
                        && actionName.equals(newActionName)
                        && arguments.equals(newArguments)
                        && receivedPacket.equals(newReceivedPacket)
                : oldEvent.equals(replayedEvent);
    }

    private int differenceCount(Transition oldTransition, Transition replayedTransition) {
        return differenceCount(oldTransition.after(), replayedTransition.after());
    }

    private int differenceCount(GlobalState oldState, GlobalState replayedState) {
        return StateDifference.between(
                        StateSnapshot.of(oldState, oldInstance.setup().network()),
                        StateSnapshot.of(replayedState, newInstance.setup().network()))
                .size();
    }

    private GlobalState closestState(GlobalState state, List<GlobalState> candidateStates) {
        return candidateStates.stream()
                .min(
                        Comparator.comparingInt(
                                candidateState -> differenceCount(state, candidateState)))
                .orElseThrow();
    }

    private String describeDroppedBranch(
            TraceEvent event, ExplorationNode parent, ExplorationNode child) {
        long omittedStateCount = subtreeSize(child) - 1;
        return "%s is no longer possible: %s%s"
                .formatted(
                        event.describe(),
                        disabledReason(event, parent.state(), parent.isOutOfBounds()),
                        omittedStateCount == 0
                                ? ""
                                : " (later states omitted: %,d)".formatted(omittedStateCount));
    }

    private String disabledReason(TraceEvent event, GlobalState state, boolean outOfBounds) {
        if (!(event
                instanceof
                TraceEvent.ActionStep(
                        var host,
                        var actionName,
                        var _,
                        var receivedPacket,
                        var _))) {
            return "the step is disabled in the edited model";
        }
        if (newInstance.model().actions().stream()
                .noneMatch(actionType -> actionType.name().equals(actionName))) {
            return "the action no longer exists";
        }
        var packets = state.network().stream().map(ValueTrees::of).toList();
        if (receivedPacket.filter(packet -> !packets.contains(packet)).isPresent()) {
            return "its packet is not in the network";
        }
        var joinedReasons =
                editedModel.exploration(outOfBounds).disabledActions(state).stream()
                        .filter(disabledAction ->
                                disabledAction.host().map(Object::toString).equals(host))
                        .filter(disabledAction ->
                                disabledAction
                                        .action()
                                        .getClass()
                                        .getSimpleName()
                                        .equals(actionName))
                        .filter(disabledAction -> concernsPacket(disabledAction, receivedPacket))
                        .map(Disabled::reason)
                        .distinct()
                        .collect(Collectors.joining("; "));
        return joinedReasons.isEmpty() ? "the action's parameters have changed" : joinedReasons;
    }

    private static boolean concernsPacket(
            Disabled disabledAction, Optional<ValueTree> receivedPacket) {
        return receivedPacket.isEmpty()
                || disabledAction.packet().isEmpty()
                || disabledAction.packet().map(ValueTrees::of).equals(receivedPacket);
    }

    private static long subtreeSize(ExplorationNode subtreeRoot) {
        return 1
                + subtreeRoot.children().stream()
                        .mapToLong(ExplorationTreeReplayer::subtreeSize)
                        .sum();
    }
}
