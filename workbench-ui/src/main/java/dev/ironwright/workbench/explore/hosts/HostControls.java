package dev.ironwright.workbench.explore.hosts;

import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.reports.intervention.UserInterventions;
import dev.ironwright.workbench.explore.tree.ExplorationNode;

import java.util.function.UnaryOperator;

/// The part of an exploration that the host view reads and controls.
public interface HostControls {
    ActionListViewModel actionList();

    /// Returns the node of the current state. An exploration must be open.
    ExplorationNode currentNode();

    /// Returns true unless an open quiz question blocks steps and interventions.
    boolean allowsSteps();

    void takeStep(Trace.Transition step);

    void fireTimeout(HostId host);

    /// Shows the controls that change or heal the network.
    void editNetwork();

    /// Changes the interventions from the current state on. The change can be undone.
    void updateInterventions(UnaryOperator<UserInterventions> interventionUpdate);

    /// Drops a packet by the model's own step if it has one, and otherwise by withholding it.
    void dropPacket(Packet<?> packet);
}
