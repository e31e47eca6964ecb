package dev.ironwright.workbench.explore.steps;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;

import dev.ironwright.explorer.Step;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;

import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The hosts and packets whose steps the user withholds. They are not part of the model's state, so
/// every execution remains one that the model allows.
///
/// @param isolatedHosts the hosts that exchange no packets with other hosts
public record UserInterventions(
        Set<HostId> stoppedHosts, Set<HostId> isolatedHosts, Set<Packet<?>> droppedPackets) {
    public static final UserInterventions NONE =
            new UserInterventions(Set.of(), Set.of(), Set.of());

    public UserInterventions {
        stoppedHosts = ImmutableSet.copyOf(stoppedHosts);
        isolatedHosts = ImmutableSet.copyOf(isolatedHosts);
        droppedPackets = ImmutableSet.copyOf(droppedPackets);
    }

    /// Stops a running host, or resumes a stopped one.
    public UserInterventions withStopToggled(HostId host) {
        return new UserInterventions(
                Sets.symmetricDifference(stoppedHosts, Set.of(host)),
                isolatedHosts,
                droppedPackets);
    }

    /// Isolates a connected host, or reconnects an isolated one.
    public UserInterventions withIsolationToggled(HostId host) {
        return new UserInterventions(
                stoppedHosts,
                Sets.symmetricDifference(isolatedHosts, Set.of(host)),
                droppedPackets);
    }

    public UserInterventions withDroppedPacket(Packet<?> packet) {
        return new UserInterventions(
                stoppedHosts, isolatedHosts, Sets.union(droppedPackets, Set.<Packet<?>>of(packet)));
    }

    /// Restores the dropped packets that match.
    public UserInterventions withRestoredPackets(Predicate<Packet<?>> shouldRestore) {
        return new UserInterventions(
                stoppedHosts,
                isolatedHosts,
                Sets.filter(droppedPackets, packet -> !shouldRestore.test(packet)));
    }

    /// Returns the interventions after a step. A packet that is sent again is no longer dropped,
    /// and a search or scenario that lets a stopped host act resumes it.
    public UserInterventions afterStep(Step step) {
        if (!(step instanceof Step.Taken takenStep) || equals(NONE)) {
            return this;
        }
        return (stoppedHosts.contains(takenStep.host()) ? withStopToggled(takenStep.host()) : this)
                .withRestoredPackets(packet ->
                        takenStep.sent().contains(packet)
                                || takenStep.received().filter(packet::equals).isPresent());
    }

    /// Returns why a packet does not reach its destination, if it does not.
    public Optional<String> blockReason(Packet<?> packet) {
        if (droppedPackets.contains(packet)) {
            return Optional.of("the packet was dropped");
        }
        return Stream.of(packet.destination(), packet.source())
                .filter(host ->
                        isolatedHosts.contains(host)
                                && !packet.source().equals(packet.destination()))
                .findFirst()
                .map(host -> host + " is isolated");
    }
}
