package dev.ironwright.runtime.internal.status;

import dev.ironwright.runtime.Counters;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.ReplicaView;
import dev.ironwright.runtime.internal.net.CloseReason;
import dev.ironwright.runtime.internal.net.Connection;
import dev.ironwright.runtime.internal.net.ConnectionRegistry;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/// Logs changes of leadership, membership and peer connections. Used on the host's thread only.
public final class ServerEventLogger {

    private static final Set<CloseReason> REJECTION_REASONS =
            Set.of(
                    CloseReason.OTHER_CLUSTER,
                    CloseReason.WRONG_NAME,
                    CloseReason.CERTIFICATE,
                    CloseReason.REFUSED_BY_PEER,
                    CloseReason.NO_HELLO,
                    CloseReason.BAD_FRAME,
                    CloseReason.TOO_MANY);

    /// Limits a logged rejection, which can quote arbitrary input from the peer.
    private static final int MAX_REASON_LENGTH = 300;

    private final Consumer<String> log;
    private final Counters counters;
    private final List<HostName> servers;
    private boolean isLeader;
    private List<HostName> members = List.of();

    public ServerEventLogger(Consumer<String> log, Counters counters, List<HostName> servers) {
        this.servers = servers;
        this.log = log;
        this.counters = counters;
    }

    public void logReplicaChanges(ReplicaView replica) {
        if (replica.isLeader() != isLeader) {
            isLeader = !isLeader;
            counters.add(Counters.Count.LEADER_CHANGES);
            ServerLog.info(log, isLeader ? "became leader" : "is no longer leader");
        }
        var currentMembers = replica.members();
        if (!currentMembers.equals(members)) {
            members = currentMembers;
            ServerLog.info(log, "members are " + members);
        }
    }

    public void onConnectionClosed(Connection connection, CloseReason reason, String detail) {
        var peerGreeting = connection.peerGreeting();
        var peerSuffix =
                peerGreeting == null || ConnectionRegistry.isClient(peerGreeting.sender(), servers)
                        ? ""
                        : " with " + peerGreeting.sender();
        if (REJECTION_REASONS.contains(reason)) {
            var message = "connection%s rejected: %s".formatted(peerSuffix, detail);
            log.accept(message.substring(0, Math.min(message.length(), MAX_REASON_LENGTH)));
        } else if (!peerSuffix.isEmpty() && connection.isAccepted() && reason != CloseReason.HERE) {
            log.accept("connection%s lost: %s".formatted(peerSuffix, detail));
        }
    }
}
