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
                            case COMPLETE -> complete(Set.of());
                            case PARTIAL ->
                                    subsets(hosts)
                                            .filter(overlap -> !overlap.isEmpty())
                                            .flatMap(this::complete);
                            case ONE_WAY ->
                                    subsets(hosts)
                                            .filter(group ->
                                                    !group.isEmpty() && group.size() < hosts.size())
                                            .map(ImmutableSet::of);
                        });
    }

    /// Returns all splits of the hosts into two groups that overlap exactly in `overlap`. The
    /// group with the first of the other hosts is listed first.
    private Stream<Set<Set<HostId>>> complete(Set<HostId> overlap) {
        var others = hosts.stream().filter(host -> !overlap.contains(host)).toList();
        return subsets(others)
                .filter(group -> !group.isEmpty() && !group.contains(others.getFirst()))
                .map(group ->
                        ImmutableSet.of(
                                inOrder(host -> !group.contains(host)),
                                inOrder(host -> group.contains(host) || overlap.contains(host))));
    }

    private Set<HostId> inOrder(Predicate<HostId> chosen) {
        return hosts.stream().filter(chosen).collect(toImmutableSet());
    }

    private static Stream<Set<HostId>> subsets(List<HostId> hosts) {
        return Sets.powerSet(ImmutableSet.copyOf(hosts)).stream().map(ImmutableSet::copyOf);
    }
}
