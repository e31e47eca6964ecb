package dev.ironwright.protocols;

import static java.util.Comparator.comparing;

import java.util.Comparator;

/// Identifies a host (a process or node) by its role and index, printed as in `acceptor2`.
///
/// @param role the name of the host state class, with a lowercase first letter
/// @param index the 0-based index within the role
public record HostId(String role, int index) implements Comparable<HostId> {

    private static final Comparator<HostId> BY_ROLE_AND_INDEX =
            comparing(HostId::role).thenComparingInt(HostId::index);

    @Override
    public int compareTo(HostId other) {
        return BY_ROLE_AND_INDEX.compare(this, other);
    }

    @Override
    public String toString() {
        return role + index;
    }
}
