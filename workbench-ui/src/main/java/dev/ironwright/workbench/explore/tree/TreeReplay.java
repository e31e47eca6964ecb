package dev.ironwright.workbench.explore.tree;

import com.google.common.collect.Sets;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace.Transition;
import dev.ironwright.invariants.report.Snapshot;
import dev.ironwright.invariants.report.StateDifference;
import dev.ironwright.invariants.report.TraceEvent;
import dev.ironwright.invariants.report.Tree;
import dev.ironwright.invariants.report.Trees;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.workbench.explore.steps.ExploredModel;
import dev.ironwright.workbench.explore.steps.Interventions;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Replays an exploration tree against an edited model, recording why any step is no longer
/// enabled. Values are compared structurally because each model version has its own classes.
public final class TreeReplay {

    private final Instance oldInstance;
    private final Instance newInstance;
    private final ExploredModel model;
    private final Map<ExplorationNode, ExplorationNode> newNodeByOld = new HashMap<>();

    public TreeReplay(Instance old, ExploredModel model) {
        this.oldInstance = old;
        this.model = model;
        newInstance = model.instance(false);
    }

    /// Returns the replayed tree, positioned at the old current node or its closest surviving
    /// ancestor.
    ///
    /// @param initialStates the initial states of the edited model; not empty
    public ExplorationTree replay(ExplorationTree oldTree, List<GlobalState> initialStates) {
        var tree =
                new ExplorationTree(
                        closestState(oldTree.roots().getFirst().state(), initialStates));
        for (var root : oldTree.roots()) {
            tree.moveToRoot(closestState(root.state(), initialStates));
            replaySubtree(root, tree.current());
        }
        var ancestors = oldTree.current().pathFromRoot().reversed().stream().map(newNodeByOld::get);
        tree.moveTo(ancestors.filter(Objects::nonNull).findFirst().orElse(tree.current()));
        return tree;
    }

    private void replaySubtree(ExplorationNode from, ExplorationNode to) {
        newNodeByOld.put(from, to);
        from.annotations().forEach(to::annotate);
        var interventions = from.interventions();
        var hosts = Set.copyOf(newInstance.hosts());
        var droppedPackets = interventions.dropped().stream().map(Trees::of).toList();
        to.setInterventions(
                new Interventions(
                        Sets.intersection(interventions.stopped(), hosts),
                        Sets.intersection(interventions.isolated(), hosts),
                        Sets.filter(
                                Set.copyOf(to.state().network()),
                                packet -> droppedPackets.contains(Trees.of(packet)))));
        for (var child : from.children()) {
            var step = child.transition().orElseThrow();
            var event = TraceEvent.of(step.step(), oldInstance);
            var match =
                    model.successors(to.state(), to.outOfBounds()).stream()
                            .filter(each ->
                                    isSameStep(
                                            event,
                                            TraceEvent.of(each.transition().step(), newInstance)))
                            .min(Comparator.comparingInt(it -> distance(step, it.transition())));
            match.ifPresentOrElse(
                    it -> replaySubtree(child, to.child(it.transition(), it.outOfBounds())),
                    () -> to.addDroppedBranch(describeDroppedBranch(event, to, child)));
        }
    }

    /// Returns true if two steps have the same host, action, arguments and received packet.
    /// Sent packets are ignored, because an edit of the model may have changed them.
    private static boolean isSameStep(TraceEvent old, TraceEvent replayed) {
        return old
                                instanceof
                                TraceEvent.Taken(
                                        var host,
                                        var action,
                                        var values,
                                        var received,
                                        var _)
                        && replayed
                                instanceof
                                TraceEvent.Taken(
                                        var newHost,
                                        var newAction,
                                        var newValues,
                                        var newReceived,
                                        var _)
                ? host.equals(newHost)
                        && action.equals(newAction)
                        && values.equals(newValues)
                        && received.equals(newReceived)
                : old.equals(replayed);
    }

    private int distance(Transition before, Transition replayed) {
        return distance(before.after(), replayed.after());
    }

    private int distance(GlobalState before, GlobalState replayed) {
        return StateDifference.between(
                        Snapshot.of(before, oldInstance.setup().network()),
                        Snapshot.of(replayed, newInstance.setup().network()))
                .size();
    }

    private GlobalState closestState(GlobalState state, List<GlobalState> candidates) {
        return candidates.stream()
                .min(Comparator.comparingInt(each -> distance(state, each)))
                .orElseThrow();
    }

    private String describeDroppedBranch(
            TraceEvent event, ExplorationNode parent, ExplorationNode child) {
        long omittedStateCount = subtreeSize(child) - 1;
        return "%s is no longer possible: %s%s"
                .formatted(
                        event.words(),
                        whyDisabled(event, parent.state(), parent.outOfBounds()),
                        omittedStateCount == 0
                                ? ""
                                : " (later states omitted: %,d)".formatted(omittedStateCount));
    }

    private String whyDisabled(TraceEvent event, GlobalState state, boolean outOfBounds) {
        if (!(event
                instanceof TraceEvent.Taken(var host, var action, var _, var received, var _))) {
            return "the step is disabled in the edited model";
        }
        if (newInstance.model().actions().stream().noneMatch(type -> type.name().equals(action))) {
            return "the action no longer exists";
        }
        var packets = state.network().stream().map(Trees::of).toList();
        if (received.filter(packet -> !packets.contains(packet)).isPresent()) {
            return "its packet is not in the network";
        }
        var reasons =
                model.exploration(outOfBounds).disabled(state).stream()
                        .filter(each -> each.host().map(Object::toString).equals(host))
                        .filter(each -> each.action().getClass().getSimpleName().equals(action))
                        .filter(each -> concernsPacket(each, received))
                        .map(Disabled::reason)
                        .distinct()
                        .collect(Collectors.joining("; "));
        return reasons.isEmpty() ? "the action's parameters have changed" : reasons;
    }

    private static boolean concernsPacket(Disabled disabled, Optional<Tree> received) {
        return received.isEmpty()
                || disabled.packet().isEmpty()
                || disabled.packet().map(Trees::of).equals(received);
    }

    private static long subtreeSize(ExplorationNode from) {
        return 1 + from.children().stream().mapToLong(TreeReplay::subtreeSize).sum();
    }
}
