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

    public ExplorationTree(GlobalState initial) {
        current = ExplorationNode.root(initial);
        roots.add(current);
    }

    /// The initial states from which something was visited, the first visited first.
    public List<ExplorationNode> roots() {
        return Collections.unmodifiableList(roots);
    }

    public ExplorationNode current() {
        return current;
    }

    /// Returns the path to the current node, extended by the most recently visited descendants.
    public List<ExplorationNode> path() {
        var path = new ArrayList<>(current.way());
        for (var next = current.recent(); next.isPresent(); next = next.get().recent()) {
            path.add(next.get());
        }
        return path;
    }

    /// Returns the number of nodes.
    public int count() {
        return all().size();
    }

    /// Every visit, each after the one that led to it.
    public List<ExplorationNode> all() {
        var all = new ArrayList<>(roots);
        for (int i = 0; i < all.size(); i++) {
            all.addAll(all.get(i).children());
        }
        return all;
    }

    public void go(ExplorationNode node) {
        node.take();
        current = node;
    }

    public void step(Offer step) {
        go(current.child(step.transition(), step.beyond()));
        current.intervene(current.inherited());
    }

    /// Returns true if every state of the trace has been visited.
    boolean contains(Trace trace) {
        return all().stream()
                .anyMatch(node ->
                        node.depth() == trace.transitions().size() && node.trace().equals(trace));
    }

    public void back() {
        current.parent().ifPresent(this::go);
    }

    public void forward() {
        current.recent().ifPresent(this::go);
    }

    /// A removed subtree and its former position, retained for undo.
    public record Removed(
            ExplorationTree from,
            ExplorationNode parent,
            ExplorationNode branch,
            int place,
            boolean wasRecent)
            implements Explorations.Edit {
        @Override
        public void undo() {
            parent.restore(place, branch, wasRecent);
        }

        @Override
        public void redo() {
            from.remove(branch);
        }
    }

    /// Removes a visit and all that was visited from it. Who stands there goes back to before it.
    ///
    /// @return empty for an initial state, which stays
    public Optional<Removed> remove(ExplorationNode branch) {
        return branch.parent()
                .map(parent -> {
                    if (current.way().contains(branch)) {
                        go(parent);
                    }
                    boolean recent = parent.recent().filter(it -> it == branch).isPresent();
                    return new Removed(this, parent, branch, parent.remove(branch), recent);
                });
    }

    /// Moves to an initial state, adding it as a root if necessary.
    public void begin(GlobalState initial) {
        go(
                roots.stream()
                        .filter(root -> root.state().equals(initial))
                        .findFirst()
                        .orElseGet(() -> {
                            var root = ExplorationNode.root(initial);
                            roots.add(root);
                            return root;
                        }));
    }

    /// Adds a trace to the tree, moves to its start and returns its nodes.
    public List<ExplorationNode> follow(Trace trace) {
        return follow(trace, Integer.MAX_VALUE);
    }

    /// Like [#follow(Trace)], for a trace that leaves the checked bounds after some steps.
    public List<ExplorationNode> follow(Trace trace, int stepsWithinBounds) {
        begin(trace.initial());
        var way = new ArrayList<ExplorationNode>();
        var at = current;
        way.add(at);
        for (var step : trace.transitions()) {
            at = at.child(step, at.depth() >= stepsWithinBounds);
            way.add(at);
        }
        at.take();
        return way;
    }
}
