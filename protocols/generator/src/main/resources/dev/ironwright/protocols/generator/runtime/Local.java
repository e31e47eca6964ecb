import java.util.List;

/// A host's own identity and the cluster membership.
///
/// @param hosts all hosts, grouped by role
public record Local(HostId self, List<HostId> hosts) {

    public Local {
        hosts = List.copyOf(hosts);
    }

    /// The hosts of a role, given by its class.
    public List<HostId> hosts(Class<?> role) {
        var simple = role.getSimpleName();
        return hosts(Character.toLowerCase(simple.charAt(0)) + simple.substring(1));
    }

    /// Returns the hosts that have the given role. If all hosts have it, returns the existing
    /// list instead of a copy.
    private List<HostId> hosts(String role) {
        for (var host : hosts) {
            if (!host.role().equals(role)) {
                return hosts.stream().filter(each -> each.role().equals(role)).toList();
            }
        }
        return hosts;
    }

    /// The only host, or the first, of a role.
    public HostId host(Class<?> role) {
        return hosts(role).getFirst();
    }

    /// Returns the hosts that have this host's role.
    public List<HostId> role() {
        return hosts(self.role());
    }

    /// Returns this host's zero-based index within its role.
    public int index() {
        return self.index();
    }

    /// Returns the other hosts that have this host's role.
    public List<HostId> peers() {
        return role().stream().filter(host -> !host.equals(self)).toList();
    }

    /// Returns the next host of the same role, wrapping around after the last.
    public HostId next() {
        return role().get((index() + 1) % role().size());
    }
}
