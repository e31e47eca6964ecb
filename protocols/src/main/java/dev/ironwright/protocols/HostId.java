package dev.ironwright.protocols;

import static java.util.Comparator.comparing;

import dev.ironwright.protocols.internal.CheckedHostIds;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/// Identifies a host (a process or node) by its role and index, printed as in `acceptor2`.
///
/// @param role the name of the host state class, with a lowercase first letter
/// @param index the 0-based index within the role
public record HostId(String role, int index) implements Comparable<HostId> {

    private static final Comparator<HostId> BY_ROLE_AND_INDEX =
            comparing(HostId::role).thenComparingInt(HostId::index);

    /// Returns the id of a host in the role with this state class.
    ///
    /// Unlike an id from the constructor, it is checked: an initial state that contains it is
    /// rejected if the setup has no such host.
    public static HostId of(Class<?> role, int index) {
        return new HostId(CheckedHostIds.roleName(role), index);
    }

    /// Returns the ids of the first `count` hosts of a role, checked like those from [#of].
    public static List<HostId> all(Class<?> role, int count) {
        return IntStream.range(0, count).mapToObj(index -> of(role, index)).toList();
    }

    @Override
    public int compareTo(HostId other) {
        return BY_ROLE_AND_INDEX.compare(this, other);
    }

    @Override
    public String toString() {
        return role + index;
    }
}
