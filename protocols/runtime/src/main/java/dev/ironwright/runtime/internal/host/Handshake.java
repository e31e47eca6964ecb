package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.HostStoppedException;
import dev.ironwright.runtime.LoopOptions;
import dev.ironwright.runtime.internal.schema.IdentityKeys;
import dev.ironwright.runtime.internal.status.ServerLog;
import dev.ironwright.runtime.internal.status.WarningSink;

import java.util.Locale;
import java.util.Objects;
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

    private static final String OTHER_CLUSTER =
            "its data directory belongs to another cluster. Either cluster may have the longer"
                + " history, so keep all directories, and see \"Cluster identity\" in the manual.";

    private final DurableHost host;
    private final Peer peer;
    private final long ownIncarnation;
    private final LoopOptions options;

    /// This side's random connection ID, or 0 before the first connection.
    private int connectionId;

    /// The peer's connection ID, or 0 if unknown.
    private int peerConnectionId;

    private long peerReportedIncarnation;
    private boolean isComplete;

    /// Whether the last hello reported that this server belongs to no cluster yet.
    private boolean hasReportedWaiting;

    /// Why the peer was rejected on this connection.
    private Optional<String> rejection = Optional.empty();

    private long nextHelloAtMillis = Long.MAX_VALUE;

    /// The peer's known progress when this connection opened.
    private long ackedSequenceAtOpen;

    private long receivedSequenceAtOpen;

    public Handshake(DurableHost host, Peer peer, long ownIncarnation, LoopOptions options) {
        this.host = host;
        this.peer = peer;
        this.ownIncarnation = ownIncarnation;
        this.options = options;
    }

    /// Restarts the handshake for a new connection.
    void restart() {
        connectionId = ThreadLocalRandom.current().nextInt() | 1;
        peerConnectionId = 0;
        isComplete = false;
        rejection = Optional.empty();
        host.formation.forget(peer);
        nextHelloAtMillis = host.timeMillis;
        ackedSequenceAtOpen = peer.lastAckedSequence;
        receivedSequenceAtOpen = peer.lastReceivedSequence;
    }

    boolean isComplete() {
        return isComplete;
    }

    /// Returns true if a hello starts another handshake with the ID that has completed this one.
    boolean isSupersededBy(Hello hello) {
        return isComplete && hello.connectionId() != peerConnectionId;
    }

    Optional<String> rejection() {
        return isComplete ? Optional.empty() : rejection;
    }

    /// Returns true if a frame belongs to this connection. A stale ID triggers a new hello,
    /// because the peer may have acted on an old one.
    boolean isCurrentConnection(int echoedConnectionId) {
        if (echoedConnectionId != connectionId && connectionId != 0) {
            nextHelloAtMillis = host.timeMillis;
        }
        return isComplete && echoedConnectionId == connectionId;
    }

    /// Returns the peer's connection ID, which every frame to it must echo.
    int peerConnectionId() {
        return peerConnectionId;
    }

    boolean isHelloDue() {
        return nextHelloAtMillis <= host.timeMillis
                || (hasReportedWaiting && !host.formation.isWaiting());
    }

    Hello nextHello() {
        hasReportedWaiting = host.formation.isWaiting();
        nextHelloAtMillis = isComplete ? Long.MAX_VALUE : host.timeMillis + RETRY_MILLIS;
        boolean peerWasReplaced =
                peerReportedIncarnation != peer.incarnation
                        && options.admitted().contains(peerReportedIncarnation);
        return new Hello(
                connectionId,
                peerConnectionId,
                isComplete,
                ownIncarnation,
                peerWasReplaced ? 0 : peer.incarnation,
                peerWasReplaced ? 0 : peer.outbox.endSequence() - 1,
                peerWasReplaced ? 0 : peer.lastReceivedSequence,
                peerWasReplaced ? 0 : peer.lastAckedSequence,
                PeerProfile.of(host, ownIncarnation));
    }

    /// Processes a hello and returns true if it completes the handshake.
    ///
    /// @throws HostStoppedException if it shows that this server has lost data
    boolean receive(Hello hello) {
        if (connectionId == 0) {
            return false;
        }
        peerReportedIncarnation = hello.senderIncarnation();
        if (hello.connectionId() != peerConnectionId) {
            peerConnectionId = hello.connectionId();
            isComplete = false;
            nextHelloAtMillis = host.timeMillis;
        }
        if (hello.echoedConnectionId() != connectionId) {
            nextHelloAtMillis = host.timeMillis;
            return false;
        }
        boolean completesHandshake = !isComplete;
        if (completesHandshake) {
            // Until a successor has its state, it cannot tell whether it is compatible.
            if (host.formation.awaitsPredecessor() || hello.profile().awaitsPredecessor()) {
                checkOwnDataLoss(hello);
                return false;
            }
            if (!isPeerCompatible(hello) || keepsWaitingAfter(hello)) {
                return false;
            }
            checkOwnDataLoss(hello);
            if (!tryAcceptPeer(hello)) {
                return false;
            }
            isComplete = true;
            host.formation.join();
            recordMemberIncarnations(hello.profile());
            host.time.onPeerAccepted(peer, hello.profile().settings());
            host.spare.onPeerAccepted(UpgradeBaseline.in(hello.profile().settings()));
            ServerLog.info(options.reports(), "connected to " + peer.name);
        }
        nextHelloAtMillis = hello.isHandshakeComplete() ? Long.MAX_VALUE : host.timeMillis;
        return completesHandshake;
    }

    /// Returns whether neither server belongs to a cluster, and another is still missing.
    private boolean keepsWaitingAfter(Hello hello) {
        if (!host.formation.isWaiting() || !hello.profile().isWaiting()) {
            return false;
        }
        host.formation.meet(peer.name, hello.senderIncarnation());
        return host.formation.isWaiting();
    }

    /// Returns whether the peer has the same cluster identity, code and parameters as this
    /// server, and reports a rejection if not.
    private boolean isPeerCompatible(Hello hello) {
        var profile = PeerProfile.of(host, ownIncarnation);
        host.formation.setFromOtherCluster(
                peer,
                profile.isFromOtherCluster(hello.profile())
                        && !options.admitted().contains(hello.senderIncarnation()));
        var rejectionReason =
                peer.isFromOtherCluster
                        ? Optional.of(OTHER_CLUSTER)
                        : profile.findIncompatibility(hello.profile(), host.setup().code())
                                .map(reason -> reason + machineAdvice(profile, hello))
                                .or(() -> findUpgradeConflict(profile, hello))
                                .or(() -> host.time.findEpochConflict(hello.profile().settings()));
        var kind =
                peer.isFromOtherCluster ? WarningSink.Kind.OTHER_CLUSTER : WarningSink.Kind.OTHER;
        rejectionReason.ifPresent(
                reason -> reportRejection(kind, "%s is rejected: %s".formatted(peer.name, reason)));
        // An epoch that can still change is no reason to reject a peer, but only to wait for it.
        return rejectionReason.isEmpty() && host.time.hasSameEpoch(hello.profile().settings());
    }

    /// An operator who restarts a service one server at a time must not continue with this jar.
    private String machineAdvice(PeerProfile profile, Hello hello) {
        var key = IdentityKeys.CODE_DIGEST;
        return MachineMonitor.serviceIn(host.host).isEmpty()
                        || Objects.equals(
                                profile.settings().get(key), hello.profile().settings().get(key))
                ? ""
                : " To change the machine one server at a time, the new jar must call"
                        + " upgradingFrom; see \"Upgrading a running service\" in the manual.";
    }

    /// A wiped directory has forgotten its upgrades too. That is left to the checks for lost data,
    /// which name the cause and stop the wiped server.
    private Optional<String> findUpgradeConflict(PeerProfile profile, Hello hello) {
        boolean hasSameRole = peer.name.role().equals(host.selfPeer().name.role());
        if (isOwnDirectoryUnexpected(hello) || isPeerDirectoryUnexpected(hello)) {
            return Optional.empty();
        }
        if (host.time.hasOtherTermBase(hello.profile().settings())) {
            return Optional.of(
                    "only one of the two servers has the state of a predecessor. Start a server"
                            + " that has no data with the line predecessor in its configuration.");
        }
        var conflict = profile.findUpgradeConflict(hello.profile(), hasSameRole);
        var peerBaseline = UpgradeBaseline.in(hello.profile().settings());
        host.upgradeGate.onBaseline(peer, host.upgradeBaseline, peerBaseline, conflict.isEmpty());
        return conflict;
    }

    private boolean isOwnDirectoryUnexpected(Hello hello) {
        return hello.receiverIncarnation() != 0 && hello.receiverIncarnation() != ownIncarnation;
    }

    private boolean isPeerDirectoryUnexpected(Hello hello) {
        return peer.incarnation != 0
                && hello.senderIncarnation() != peer.incarnation
                && !options.admitted().contains(hello.senderIncarnation());
    }

    /// Records the data directory IDs that the peer reports for other cluster members, unless
    /// they are already known. If a member later connects with a different ID, this server can
    /// tell that the member has lost its disk.
    private void recordMemberIncarnations(PeerProfile profile) {
        for (var member : host.peers()) {
            long reportedIncarnation =
                    member.serverIndex < profile.memberIncarnations().size()
                            ? profile.memberIncarnations().get(member.serverIndex)
                            : 0;
            if (member != host.selfPeer() && member.incarnation == 0 && reportedIncarnation != 0) {
                host.recordIncarnation(member, reportedIncarnation);
            }
        }
    }

    private void checkOwnDataLoss(Hello hello) {
        if (isOwnDirectoryUnexpected(hello)) {
            throw new HostStoppedException(
                    String.format(
                            Locale.ROOT,
                            "this server has lost data: %s expects its data directory to have ID"
                                + " %016x, not %016x. Start it with the directory that has that ID."
                                + " %s",
                            peer.name,
                            hello.receiverIncarnation(),
                            ownIncarnation,
                            remedyFor(host.selfPeer())));
        }
        boolean isKnownIncarnation = hello.senderIncarnation() == peer.incarnation;
        if (isKnownIncarnation
                && (hello.lastReceivedSequence() >= peer.outbox.endSequence()
                        || hello.lastAckedSequence() > peer.lastReceivedSequence)) {
            throw new HostStoppedException(
                    ("this server has lost data: its data directory is older than its"
                                    + " last exchange with %s. Start it with the newest copy of the"
                                    + " directory. %s")
                            .formatted(peer.name, remedyFor(host.selfPeer())));
        }
    }

    private boolean tryAcceptPeer(Hello hello) {
        if (peer.incarnation == 0) {
            host.recordIncarnation(peer, hello.senderIncarnation());
            return true;
        }
        if (isPeerDirectoryUnexpected(hello)) {
            return rejectForDataLoss(
                    String.format(
                            Locale.ROOT,
                            "its data directory has ID %016x instead of %016x. Start it with its"
                                    + " previous data directory. %s",
                            hello.senderIncarnation(),
                            peer.incarnation,
                            remedyFor(peer)));
        }
        if (hello.senderIncarnation() != peer.incarnation) {
            host.admitIncarnation(peer, hello.senderIncarnation());
            return true;
        }
        if (hello.lastReceivedSequence() < ackedSequenceAtOpen
                || hello.lastSentSequence() < receivedSequenceAtOpen) {
            return rejectForDataLoss(
                    "its data directory is an old copy. Start it with the newest one. "
                            + remedyFor(peer));
        }
        return true;
    }

    private String remedyFor(Peer lostServer) {
        return Rebuilding.remedy(host.setup(), lostServer.name);
    }

    private boolean rejectForDataLoss(String reason) {
        reportRejection(
                WarningSink.Kind.OTHER,
                "%s has lost data and is rejected: %s".formatted(peer.name, reason));
        return false;
    }

    void reject(Hello.OtherReleaseException cause) {
        reportRejection(
                WarningSink.Kind.OTHER,
                "%s is rejected: %s".formatted(peer.name, cause.getMessage()));
    }

    /// Reports why the peer was rejected, at most once per connection.
    private void reportRejection(WarningSink.Kind kind, String rejectionMessage) {
        if (rejection.isEmpty()) {
            rejection = Optional.of(rejectionMessage);
            nextHelloAtMillis = host.timeMillis;
            WarningSink.report(options.reports(), kind, rejectionMessage);
        }
    }
}
