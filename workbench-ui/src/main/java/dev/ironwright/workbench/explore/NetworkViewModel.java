package dev.ironwright.workbench.explore;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.reports.intervention.NetworkFaults;

import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// Partitions the hosts of an exploration, cuts its links, and heals these faults.
public final class NetworkViewModel {
    private final ExploreViewModel exploreViewModel;
    private final BooleanProperty isEditorOpen = new SimpleBooleanProperty();

    NetworkViewModel(ExploreViewModel exploreViewModel) {
        this.exploreViewModel = exploreViewModel;
    }

    /// True while the controls for groups and links are shown. Healing closes them.
    public BooleanProperty editorOpenProperty() {
        return isEditorOpen;
    }

    public void toggleEditor() {
        isEditorOpen.set(!isEditorOpen.get());
    }

    List<HostId> hostIds() {
        return exploreViewModel
                .configuredModel()
                .map(it -> it.instance().hosts())
                .orElse(List.of());
    }

    /// Returns the faults of the current state.
    public NetworkFaults networkFaults() {
        return exploreViewModel
                .explorationTree()
                .map(tree -> tree.currentNode().interventions().networkFaults())
                .orElse(NetworkFaults.NONE);
    }

    /// Returns the number of packets that wait behind the faults, once the steps are loaded.
    Optional<Integer> waitingPacketCount() {
        return exploreViewModel
                .availableSteps()
                .map(steps -> steps.packetsBehindNetworkFaults().size());
    }

    void moveToNextGroup(HostId host) {
        updateFaults(faults -> faults.withHostInNextGroup(host, hostIds()));
    }

    void cutLinks(Set<NetworkFaults.Link> links) {
        updateFaults(faults -> faults.withLinksCut(links));
    }

    void restoreLink(NetworkFaults.Link link) {
        updateFaults(faults -> faults.withLinkRestored(link));
    }

    /// Ends all isolations, partitions and cuts, and leaves the waiting packets in flight.
    public void heal() {
        isEditorOpen.set(false);
        updateFaults(_ -> NetworkFaults.NONE);
    }

    public void healAndDeliver() {
        withWaitingPackets(waitingPackets -> {
            heal();
            exploreViewModel.playback().deliverWaitingPackets(waitingPackets);
        });
    }

    public void healAndDiscard() {
        isEditorOpen.set(false);
        withWaitingPackets(waitingPackets ->
                exploreViewModel
                        .hosts()
                        .updateInterventions(it ->
                                it.withNetworkFaults(NetworkFaults.NONE)
                                        .withDroppedPackets(waitingPackets)));
    }

    private void withWaitingPackets(Consumer<List<Packet<?>>> command) {
        exploreViewModel
                .playback()
                .runWhenStepsLoaded(steps -> command.accept(steps.packetsBehindNetworkFaults()));
    }

    private void updateFaults(UnaryOperator<NetworkFaults> faultUpdate) {
        exploreViewModel
                .hosts()
                .updateInterventions(
                        it -> it.withNetworkFaults(faultUpdate.apply(it.networkFaults())));
    }
}
