package dev.ironwright.runtime;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/// Logs changes of leadership, membership and peer connections. Used on the host's thread only.
final class ServerEvents {

    private static final Set<Closing> REJECTIONS =
            Set.of(
                    Closing.OTHER_CLUSTER,
                    Closing.WRONG_NAME,
                    Closing.CERTIFICATE,
                    Closing.REFUSED_BY_PEER,
                    Closing.NO_HELLO,
                    Closing.BAD_FRAME,
                    Closing.TOO_MANY);

    /// Reasons can quote whatever the other side sent.
    private static final int REASON_LENGTH = 300;

    private final Consumer<String> log;
    private final Counters counters;
    private boolean leader;
    private List<HostName> members = List.of();

    ServerEvents(Consumer<String> log, Counters counters) {
        this.log = log;
        this.counters = counters;
    }

    void observe(ReplicaView replica) {
        if (replica.isLeader() != leader) {
            leader = !leader;
            counters.add(Counters.Count.LEADER_CHANGES);
            ServerLog.info(log, leader ? "became leader" : "is no longer leader");
        }
        var current = replica.members();
        if (!current.equals(members)) {
            members = current;
            ServerLog.info(log, "members are " + members);
        }
    }

    void closed(Connection connection, Closing why, String detail) {
        var peer = connection.peer();
        var name =
                peer == null || peer.host().role().equals(Neighbours.CLIENT)
                        ? ""
                        : " with " + peer.host();
        if (REJECTIONS.contains(why)) {
            var message = "connection%s rejected: %s".formatted(name, detail);
            log.accept(message.substring(0, Math.min(message.length(), REASON_LENGTH)));
        } else if (!name.isEmpty() && connection.isAccepted() && why != Closing.HERE) {
            log.accept("connection%s lost: %s".formatted(name, detail));
        }
    }
}
