package dev.ironwright.runtime.internal.net;

import java.util.HashSet;
import java.util.Set;

/// Bounds the replies that a server has queued for its clients.
///
/// A full queue does not close a connection that is being read: its client would repeat all
/// requests and fill the queue again.
public final class ReplyBacklog {

    /// A connection with fewer queued bytes is not affected by the queues of others.
    private static final int SMALL_BYTES = 1 << 16;

    private final long connectionLimitBytes;
    private final long totalLimitBytes;
    private final Set<Connection> backlogged = new HashSet<>();

    /// @param connectionLimitBytes the queued bytes above which a client's requests are ignored
    /// @param totalLimitBytes the bytes in all queues above which replies are dropped
    public ReplyBacklog(long connectionLimitBytes, long totalLimitBytes) {
        this.connectionLimitBytes = connectionLimitBytes;
        this.totalLimitBytes = totalLimitBytes;
    }

    /// Queues a reply, unless it is large and already queued. Returns false if it was dropped.
    public boolean send(Connection connection, int clientId, byte[] reply) {
        var queue = connection.sendQueue();
        if (queue.waitingBytes() + reply.length > SMALL_BYTES) {
            if (reply.length > SMALL_BYTES && queue.contains(clientId, reply)) {
                return true;
            }
            if (totalBytes() > totalLimitBytes) {
                backlogged.stream()
                        .filter(Connection::isStalled)
                        .toList()
                        .forEach(ReplyBacklog::closeAsTooSlow);
                return false;
            }
            backlogged.add(connection);
        }
        return connection.send(clientId, reply);
    }

    private long totalBytes() {
        backlogged.removeIf(connection -> connection.sendQueue().waitingBytes() == 0);
        return backlogged.stream()
                .mapToLong(connection -> connection.sendQueue().waitingBytes())
                .sum();
    }

    /// Returns whether to process a request. Disconnects a client that sends but does not read.
    public boolean admitsRequest(Connection connection) {
        boolean isFull = connection.sendQueue().waitingBytes() > connectionLimitBytes;
        if ((isFull && connection.isStalled())
                || connection.bytesReceivedWhileBlocked() > 2 * connectionLimitBytes) {
            closeAsTooSlow(connection);
            return false;
        }
        return !isFull;
    }

    private static void closeAsTooSlow(Connection connection) {
        connection.close(CloseReason.TOO_SLOW, "the client is reading its responses too slowly");
    }
}
