package dev.ironwright.workbench.explore.scenario;

import dev.ironwright.reports.intervention.UserInterventions;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.explore.tree.ExplorationTree;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The path of an exploration that a lecture follows, and the state of it that was shown last.
/// The path survives any edit of the tree.
public final class Lecture {
    private final ExplorationTree tree;
    private final List<ExplorationNode> path;

    /// A fault that the user injects into a leaf changes that node, which then is a detour.
    private final List<UserInterventions> interventions;

    private int lastShownIndex;

    public Lecture(ExplorationTree tree, List<ExplorationNode> path) {
        this.tree = tree;
        this.path = new ArrayList<>(path);
        interventions = path.stream().map(ExplorationNode::interventions).toList();
        long sharedCount =
                tree.currentNode().pathFromRoot().stream().filter(this::contains).count();
        lastShownIndex = (int) Math.max(0, sharedCount - 1);
    }

    private boolean contains(ExplorationNode node) {
        return node.depth() < path.size()
                && path.get(node.depth()) == node
                && node.interventions().equals(interventions.get(node.depth()));
    }

    /// Returns true if the tree's current state is part of the lecture.
    public boolean isCurrent() {
        return contains(tree.currentNode());
    }

    public boolean isAtEnd() {
        return lastShownIndex == path.size() - 1;
    }

    /// Returns true if the path to a node continues or changes only the lecture's last state.
    public boolean isExtendedBy(ExplorationNode node) {
        return !contains(node) && node.pathFromRoot().contains(path.getLast());
    }

    /// Records the current state, if it is part of the lecture.
    ///
    /// @param leadsOn whether the lecture replaces a detour as the path ahead
    public void onPositionChanged(boolean leadsOn) {
        if (isCurrent()) {
            lastShownIndex = tree.currentNode().depth();
            if (leadsOn
                    && !isAtEnd()
                    && tree.currentNode().children().contains(path.get(lastShownIndex + 1))) {
                markAsVisited(path.get(lastShownIndex + 1));
            }
        }
    }

    public ExplorationNode lastShownNode() {
        return restorePath().get(lastShownIndex);
    }

    public Optional<ExplorationNode> nextNode() {
        return isAtEnd() ? Optional.empty() : Optional.of(restorePath().get(lastShownIndex + 1));
    }

    /// Returns the lecture's states, after recreating those that the user has removed or changed.
    public List<ExplorationNode> restorePath() {
        for (int i = 0; i < path.size(); i++) {
            var oldNode = path.get(i);
            var node =
                    i == 0
                            ? tree.getOrCreateRoot(oldNode.state(), interventions.getFirst())
                            : path.get(i - 1)
                                    .getOrCreateChild(
                                            oldNode.incomingTransition().orElseThrow(),
                                            oldNode.isOutOfBounds(),
                                            interventions.get(i));
            if (node != oldNode) {
                oldNode.annotations().forEach(node::addAnnotation);
                path.set(i, node);
            }
        }
        markAsVisited(path.getLast());
        return List.copyOf(path);
    }

    private void markAsVisited(ExplorationNode node) {
        var currentNode = tree.currentNode();
        tree.moveTo(node);
        tree.moveTo(currentNode);
    }
}
