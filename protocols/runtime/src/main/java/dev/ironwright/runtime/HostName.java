package dev.ironwright.runtime;

import java.util.Comparator;

/// Identifies a server or client by role and index, as in `replica0`.
///
/// @param role the role's name, which must not end with a digit
/// @param index the zero-based index within the role
public record HostName(String role, int index) implements Comparable<HostName> {

    private static final Comparator<HostName> ROLE_THEN_INDEX_ORDER =
            Comparator.comparing(HostName::role).thenComparingInt(HostName::index);

    @Override
    public int compareTo(HostName otherName) {
        return ROLE_THEN_INDEX_ORDER.compare(this, otherName);
    }

    @Override
    public String toString() {
        return role + index;
    }
}
