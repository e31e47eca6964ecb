package dev.ironwright.workbench.explore;

import dev.ironwright.workbench.explore.tree.ExplorationNode;

import java.util.stream.Stream;

/// Moves between the faults and role changes on the current path of an exploration.
public record StoryEvents(ExploreViewModel exploreViewModel) {

    public void goToPreviousEvent() {
        exploreViewModel
                .explorationTree()
                .ifPresent(tree ->
                        goToFirstEvent(
                                tree.currentNode().pathFromRoot().reversed().stream().skip(1)));
    }

    public void goToNextEvent() {
        exploreViewModel
                .explorationTree()
                .ifPresent(tree ->
                        goToFirstEvent(
                                tree.activePath().stream().skip(tree.currentNode().depth() + 1L)));
    }

    private void goToFirstEvent(Stream<ExplorationNode> candidateNodes) {
        candidateNodes
                .filter(node -> !node.roleChanges().isEmpty() || !node.faultEvents().isEmpty())
                .findFirst()
                .ifPresent(exploreViewModel::moveTo);
    }
}
