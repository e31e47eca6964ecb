package dev.ironwright.runtime.internal.host;

import java.util.OptionalLong;

/// Resets the connection to one peer as the model's network `CONNECTIONS` does.
///
/// An empty message stands for a reset. Each end *closes* by appending one to its own queue, between
/// two steps, so the peer receives it after the packets of the old connection. These rules make
/// every execution one of the model's:
///
/// 1. **Every handshake but the first closes both ends.** A connection ID serves only one
///    handshake, so each end has closed before it accepts the other's reset.
/// 2. **A loss is followed by a handshake,** so its sender learns of it afterwards.
/// 3. **A reset that the peer did not send loses the rest of its stream;** see
///    [DurableHost#resetAlone].
final class ConnectionResets {

    /// How long a closed connection may take to reopen without loss. The host then learns of the
    /// reset without the peer, which may never return. This exceeds the delay between two dials.
    private static final long GRACE_MILLIS = 2000;

    private final DurableHost host;
    private final Peer peer;
    private final PeerBacklog backlog;

    /// Whether the next handshake replaces an earlier connection.
    private boolean hasMetPeer;

    /// Whether the last handshake closed nothing, because it seemed to be the first.
    private boolean isFirstConnection;

    /// Whether the connection of the last handshake has not closed.
    private boolean isOpen;

    /// Whether the host has not yet learned that the connection has closed.
    private boolean isCloseUnreported;

    /// Starts in the turn after the close, because the host's time is stale until its first turn.
    private OptionalLong graceEndMillis = OptionalLong.empty();

    ConnectionResets(DurableHost host, Peer peer, PeerBacklog backlog) {
        this.host = host;
        this.peer = peer;
        this.backlog = backlog;
        hasMetPeer = peer.incarnation != 0;
        isCloseUnreported = hasMetPeer;
    }

    void onHandshake() {
        isFirstConnection = !hasMetPeer && peer.incoming == Peer.Incoming.OPEN;
        if (!isFirstConnection) {
            backlog.endWithReset();
        }
        hasMetPeer = true;
        isOpen = true;
        isCloseUnreported = false;
        graceEndMillis = OptionalLong.empty();
    }

    void onDisconnected() {
        isCloseUnreported |= isOpen;
        isOpen = false;
    }

    /// Returns false if the peer's next message is lost.
    boolean admits(byte[] message) {
        if (!DurableHost.isReset(message)) {
            return peer.incoming != Peer.Incoming.ABANDONED;
        }
        if (isFirstConnection) {
            // The peer has completed an earlier handshake, which this end has not.
            isFirstConnection = false;
            backlog.endWithReset();
        }
        return true;
    }

    /// Delivers the reset of a peer that was replaced or has not returned. Returns true if it did.
    boolean deliverDueReset() {
        if (peer.incoming == Peer.Incoming.REPLACED) {
            host.receiveReset(peer);
            return true;
        }
        if (!isCloseUnreported
                || peer.incoming == Peer.Incoming.ABANDONED
                || !host.receivesResets()) {
            return false;
        }
        graceEndMillis = OptionalLong.of(graceEndMillis.orElse(host.timeMillis + GRACE_MILLIS));
        if (host.timeMillis < graceEndMillis.getAsLong()) {
            return false;
        }
        host.resetAlone(peer);
        return true;
    }

    /// Returns true if a loss needs a new handshake, which the caller must start.
    boolean takeNeedForHandshake() {
        // An earlier reset would make the host resend into a queue that still drops.
        boolean isNeeded = backlog.endOverflowIfDrained() || peer.needsHandshake;
        peer.needsHandshake = false;
        hasMetPeer |= isNeeded;
        return isNeeded;
    }
}
