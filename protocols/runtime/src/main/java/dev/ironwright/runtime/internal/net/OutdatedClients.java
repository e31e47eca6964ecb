package dev.ironwright.runtime.internal.net;

import java.net.InetSocketAddress;
import java.util.LinkedHashSet;
import java.util.SequencedSet;

/// Rejects clients whose greeting has no message signatures, as those of 0.1.0 and 0.2.0. A server
/// could not check what their requests mean. It is confined to the server's I/O thread.
///
/// An administrative connection has no signatures either, and reserves one session. A client with
/// one session is therefore recognized only by its first request. The greeting is the only place
/// for a reason, so that client learns it when it reconnects.
public final class OutdatedClients {

    private static final int MAX_REMEMBERED_PROCESSES = 1000;

    private final boolean requiresSignatures;
    private final SequencedSet<Long> rejectedProcesses = new LinkedHashSet<>();

    /// @param requiresSignatures false for a server without a schema, whose own clients have none
    public OutdatedClients(boolean requiresSignatures) {
        this.requiresSignatures = requiresSignatures;
    }

    /// Checks a client's greeting, before the server responds to it.
    public void checkGreeting(Connection connection, Greeting greeting)
            throws PeerRejectedException {
        if (greeting.sessionCount() > 1 || rejectedProcesses.contains(greeting.processId())) {
            checkRequest(connection, greeting);
        }
    }

    /// Checks that the sender of this greeting may send requests to the protocol.
    public void checkRequest(Connection connection, Greeting greeting)
            throws PeerRejectedException {
        if (!requiresSignatures || !greeting.messages().isEmpty()) {
            return;
        }
        rejectedProcesses.add(greeting.processId());
        if (rejectedProcesses.size() > MAX_REMEMBERED_PROCESSES) {
            rejectedProcesses.removeFirst();
        }
        // Without the port, the log recognizes a repeated warning.
        var host =
                connection.channel().remoteAddress() instanceof InetSocketAddress address
                        ? address.getHostString()
                        : "an unknown address";
        throw new PeerRejectedException(
                CloseReason.OTHER_CLUSTER,
                "the client at %s sends no schema, so it is from Ironwright 0.1.0 or 0.2.0, or its jar lacks ModelSchema; export the model with this release, and rebuild the client"
                        .formatted(host));
    }
}
