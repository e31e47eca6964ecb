import java.util.List;
import java.util.stream.IntStream;

/// Identifies a host by role and index, as in `acceptor2`.
///
/// @param role the name of the host's class, starting with a lowercase letter
/// @param index the zero-based index within the role
public record HostId(String role, int index) implements Comparable<HostId> {

    private static final ClassValue<String> ROLE_NAMES =
            new ClassValue<>() {
                @Override
                protected String computeValue(Class<?> role) {
                    var className = role.getSimpleName();
                    return Character.toLowerCase(className.charAt(0)) + className.substring(1);
                }
            };

    /// Returns the id of a host in the role with this class.
    public static HostId of(Class<?> role, int index) {
        return new HostId(ROLE_NAMES.get(role), index);
    }

    /// Returns the ids of the first `count` hosts in the role with this class.
    public static List<HostId> all(Class<?> role, int count) {
        return IntStream.range(0, count).mapToObj(index -> of(role, index)).toList();
    }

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
