package dev.ironwright.reports.intervention;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;

import dev.ironwright.explorer.Step;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The links that the user has interrupted. A host can always send packets to itself.
///
/// @param isolatedHosts the hosts that exchange no packets with other hosts
/// @param groups the sides of a partition, which together contain all hosts; empty if there is no
///     partition
public record NetworkFaults(
        Set<HostId> isolatedHosts, List<Set<HostId>> groups, Set<Link> cutLinks) {
    public static final NetworkFaults NONE = new NetworkFaults(Set.of(), List.of(), Set.of());

    /// One direction of the connection between two hosts.
    public record Link(HostId source, HostId destination) {
        public Link reversed() {
            return new Link(destination, source);
        }

        @Override
        public String toString() {
            return source + " → " + destination;
        }
    }

    /// Omits empty groups. A single group is no partition.
    public NetworkFaults {
        isolatedHosts = ImmutableSet.copyOf(isolatedHosts);
        var nonEmptyGroups =
                groups.stream()
                        .filter(group -> !group.isEmpty())
                        .<Set<HostId>>map(ImmutableSet::copyOf)
                        .toList();
        groups = nonEmptyGroups.size() > 1 ? nonEmptyGroups : List.of();
        cutLinks = ImmutableSet.copyOf(cutLinks);
    }

    /// Returns the name of the group with this index: `A`, `B` and so on.
    public static String groupName(int groupIndex) {
        return groupIndex < 26
                ? Character.toString('A' + groupIndex)
                : String.valueOf(groupIndex + 1);
    }

    /// Returns the index of a host's group, or -1 if there is no partition.
    public int groupIndexOf(HostId host) {
        return Iterables.indexOf(groups, group -> group.contains(host));
    }

    NetworkFaults withIsolationToggled(HostId host) {
        return new NetworkFaults(
                Sets.symmetricDifference(isolatedHosts, Set.of(host)), groups, cutLinks);
    }

    /// Moves a host to the next group. From the last group, it moves to a new one or, if it is
    /// alone there, to the first.
    public NetworkFaults withHostInNextGroup(HostId host, List<HostId> allHosts) {
        var newGroups = new ArrayList<>(groups.isEmpty() ? List.of(Set.copyOf(allHosts)) : groups);
        int oldIndex = Math.max(0, groupIndexOf(host));
        if (oldIndex == newGroups.size() - 1 && newGroups.getLast().size() > 1) {
            newGroups.add(Set.of());
        }
        int newIndex = (oldIndex + 1) % newGroups.size();
        newGroups.set(oldIndex, Sets.difference(newGroups.get(oldIndex), Set.of(host)));
        newGroups.set(newIndex, Sets.union(newGroups.get(newIndex), Set.of(host)));
        return new NetworkFaults(isolatedHosts, newGroups, cutLinks).adaptedTo(allHosts);
    }

    public NetworkFaults withLinksCut(Set<Link> links) {
        return new NetworkFaults(isolatedHosts, groups, Sets.union(cutLinks, links));
    }

    public NetworkFaults withLinkRestored(Link link) {
        return new NetworkFaults(isolatedHosts, groups, Sets.difference(cutLinks, Set.of(link)));
    }

    /// Omits the hosts that are not listed, and puts hosts without a group into the first one.
    public NetworkFaults adaptedTo(List<HostId> allHosts) {
        var hosts = ImmutableSet.copyOf(allHosts);
        return new NetworkFaults(
                Sets.intersection(hosts, isolatedHosts),
                IntStream.range(0, groups.size())
                        .mapToObj(groupIndex ->
                                Sets.filter(
                                        hosts,
                                        host -> Math.max(0, groupIndexOf(host)) == groupIndex))
                        .toList(),
                Sets.filter(
                        cutLinks,
                        link ->
                                hosts.contains(link.source())
                                        && hosts.contains(link.destination())));
    }

    /// Ends the faults that would block a packet.
    NetworkFaults withRouteOpenFor(Packet<?> packet) {
        if (blockReason(packet).isEmpty()) {
            return this;
        }
        return new NetworkFaults(
                        Sets.difference(
                                isolatedHosts, Set.of(packet.source(), packet.destination())),
                        crossesPartition(packet) ? List.of() : groups,
                        cutLinks)
                .withLinkRestored(new Link(packet.source(), packet.destination()));
    }

    /// Returns true if no packet can travel from one host to another.
    boolean separates(HostId source, HostId destination) {
        return isolatedHosts.contains(source)
                || isolatedHosts.contains(destination)
                || groupIndexOf(source) != groupIndexOf(destination)
                || cutLinks.contains(new Link(source, destination));
    }

    private boolean crossesPartition(Packet<?> packet) {
        return groupIndexOf(packet.source()) != groupIndexOf(packet.destination());
    }

    /// Returns why a packet cannot travel to its destination, if it cannot.
    public Optional<String> blockReason(Packet<?> packet) {
        if (packet.source().equals(packet.destination())) {
            return Optional.empty();
        }
        var link = new Link(packet.source(), packet.destination());
        return Stream.of(packet.destination(), packet.source())
                .filter(isolatedHosts::contains)
                .findFirst()
                .map(host -> host + " is isolated")
                .or(() ->
                        Optional.of("the network is partitioned")
                                .filter(_ -> crossesPartition(packet)))
                .or(() ->
                        Optional.of("the link " + link + " is cut")
                                .filter(_ -> cutLinks.contains(link)));
    }

    /// Describes who cannot reach whom.
    String describeGroups() {
        return Step.Partition.describe(groups);
    }
}
