package dev.ironwright.workbench.explore;

import dev.ironwright.explorer.Step;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.explore.tree.ExplorationTree;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// A row of the *Branches* list with the rows that are nested in it. Rows are indented only at
/// branches and within commands. Faults and role changes follow their command, so they stay
/// visible while it is collapsed.
record VisitedOutline(VisitedRow row, List<VisitedOutline> children) {

    /// Returns the outline of each root.
    ///
    /// @param hiddenActions the names of the actions whose steps are omitted, unless they are
    ///     current, noted or violate a claim
    static List<VisitedOutline> of(ExplorationTree tree, Set<String> hiddenActions) {
        Predicate<ExplorationNode> isHidden =
                node ->
                        node != tree.currentNode()
                                && node.notes().isEmpty()
                                && !node.violatesClaim()
                                && node.droppedBranchMessages().isEmpty()
                                && actionNameOf(node).filter(hiddenActions::contains).isPresent();
        return tree.roots().stream().map(root -> ofBranch(root, isHidden)).toList();
    }

    private static Optional<String> actionNameOf(ExplorationNode node) {
        return node.incomingTransition()
                .flatMap(transition ->
                        switch (transition.step()) {
                            case Step.Taken it ->
                                    Optional.of(it.action().getClass().getSimpleName());
                            case Step.Shared it ->
                                    Optional.of(it.action().getClass().getSimpleName());
                            case Step.Environmental _ -> Optional.<String>empty();
                        });
    }

    private static VisitedOutline ofBranch(
            ExplorationNode firstNode, Predicate<ExplorationNode> isHidden) {
        var linearNodes = new ArrayList<>(List.of(firstNode));
        while (linearNodes.getLast().children().size() == 1) {
            linearNodes.add(linearNodes.getLast().children().getFirst());
        }
        // A command is recorded at its last step, so the rows are collected from the end.
        var outlines = new ArrayDeque<VisitedOutline>();
        linearNodes
                .getLast()
                .children()
                .forEach(branchRoot -> outlines.add(ofBranch(branchRoot, isHidden)));
        for (int endIndex = linearNodes.size(); endIndex > 1; ) {
            var commandRun = linearNodes.get(endIndex - 1).completedRun();
            int startIndex =
                    Math.max(
                            1,
                            endIndex
                                    - Math.max(
                                            1,
                                            commandRun
                                                    .map(ExplorationNode.CommandRun::stepCount)
                                                    .orElse(1)));
            var stepNodes = List.copyOf(linearNodes.subList(startIndex, endIndex));
            eventsOf(stepNodes).reversed().forEach(outlines::addFirst);
            var stateOutlines =
                    stepNodes.stream()
                            .filter(isHidden.negate())
                            .map(node -> leaf(new VisitedRow.StateRow(node)))
                            .toList();
            if (stepNodes.size() > 1) {
                outlines.addFirst(
                        new VisitedOutline(
                                new VisitedRow.CommandRow(
                                        commandRun.orElseThrow().title(), stepNodes),
                                stateOutlines));
            } else {
                stateOutlines.forEach(outlines::addFirst);
            }
            endIndex = startIndex;
        }
        eventsOf(List.of(firstNode)).reversed().forEach(outlines::addFirst);
        return new VisitedOutline(new VisitedRow.StateRow(firstNode), List.copyOf(outlines));
    }

    private static List<VisitedOutline> eventsOf(List<ExplorationNode> nodes) {
        var outlines = new ArrayList<VisitedOutline>();
        for (var node : nodes) {
            node.roleChanges()
                    .forEach(description ->
                            outlines.add(leaf(new VisitedRow.RoleChangeRow(node, description))));
            node.faultEvents()
                    .forEach(event -> outlines.add(leaf(new VisitedRow.FaultRow(node, event))));
        }
        return outlines;
    }

    private static VisitedOutline leaf(VisitedRow row) {
        return new VisitedOutline(row, List.of());
    }
}
