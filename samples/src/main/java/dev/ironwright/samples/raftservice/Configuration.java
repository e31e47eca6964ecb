package dev.ironwright.samples.raftservice;

import static dev.ironwright.protocols.Values.minus;

import dev.ironwright.protocols.HostId;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.ToLongFunction;

/// The set of voting members, effective from a log index.
public record Configuration(long index, Set<HostId> members) {

    boolean hasMember(HostId server) {
        return members.contains(server);
    }

    List<HostId> otherMembers(HostId self) {
        return List.copyOf(minus(members, self));
    }

    /// Whether more than half of the members are among these.
    boolean isMajority(Collection<HostId> servers) {
        return 2 * members.stream().filter(servers::contains).count() > members.size();
    }

    /// Returns the highest value that a majority of the members has reached.
    long maxReachedByMajority(ToLongFunction<HostId> valueOfMember) {
        List<Long> sortedValues =
                members.stream().map(valueOfMember::applyAsLong).sorted().toList();
        return sortedValues.get((sortedValues.size() - 1) / 2);
    }
}
