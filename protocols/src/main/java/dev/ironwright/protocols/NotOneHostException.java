package dev.ironwright.protocols;

import java.util.List;

/// Thrown by [Local#host] when the role does not have exactly one host.
public final class NotOneHostException extends IllegalArgumentException {

    private static final long serialVersionUID = 1;

    private final boolean roleHasNoHosts;

    NotOneHostException(Class<?> stateClass, List<HostId> hosts) {
        super(
                ("at.host(%1$s.class) requires exactly one host, but the role %1$s has"
                                + " the hosts %2$s")
                        .formatted(stateClass.getSimpleName(), hosts));
        this.roleHasNoHosts = hosts.isEmpty();
    }

    /// Returns the likely cause and its remedy.
    public String usualCause() {
        return roleHasNoHosts
                ? "The bounds give this role no hosts. Add one, or check"
                        + " `at.hosts(…).isEmpty()` first."
                : "Choose one host with `at.hosts(…).getFirst()`, broadcast to"
                        + " `at.hosts(…)`, or add a HostId parameter to the action.";
    }
}
