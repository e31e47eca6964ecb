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
/// @param isolated the hosts that exchange no packets with other hosts
public record Interventions(Set<HostId> stopped, Set<HostId> isolated, Set<Packet<?>> dropped) {
    public static final Interventions NONE = new Interventions(Set.of(), Set.of(), Set.of());

    public Interventions {
        stopped = ImmutableSet.copyOf(stopped);
        isolated = ImmutableSet.copyOf(isolated);
        dropped = ImmutableSet.copyOf(dropped);
    }

    /// Stops a running host, or resumes a stopped one.
    public Interventions withStopToggled(HostId host) {
        return new Interventions(
                Sets.symmetricDifference(stopped, Set.of(host)), isolated, dropped);
    }

    /// Isolates a connected host, or reconnects an isolated one.
    public Interventions withIsolationToggled(HostId host) {
        return new Interventions(
                stopped, Sets.symmetricDifference(isolated, Set.of(host)), dropped);
    }

    public Interventions withDropped(Packet<?> packet) {
        return new Interventions(stopped, isolated, Sets.union(dropped, Set.<Packet<?>>of(packet)));
    }

    /// Restores the dropped packets that match.
    public Interventions withRestored(Predicate<Packet<?>> filter) {
        return new Interventions(
                stopped, isolated, Sets.filter(dropped, packet -> !filter.test(packet)));
    }

    /// Returns the interventions after a step. A packet that is sent again is no longer dropped,
    /// and a search or scenario that lets a stopped host act resumes it.
    public Interventions after(Step step) {
        if (!(step instanceof Step.Taken taken) || equals(NONE)) {
            return this;
        }
        return (stopped.contains(taken.host()) ? withStopToggled(taken.host()) : this)
                .withRestored(packet ->
                        taken.sent().contains(packet)
                                || taken.received().filter(packet::equals).isPresent());
    }

    /// Returns why a packet does not reach its destination, if it does not.
    public Optional<String> blockReason(Packet<?> packet) {
        if (dropped.contains(packet)) {
            return Optional.of("the packet was dropped");
        }
        return Stream.of(packet.destination(), packet.source())
                .filter(host ->
                        isolated.contains(host) && !packet.source().equals(packet.destination()))
                .findFirst()
                .map(host -> host + " is isolated");
    }
}
