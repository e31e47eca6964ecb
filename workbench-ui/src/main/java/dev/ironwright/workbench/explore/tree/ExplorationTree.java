package dev.ironwright.workbench.explore.tree;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace;
import dev.ironwright.reports.intervention.UserInterventions;
import dev.ironwright.workbench.explore.steps.EnabledStep;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The tree of interactively visited states, and the current position in it. Stepping back and
/// taking a different step creates a branch. Only the user removes nodes, and removal can be
/// undone.
public final class ExplorationTree {

    private final List<ExplorationNode> roots = new ArrayList<>();
    private ExplorationNode currentNode;

    /// The traces that the checker wrote, by their last nodes. The latest one comes last.
    private final Map<ExplorationNode, DisplayedTrace> checkedTraces = new LinkedHashMap<>();

    public ExplorationTree(GlobalState initialState) {
        currentNode = ExplorationNode.root(initialState);
        roots.add(currentNode);
    }

    /// Creates a tree whose only branch is a trace of the checker.
    public ExplorationTree(DisplayedTrace checked) {
        this(checked.trace().initial());
        checked.injectedFaults()
                .ifPresent(it ->
                        currentNode.setInterventions(
                                it.execution().interventionsByState().getFirst()));
        addCheckedTrace(checked);
    }

    /// Returns the visited initial states, in the order of their first visit.
    public List<ExplorationNode> roots() {
        return Collections.unmodifiableList(roots);
    }

    public ExplorationNode currentNode() {
        return currentNode;
    }

    /// Returns the path to the current node, extended by the most recently visited descendants.
    public List<ExplorationNode> activePath() {
        var path = new ArrayList<>(currentNode.pathFromRoot());
        for (var nextNode = currentNode.lastVisitedChild();
                nextNode.isPresent();
                nextNode = nextNode.get().lastVisitedChild()) {
            path.add(nextNode.get());
        }
        return path;
    }

    /// Returns the number of nodes.
    public int nodeCount() {
        return allNodes().size();
    }

    /// Returns all nodes in breadth-first order.
    public List<ExplorationNode> allNodes() {
        var nodes = new ArrayList<>(roots);
        for (int i = 0; i < nodes.size(); i++) {
            nodes.addAll(nodes.get(i).children());
        }
        return nodes;
    }

    public void moveTo(ExplorationNode node) {
        node.markPathAsLastVisited();
        currentNode = node;
    }

    public void takeStep(EnabledStep enabledStep) {
        takeStep(enabledStep, UnaryOperator.identity());
    }

    /// Takes a step, and changes the interventions in the state that it leads to.
    public void takeStep(
            EnabledStep enabledStep, UnaryOperator<UserInterventions> interventionUpdate) {
        var transition = enabledStep.transition();
        moveTo(
                currentNode.getOrCreateChild(
                        transition,
                        enabledStep.outOfBounds(),
                        interventionUpdate.apply(
                                currentNode.interventions().afterStep(transition.step()))));
    }

    /// Changes the interventions from the current state on. If steps have been taken from it, they
    /// keep their interventions, and the current state moves to a new branch.
    ///
    /// @return empty if an existing branch has these interventions, and is now the current one
    public Optional<ExplorationHistory.UndoableEdit> changeInterventions(
            UserInterventions newInterventions) {
        var siblingNodes = currentNode.parent().map(ExplorationNode::children).orElse(roots);
        var existingNode =
                siblingNodes.stream()
                        .filter(node ->
                                node.incomingTransition().equals(currentNode.incomingTransition()))
                        .filter(node -> node.state().equals(currentNode.state()))
                        .filter(node -> node.interventions().equals(newInterventions))
                        .findFirst();
        if (existingNode.isPresent()) {
            moveTo(existingNode.get());
            return Optional.empty();
        }
        ExplorationHistory.UndoableEdit edit =
                currentNode.children().isEmpty() && !checkedTraces.containsKey(currentNode)
                        ? new InterventionEdit(currentNode, newInterventions)
                        : new BranchCreation(
                                this, currentNode.copyWithInterventions(newInterventions));
        edit.redo();
        return Optional.of(edit);
    }

    /// A change to the interventions of a leaf. Steps that are later taken from it depend on the
    /// change, so an undo moves them to a branch that keeps it.
    private final class InterventionEdit implements ExplorationHistory.UndoableEdit {
        private final ExplorationNode node;
        private final UserInterventions before;
        private final UserInterventions after;
        private List<ExplorationNode> children = List.of();
        private Optional<BranchCreation> keptBranch = Optional.empty();

        InterventionEdit(ExplorationNode node, UserInterventions after) {
            this.node = node;
            this.after = after;
            before = node.interventions();
        }

        @Override
        public void undo() {
            children = List.copyOf(node.children());
            keptBranch =
                    children.isEmpty()
                            ? Optional.empty()
                            : Optional.of(
                                    new BranchCreation(
                                            ExplorationTree.this, node.copyWithDescendants()));
            keptBranch.ifPresent(BranchCreation::redo);
            children.forEach(node::removeChild);
            node.setInterventions(before);
        }

        @Override
        public void redo() {
            keptBranch.ifPresent(BranchCreation::undo);
            children.forEach(child -> node.restoreChild(node.children().size(), child, true));
            node.setInterventions(after);
        }
    }

    /// The addition of a node that differs from an existing one only in its interventions.
    private record BranchCreation(ExplorationTree tree, ExplorationNode branchRoot)
            implements ExplorationHistory.UndoableEdit {
        @Override
        public void undo() {
            branchRoot
                    .parent()
                    .ifPresentOrElse(
                            parent -> parent.removeChild(branchRoot),
                            () -> tree.roots.remove(branchRoot));
        }

        @Override
        public void redo() {
            branchRoot
                    .parent()
                    .ifPresentOrElse(
                            parent ->
                                    parent.restoreChild(parent.children().size(), branchRoot, true),
                            () -> tree.roots.add(branchRoot));
            tree.moveTo(branchRoot);
        }
    }

    /// Returns true if every state of the trace has been visited.
    boolean contains(Trace trace) {
        return allNodes().stream()
                .anyMatch(node ->
                        node.depth() == trace.transitions().size()
                                && node.traceFromRoot().equals(trace));
    }

    public void stepBack() {
        currentNode.parent().ifPresent(this::moveTo);
    }

    public void stepForward() {
        currentNode.lastVisitedChild().ifPresent(this::moveTo);
    }

    /// A removed subtree and its former position, retained for undo.
    public record BranchRemoval(
            ExplorationTree tree,
            ExplorationNode parent,
            ExplorationNode branchRoot,
            int childIndex,
            boolean wasLastVisited)
            implements ExplorationHistory.UndoableEdit {
        @Override
        public void undo() {
            parent.restoreChild(childIndex, branchRoot, wasLastVisited);
        }

        @Override
        public void redo() {
            tree.removeBranch(branchRoot);
        }
    }

    /// Removes a subtree. If it contains the current node, moves to the subtree's parent.
    ///
    /// @return empty for a root, which cannot be removed
    public Optional<BranchRemoval> removeBranch(ExplorationNode branchRoot) {
        return branchRoot
                .parent()
                .map(parent -> {
                    if (currentNode.pathFromRoot().contains(branchRoot)) {
                        moveTo(parent);
                    }
                    boolean wasLastVisited =
                            parent.lastVisitedChild().filter(it -> it == branchRoot).isPresent();
                    return new BranchRemoval(
                            this,
                            parent,
                            branchRoot,
                            parent.removeChild(branchRoot),
                            wasLastVisited);
                });
    }

    /// Moves to an initial state, adding it as a root if necessary.
    public void moveToRoot(GlobalState initialState) {
        moveTo(
                Stream.concat(Stream.of(currentNode.pathFromRoot().getFirst()), roots.stream())
                        .filter(root -> root.state().equals(initialState))
                        .findFirst()
                        .orElseGet(() -> getOrCreateRoot(initialState, UserInterventions.NONE)));
    }

    /// Returns the root with this state and these interventions. Creates it if necessary.
    public ExplorationNode getOrCreateRoot(
            GlobalState initialState, UserInterventions interventions) {
        return roots.stream()
                .filter(root ->
                        root.state().equals(initialState)
                                && root.interventions().equals(interventions))
                .findFirst()
                .orElseGet(() -> {
                    var root = ExplorationNode.root(initialState);
                    root.setInterventions(interventions);
                    roots.add(root);
                    return root;
                });
    }

    /// Adds a trace of the checker as a branch, makes that the active path and returns its nodes.
    /// The branch has only the trace's own faults, so it shares no state that has others.
    public List<ExplorationNode> addCheckedTrace(DisplayedTrace checked) {
        var trace = checked.trace();
        var faults =
                checked.injectedFaults()
                        .map(it -> it.execution().interventionsByState())
                        .orElseGet(
                                () -> Collections.nCopies(trace.length(), UserInterventions.NONE));
        int firstOutside = firstStateOutsideBounds(checked);
        var nodes = new ArrayList<>(List.of(getOrCreateRoot(trace.initial(), faults.getFirst())));
        for (var step : trace.transitions()) {
            int index = nodes.size();
            nodes.add(
                    nodes.getLast()
                            .getOrCreateChild(step, index >= firstOutside, faults.get(index)));
        }
        moveTo(nodes.getLast());
        currentNode.forgetLastVisitedChild();
        checkedTraces.remove(currentNode);
        checkedTraces.put(currentNode, checked);
        return nodes;
    }

    /// A trace leaves the bounds in the fair run of a suspected stall, or where it follows the
    /// user's steps out of them.
    private int firstStateOutsideBounds(DisplayedTrace checked) {
        var steps = checked.trace().transitions();
        for (var node : currentNode.pathFromRoot()) {
            int depth = node.depth();
            if (depth > steps.size()
                    || depth > 0
                            && !node.incomingTransition()
                                    .equals(Optional.of(steps.get(depth - 1)))) {
                break;
            }
            if (node.isOutOfBounds()) {
                return depth;
            }
        }
        return checked.withinBounds().length();
    }

    /// Returns the trace of the checker that ends in a node, if there is one.
    public Optional<DisplayedTrace> checkedTraceEndingIn(ExplorationNode node) {
        return Optional.ofNullable(checkedTraces.get(node));
    }

    /// Returns the trace of the checker that was opened last, even if the user has left it.
    public Optional<DisplayedTrace> latestCheckedTrace() {
        return checkedTraces.values().stream().reduce((_, later) -> later);
    }

    /// Returns true if the user has taken a step that no trace of the checker contains.
    boolean hasOwnSteps() {
        return allNodes().stream()
                .anyMatch(it ->
                        it.depth() > 0
                                && it.children().isEmpty()
                                && !checkedTraces.containsKey(it));
    }

    /// Adds a trace to the tree, moves to its start and returns its nodes.
    public List<ExplorationNode> addTrace(Trace trace) {
        moveToRoot(trace.initial());
        var nodes = new ArrayList<ExplorationNode>();
        var node = currentNode;
        nodes.add(node);
        for (var step : trace.transitions()) {
            node = node.getOrCreateChild(step, false);
            nodes.add(node);
        }
        node.markPathAsLastVisited();
        return nodes;
    }
}
