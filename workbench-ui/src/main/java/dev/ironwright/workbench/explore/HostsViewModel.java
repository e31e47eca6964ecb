package dev.ironwright.workbench.explore;

import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.reports.intervention.UserInterventions;
import dev.ironwright.workbench.explore.hosts.ActionListViewModel;
import dev.ironwright.workbench.explore.hosts.HostControls;
import dev.ironwright.workbench.explore.tree.ExplorationHistory;
import dev.ironwright.workbench.explore.tree.ExplorationNode;

import java.util.List;
import java.util.function.UnaryOperator;

/// Applies the commands of the host view to the current exploration.
public record HostsViewModel(ExploreViewModel exploreViewModel) implements HostControls {
    @Override
    public ActionListViewModel actionList() {
        return exploreViewModel.actionList();
    }

    @Override
    public ExplorationNode currentNode() {
        return exploreViewModel.explorationTree().orElseThrow().currentNode();
    }

    @Override
    public boolean allowsSteps() {
        return !exploreViewModel.presentation().locksSteps();
    }

    @Override
    public void takeStep(Trace.Transition step) {
        exploreViewModel.takeStep(step);
    }

    @Override
    public void editNetwork() {
        exploreViewModel.network().editorOpenProperty().set(true);
    }

    @Override
    public void fireTimeout(HostId host) {
        exploreViewModel.playback().fireTimeout(host);
    }

    @Override
    public void updateInterventions(UnaryOperator<UserInterventions> interventionUpdate) {
        exploreViewModel.playback().runInOrder(() -> applyInterventions(interventionUpdate));
    }

    private void applyInterventions(UnaryOperator<UserInterventions> interventionUpdate) {
        var session = exploreViewModel.sessionProperty().get();
        if (session.isPresent() && allowsSteps()) {
            var tree = session.get().tree();
            tree.changeInterventions(interventionUpdate.apply(currentNode().interventions()))
                    .ifPresent(edit ->
                            exploreViewModel
                                    .explorationHistory()
                                    .recordEdit(
                                            edit,
                                            new ExplorationHistory.Location(
                                                    session.get(), tree.currentNode())));
            exploreViewModel.onPositionChanged();
        }
    }

    @Override
    public void dropPacket(Packet<?> packet) {
        exploreViewModel
                .playback()
                .runWhenStepsLoaded(availableSteps ->
                        availableSteps
                                .findDropStep(packet)
                                .ifPresentOrElse(
                                        it -> takeStep(it.transition()),
                                        () ->
                                                updateInterventions(it ->
                                                        it.withDroppedPackets(List.of(packet)))));
    }
}
