package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.HostStoppedException;
import dev.ironwright.runtime.LoopOptions;
import dev.ironwright.runtime.internal.status.ServerLog;

import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/// Verifies on each new connection that two servers are compatible and that neither has lost
/// data.
///
/// A server whose data directory was wiped or rolled back could contradict its earlier
/// messages. Its peers reject it, and it stops when it learns of the loss. A wiped directory is
/// recognized by its new incarnation, a random ID.
public final class Handshake {

    /// The retransmission interval of an unanswered hello, in milliseconds.
    private static final long RETRY_MILLIS = 1000;

    private final DurableHost host;
    private final Peer peer;
    private final long incarnation;
    private final LoopOptions options;

    /// This side's random connection ID, or 0 before the first connection.
    private int connection;

    /// The peer's connection ID, or 0 if unknown.
    private int peerConnection;

    private long claimedIncarnation;
    private boolean isComplete;
    private boolean rejectionReported;
    private long nextHelloAt = Long.MAX_VALUE;

    /// The peer's known progress when this connection opened.
    private long acknowledgedAtOpen;

    private long receivedAtOpen;

    public Handshake(DurableHost host, Peer peer, long incarnation, LoopOptions options) {
        this.host = host;
        this.peer = peer;
        this.incarnation = incarnation;
        this.options = options;
    }

    /// Restarts the handshake for a new connection.
    void begin() {
        connection = ThreadLocalRandom.current().nextInt() | 1;
        peerConnection = 0;
        isComplete = false;
        rejectionReported = false;
        nextHelloAt = host.time;
        acknowledgedAtOpen = peer.acknowledged;
        receivedAtOpen = peer.received;
    }

    boolean isComplete() {
        return isComplete;
    }

    /// Returns true if a frame belongs to this connection. A stale ID triggers a new hello,
    /// because the peer may have acted on an old one.
    boolean isCurrent(int echo) {
        if (echo != connection && connection != 0) {
            nextHelloAt = host.time;
        }
        return isComplete && echo == connection;
    }

    /// Returns the peer's connection ID, which every frame to it must echo.
    int peerConnection() {
        return peerConnection;
    }

    boolean isHelloDue() {
        return nextHelloAt <= host.time;
    }

    Hello nextHello() {
        nextHelloAt = isComplete ? Long.MAX_VALUE : host.time + RETRY_MILLIS;
        boolean peerWasReplaced =
                claimedIncarnation != peer.incarnation
                        && options.admitted().contains(claimedIncarnation);
        return new Hello(
                connection,
                peerConnection,
                isComplete,
                incarnation,
                peerWasReplaced ? 0 : peer.incarnation,
                peerWasReplaced ? 0 : peer.outbox.end() - 1,
                peerWasReplaced ? 0 : peer.received,
                peerWasReplaced ? 0 : peer.acknowledged,
                PeerProfile.of(host, incarnation));
    }

    /// Processes a hello and returns true if it completes the handshake.
    ///
    /// @throws HostStoppedException if it shows that this server has lost data
    boolean receive(Hello hello) {
        if (connection == 0) {
            return false;
        }
        claimedIncarnation = hello.incarnation();
        if (hello.connection() != peerConnection) {
            peerConnection = hello.connection();
            isComplete = false;
        }
        if (hello.echo() != connection) {
            nextHelloAt = host.time;
            return false;
        }
        boolean completesHandshake = !isComplete;
        if (completesHandshake) {
            if (!isCompatible(hello)) {
                return false;
            }
            checkOwnDataLoss(hello);
            if (!isAccepted(hello)) {
                return false;
            }
            isComplete = true;
            learnMembers(hello.profile());
            ServerLog.info(options.reports(), "connected to " + peer.name);
        }
        nextHelloAt = hello.complete() ? Long.MAX_VALUE : host.time;
        return completesHandshake;
    }

    /// Returns whether the peer has the same cluster identity, code and parameters as this
    /// server, and reports a rejection if not. Stops this server if most servers belong to a
    /// different cluster.
    private boolean isCompatible(Hello hello) {
        var profile = PeerProfile.of(host, incarnation);
        peer.foreign =
                profile.isForeign(hello.profile())
                        && !options.admitted().contains(hello.incarnation());
        if (2 * host.peers().stream().filter(each -> each.foreign).count() > host.peers().size()) {
            throw new HostStoppedException(
                    "this server's data directory belongs to another cluster than the majority's."
                            + " Start it with its own directory, or replace the member.");
        }
        var problem =
                peer.foreign
                        ? Optional.of("its data directory belongs to another cluster.")
                        : profile.mismatch(hello.profile());
        problem.ifPresent(reason -> reject("%s is rejected: %s".formatted(peer.name, reason)));
        return problem.isEmpty();
    }

    /// Records the data directory IDs (incarnations) that the peer reports for other cluster
    /// members. This server can then detect that a member has lost its disk, even if the two
    /// have never been connected.
    private void learnMembers(PeerProfile profile) {
        for (var member : host.peers()) {
            long reportedIncarnation =
                    member.index < profile.members().size()
                            ? profile.members().get(member.index)
                            : 0;
            if (member != host.self() && member.incarnation == 0 && reportedIncarnation != 0) {
                host.learnIncarnation(member, reportedIncarnation);
            }
        }
    }

    private void checkOwnDataLoss(Hello hello) {
        if (hello.receiverIncarnation() != 0 && hello.receiverIncarnation() != incarnation) {
            throw new HostStoppedException(
                    ("this server has lost data: %s expects its data directory to have ID %016x,"
                         + " not %016x. Start it with the directory that has that ID, or rebuild"
                         + " that with the replace command.")
                            .formatted(peer.name, hello.receiverIncarnation(), incarnation));
        }
        boolean isKnownIncarnation = hello.incarnation() == peer.incarnation;
        if (isKnownIncarnation
                && (hello.received() >= peer.outbox.end()
                        || hello.acknowledged() > peer.received)) {
            throw new HostStoppedException(
                    ("this server has lost data: its data directory is older than its"
                                    + " last exchange with %s. Start it with the newest copy of the"
                                    + " directory, or rebuild it with the replace command.")
                            .formatted(peer.name));
        }
    }

    private boolean isAccepted(Hello hello) {
        if (peer.incarnation == 0) {
            host.learnIncarnation(peer, hello.incarnation());
            return true;
        }
        if (hello.incarnation() != peer.incarnation) {
            if (options.admitted().contains(hello.incarnation())) {
                host.admit(peer, hello.incarnation());
                return true;
            }
            return rejectForDataLoss(
                    ("its data directory has ID %016x instead of %016x. Start it with its previous"
                                    + " data directory, or rebuild that with the replace command.")
                            .formatted(hello.incarnation(), peer.incarnation));
        }
        if (hello.received() < acknowledgedAtOpen || hello.sent() < receivedAtOpen) {
            return rejectForDataLoss(
                    "its data directory is an old copy. Start it with the newest one.");
        }
        return true;
    }

    private boolean rejectForDataLoss(String reason) {
        reject("%s has lost data and is rejected: %s".formatted(peer.name, reason));
        return false;
    }

    /// Reports why the peer was rejected, at most once per connection.
    private void reject(String report) {
        if (!rejectionReported) {
            rejectionReported = true;
            nextHelloAt = host.time;
            options.reports().accept(report);
        }
    }
}
