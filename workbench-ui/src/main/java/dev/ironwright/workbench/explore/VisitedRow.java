package dev.ironwright.workbench.explore;

import dev.ironwright.reports.intervention.FaultEvent;
import dev.ironwright.workbench.explore.tree.ExplorationNode;

import java.util.List;

/// A row of the *Branches* list. A click on it goes to its node.
sealed interface VisitedRow {
    ExplorationNode node();

    /// A state and the step that led to it.
    record StateRow(ExplorationNode node) implements VisitedRow {}

    /// The steps of one command, which it contains as children.
    ///
    /// @param stepNodes the states that the steps led to
    record CommandRow(String title, List<ExplorationNode> stepNodes) implements VisitedRow {
        @Override
        public ExplorationNode node() {
            return stepNodes.getLast();
        }
    }

    /// A fault that starts or ends in a state.
    record FaultRow(ExplorationNode node, FaultEvent event) implements VisitedRow {}

    /// A change of a host's role in the step that led to a state.
    record RoleChangeRow(ExplorationNode node, String description) implements VisitedRow {}
}
