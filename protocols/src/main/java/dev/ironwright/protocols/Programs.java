package dev.ironwright.protocols;

import java.util.Set;

/// Declares that some roles represent external clients, which use a [Conversation] to
/// communicate with the generated servers.
///
/// @param conversation the client implementation
/// @param roles the host state classes of the clients
public record Programs(Class<? extends Conversation<?>> conversation, Set<Class<?>> roles)
        implements Assumption {

    public Programs {
        roles = Set.copyOf(roles);
    }
}
