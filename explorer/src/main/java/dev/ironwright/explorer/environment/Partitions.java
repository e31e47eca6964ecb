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
                                    groups(hosts)
                                            .filter(both -> !both.isEmpty())
                                            .flatMap(this::complete);
                            case ONE_WAY ->
                                    groups(hosts)
                                            .filter(group ->
                                                    !group.isEmpty() && group.size() < hosts.size())
                                            .map(ImmutableSet::of);
                        });
    }

    /// Splits the hosts into two groups, the one with the first host first; these are in both.
    private Stream<Set<Set<HostId>>> complete(Set<HostId> both) {
        var rest = hosts.stream().filter(host -> !both.contains(host)).toList();
        return groups(rest)
                .filter(group -> !group.isEmpty() && !group.contains(rest.getFirst()))
                .map(group ->
                        ImmutableSet.of(
                                inOrder(host -> !group.contains(host)),
                                inOrder(host -> group.contains(host) || both.contains(host))));
    }

    private Set<HostId> inOrder(Predicate<HostId> chosen) {
        return hosts.stream().filter(chosen).collect(toImmutableSet());
    }

    private static Stream<Set<HostId>> groups(List<HostId> hosts) {
        return Sets.powerSet(ImmutableSet.copyOf(hosts)).stream().map(ImmutableSet::copyOf);
    }
}
