package dev.ironwright.explorer.environment;

import static com.google.common.collect.ImmutableSet.toImmutableSet;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;

import dev.ironwright.protocols.Faults;
import dev.ironwright.protocols.HostId;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Enumerates the network partitions that a fault model allows, each as a set of host groups.
record Partitions(List<HostId> hosts, Set<Faults.Partition> kinds) {

    Stream<Set<Set<HostId>>> all() {
        return kinds.stream()
                .flatMap(kind ->
                        switch (kind) {
                            case COMPLETE -> splitsWithOverlap(Set.of());
                            case PARTIAL ->
                                    subsets(hosts)
                                            .filter(overlap -> !overlap.isEmpty())
                                            .flatMap(this::splitsWithOverlap);
                            case ONE_WAY ->
                                    subsets(hosts)
                                            .filter(group ->
                                                    !group.isEmpty() && group.size() < hosts.size())
                                            .map(ImmutableSet::of);
                        });
    }

    /// Returns every split of the hosts into two groups whose intersection is exactly
    /// `overlap`. To fix an order, each split starts with the group that contains the first
    /// host outside `overlap`.
    private Stream<Set<Set<HostId>>> splitsWithOverlap(Set<HostId> overlap) {
        var nonOverlapHosts = hosts.stream().filter(host -> !overlap.contains(host)).toList();
        return subsets(nonOverlapHosts)
                .filter(group -> !group.isEmpty() && !group.contains(nonOverlapHosts.getFirst()))
                .map(group ->
                        ImmutableSet.of(
                                inOrder(host -> !group.contains(host)),
                                inOrder(host -> group.contains(host) || overlap.contains(host))));
    }

    private Set<HostId> inOrder(Predicate<HostId> hostFilter) {
        return hosts.stream().filter(hostFilter).collect(toImmutableSet());
    }

    private static Stream<Set<HostId>> subsets(List<HostId> hosts) {
        return Sets.powerSet(ImmutableSet.copyOf(hosts)).stream().map(ImmutableSet::copyOf);
    }
}
