package dev.ironwright.protocols;

import java.util.List;

/// The static configuration visible to an action: the acting host's identity and the list of
/// all hosts.
public interface Local {

    /// Returns the acting host.
    HostId self();

    /// Returns all hosts, grouped by role in [Setup] order.
    List<HostId> hosts();

    /// Returns the hosts with the given state class.
    ///
    /// @throws IllegalArgumentException if there is no such role
    List<HostId> hosts(Class<?> role);

    /// Returns the only host with the given state class.
    ///
    /// @throws NotOneHostException if the role does not have exactly one host
    default HostId host(Class<?> role) {
        var roleHosts = hosts(role);
        if (roleHosts.size() != 1) {
            throw new NotOneHostException(role, roleHosts);
        }
        return roleHosts.getFirst();
    }

    /// The hosts of the acting host's own role.
    List<HostId> role();

    /// Returns the 0-based index of the acting host within its role.
    default int index() {
        return self().index();
    }

    /// The other hosts of the acting host's role.
    default List<HostId> peers() {
        return role().stream().filter(host -> !host.equals(self())).toList();
    }

    /// Returns the next host of the same role, wrapping around from the last to the first.
    default HostId next() {
        return role().get((index() + 1) % role().size());
    }
}
