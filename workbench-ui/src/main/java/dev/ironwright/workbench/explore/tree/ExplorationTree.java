package dev.ironwright.workbench.explore.tree;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace;
import dev.ironwright.workbench.explore.steps.Offer;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// The tree of interactively visited states, and the current position in it. Stepping back and
/// taking a different step creates a branch. Only the user removes nodes, and removal can be
/// undone.
public final class ExplorationTree {

    private final List<ExplorationNode> roots = new ArrayList<>();
    private ExplorationNode current;

    public ExplorationTree(GlobalState initialState) {
        current = ExplorationNode.root(initialState);
        roots.add(current);
    }

    /// Returns the visited initial states, in the order of their first visit.
    public List<ExplorationNode> roots() {
        return Collections.unmodifiableList(roots);
    }

    public ExplorationNode current() {
        return current;
    }

    /// Returns the path to the current node, extended by the most recently visited descendants.
    public List<ExplorationNode> path() {
        var path = new ArrayList<>(current.pathFromRoot());
        for (var next = current.recentChild(); next.isPresent(); next = next.get().recentChild()) {
            path.add(next.get());
        }
        return path;
    }

    /// Returns the number of nodes.
    public int count() {
        return nodes().size();
    }

    /// Returns all nodes in breadth-first order.
    public List<ExplorationNode> nodes() {
        var nodes = new ArrayList<>(roots);
        for (int i = 0; i < nodes.size(); i++) {
            nodes.addAll(nodes.get(i).children());
        }
        return nodes;
    }

    public void moveTo(ExplorationNode node) {
        node.markAsRecentPath();
        current = node;
    }

    public void step(Offer step) {
        moveTo(current.child(step.transition(), step.outOfBounds()));
        current.setInterventions(current.inheritedInterventions());
    }

    /// Returns true if every state of the trace has been visited.
    boolean contains(Trace trace) {
        return nodes().stream()
                .anyMatch(node ->
                        node.depth() == trace.transitions().size() && node.trace().equals(trace));
    }

    public void back() {
        current.parent().ifPresent(this::moveTo);
    }

    public void forward() {
        current.recentChild().ifPresent(this::moveTo);
    }

    /// A removed subtree and its former position, retained for undo.
    public record Removal(
            ExplorationTree tree,
            ExplorationNode parent,
            ExplorationNode branch,
            int index,
            boolean wasRecent)
            implements ExplorationHistory.Edit {
        @Override
        public void undo() {
            parent.restoreChild(index, branch, wasRecent);
        }

        @Override
        public void redo() {
            tree.remove(branch);
        }
    }

    /// Removes a subtree. If it contains the current node, moves to the subtree's parent.
    ///
    /// @return empty for a root, which cannot be removed
    public Optional<Removal> remove(ExplorationNode branch) {
        return branch.parent()
                .map(parent -> {
                    if (current.pathFromRoot().contains(branch)) {
                        moveTo(parent);
                    }
                    boolean wasRecent = parent.recentChild().filter(it -> it == branch).isPresent();
                    return new Removal(this, parent, branch, parent.removeChild(branch), wasRecent);
                });
    }

    /// Moves to an initial state, adding it as a root if necessary.
    public void moveToRoot(GlobalState initialState) {
        moveTo(
                roots.stream()
                        .filter(root -> root.state().equals(initialState))
                        .findFirst()
                        .orElseGet(() -> {
                            var root = ExplorationNode.root(initialState);
                            roots.add(root);
                            return root;
                        }));
    }

    /// Adds a trace to the tree, moves to its start and returns its nodes.
    public List<ExplorationNode> addTrace(Trace trace) {
        return addTrace(trace, Integer.MAX_VALUE);
    }

    /// Like [#addTrace(Trace)], for a trace that leaves the checked bounds after some steps.
    public List<ExplorationNode> addTrace(Trace trace, int stepsWithinBounds) {
        moveToRoot(trace.initial());
        var nodes = new ArrayList<ExplorationNode>();
        var node = current;
        nodes.add(node);
        for (var step : trace.transitions()) {
            node = node.child(step, node.depth() >= stepsWithinBounds);
            nodes.add(node);
        }
        node.markAsRecentPath();
        return nodes;
    }
}
