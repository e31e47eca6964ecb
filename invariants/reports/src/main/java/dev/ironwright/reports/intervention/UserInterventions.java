package dev.ironwright.reports.intervention;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;

import dev.ironwright.explorer.Step;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;

import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// The hosts and packets whose steps the user withholds. They are not part of the model's state, so
/// every execution remains one that the model allows.
///
/// @param arrivedPackets the packets that have crossed the network and wait at their destination
///     for a manual action, so that network faults no longer affect them
public record UserInterventions(
        Set<HostId> stoppedHosts,
        NetworkFaults networkFaults,
        Set<Packet<?>> droppedPackets,
        Set<Packet<?>> arrivedPackets) {
    public static final UserInterventions NONE =
            new UserInterventions(Set.of(), NetworkFaults.NONE, Set.of(), Set.of());

    public UserInterventions {
        stoppedHosts = ImmutableSet.copyOf(stoppedHosts);
        droppedPackets = ImmutableSet.copyOf(droppedPackets);
        arrivedPackets = Sets.difference(arrivedPackets, droppedPackets).immutableCopy();
    }

    /// Returns the hosts that exchange no packets with other hosts.
    public Set<HostId> isolatedHosts() {
        return networkFaults.isolatedHosts();
    }

    /// Stops a running host, or resumes a stopped one.
    public UserInterventions withStopToggled(HostId host) {
        return new UserInterventions(
                Sets.symmetricDifference(stoppedHosts, Set.of(host)),
                networkFaults,
                droppedPackets,
                arrivedPackets);
    }

    /// Isolates a connected host, or reconnects an isolated one.
    public UserInterventions withIsolationToggled(HostId host) {
        return withNetworkFaults(networkFaults.withIsolationToggled(host));
    }

    public UserInterventions withNetworkFaults(NetworkFaults newFaults) {
        return new UserInterventions(stoppedHosts, newFaults, droppedPackets, arrivedPackets);
    }

    public UserInterventions withDroppedPackets(Collection<Packet<?>> packets) {
        return new UserInterventions(
                stoppedHosts,
                networkFaults,
                Sets.union(droppedPackets, ImmutableSet.copyOf(packets)),
                arrivedPackets);
    }

    public UserInterventions withArrivedPackets(Collection<Packet<?>> packets) {
        return new UserInterventions(
                stoppedHosts,
                networkFaults,
                droppedPackets,
                Sets.union(arrivedPackets, ImmutableSet.copyOf(packets)));
    }

    /// Restores the dropped packets that match.
    public UserInterventions withRestoredPackets(Predicate<Packet<?>> shouldRestore) {
        return new UserInterventions(
                stoppedHosts,
                networkFaults,
                Sets.filter(droppedPackets, packet -> !shouldRestore.test(packet)),
                arrivedPackets);
    }

    /// Returns the interventions after a step. A packet that is sent again is no longer dropped.
    /// A search or scenario that takes a withheld step ends the faults that prevented it.
    public UserInterventions afterStep(Step step) {
        if (equals(NONE)) {
            return this;
        }
        if (step instanceof Step.Drop(var lostPacket, var _)) {
            return new UserInterventions(
                    stoppedHosts,
                    networkFaults,
                    Sets.filter(droppedPackets, it -> !it.equals(lostPacket)),
                    Sets.filter(arrivedPackets, it -> !it.equals(lostPacket)));
        }
        if (!(step instanceof Step.Taken(var host, var _, var receivedPacket, var sentPackets))) {
            return this;
        }
        Predicate<Packet<?>> isReceived =
                packet -> receivedPacket.filter(packet::equals).isPresent();
        return new UserInterventions(
                Sets.difference(stoppedHosts, Set.of(host)),
                receivedPacket
                        .filter(packet -> !arrivedPackets.contains(packet))
                        .map(networkFaults::withRouteOpenFor)
                        .orElse(networkFaults),
                Sets.filter(
                        droppedPackets,
                        packet -> !sentPackets.contains(packet) && !isReceived.test(packet)),
                Sets.filter(arrivedPackets, packet -> !isReceived.test(packet)));
    }

    /// Returns why a packet does not reach its destination, if it does not.
    public Optional<String> blockReason(Packet<?> packet) {
        if (droppedPackets.contains(packet)) {
            return Optional.of("the packet was dropped");
        }
        return arrivedPackets.contains(packet)
                ? Optional.empty()
                : networkFaults.blockReason(packet);
    }
}
