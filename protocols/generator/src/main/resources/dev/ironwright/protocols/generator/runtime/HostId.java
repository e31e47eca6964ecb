/// Identifies a host by role and index, as in `acceptor2`.
///
/// @param role the name of the host's class, starting with a lowercase letter
/// @param index the zero-based index within the role
public record HostId(String role, int index) implements Comparable<HostId> {

    @Override
    public int compareTo(HostId other) {
        return role.equals(other.role)
                ? Integer.compare(index, other.index)
                : role.compareTo(other.role);
    }

    @Override
    public String toString() {
        return role + index;
    }
}
