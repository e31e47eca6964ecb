package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.internal.status.ServerLog;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Keeps a server from serving until it is known to belong to the cluster at its addresses.
///
/// A server without data cannot tell a new cluster from a lost disk, and neither can a majority
/// of them. It therefore waits, without taking a step or completing a [Handshake], until:
///
/// - it has met every other server, and none has data;
/// - a server that has data accepts it; or
/// - the operator creates the cluster.
///
/// A server with data never waits, unless most servers belong to another cluster. One that is to
/// continue another cluster waits only for that cluster's state; see [Succession].
public final class ClusterFormation {

    /// Marks a waiting server's data. It is stored in place of the server's own incarnation, which
    /// is otherwise 0, as in all data of earlier releases.
    private static final long WAITING_MARK = 1;

    /// How long a server waits before it logs the reason, in milliseconds.
    private static final long LOG_DELAY_MILLIS = 3000;

    private final DurableHost host;

    /// The incarnations of the waiting peers that this server has met. They are not stored, so a
    /// peer may still start again with another directory.
    private final Map<Peer, Long> metIncarnations = new LinkedHashMap<>();

    private boolean hasRecoveredData;
    private boolean hasJoined;
    private boolean hasPredecessor;
    private boolean isOutnumbered;
    private long logAtMillis = -1;

    ClusterFormation(DurableHost host) {
        this.host = host;
    }

    /// Reports that recovery has found a snapshot or a journal frame.
    void onDataRecovered() {
        hasRecoveredData = true;
    }

    /// Returns whether this server belongs to no cluster yet.
    public boolean isWaiting() {
        return !hasJoined
                && (host.peers().size() > 1 || hasPredecessor)
                && (!hasRecoveredData || isMarked());
    }

    /// Declares that this cluster continues another. Call it before the recovery.
    public void expectPredecessor() {
        hasPredecessor = true;
    }

    /// Returns whether this server waits for the state of its predecessor.
    public boolean awaitsPredecessor() {
        return hasPredecessor && isWaiting();
    }

    /// Returns whether a snapshot is from a time when this server waited for its predecessor.
    boolean awaitedPredecessorIn(byte[] snapshot) throws IOException {
        return hasPredecessor
                && HostSnapshot.parse(snapshot, host.peers().size())
                                .peerStates()
                                .get(host.selfPeer().serverIndex)
                                .incarnation()
                        == WAITING_MARK;
    }

    void joinAsSuccessor() {
        hasPredecessor = false;
        join();
    }

    private boolean isMarked() {
        return host.selfPeer().incarnation == WAITING_MARK;
    }

    /// Marks the data of a waiting server. Call it before anything is stored, because a restart
    /// takes unmarked data for a history.
    public void markIfWaiting() {
        if (isWaiting() && !isMarked()) {
            host.recordIncarnation(host.selfPeer(), WAITING_MARK);
        }
    }

    /// Records that a peer waits too, and joins the cluster if it is the last.
    public void meet(HostName peerName, long incarnation) {
        var peer = Objects.requireNonNull(host.peer(peerName));
        assert isWaiting() && peer != host.selfPeer();
        metIncarnations.put(peer, incarnation);
        if (unmetPeers().isEmpty()) {
            // Any of them may now join and vote, so the loss of its disk must be recognized.
            metIncarnations.forEach(host::recordIncarnation);
            join();
        }
    }

    /// Forgets a peer that has connected again, possibly with another directory.
    void forget(Peer peer) {
        metIncarnations.remove(peer);
    }

    /// Ends the wait, if there is one.
    public void join() {
        assert !awaitsPredecessor() : "an empty state would replace that of the predecessor";
        if (isMarked()) {
            host.recordIncarnation(host.selfPeer(), 0);
        }
        hasJoined = true;
    }

    /// Records whether a peer's last hello came from another cluster.
    void setFromOtherCluster(Peer peer, boolean isFromOtherCluster) {
        peer.isFromOtherCluster = isFromOtherCluster;
        isOutnumbered = 2 * peersOfOtherClusters().size() > host.peers().size();
    }

    /// Returns the names of the peers whose last hello came from another cluster.
    public List<String> peersOfOtherClusters() {
        return host.peers().stream()
                .filter(peer -> peer.isFromOtherCluster)
                .map(peer -> peer.name.toString())
                .toList();
    }

    /// Returns whether most servers belong to another cluster. This server then keeps running,
    /// because its history may be the longer one, but clients must not see both.
    public boolean isOutnumbered() {
        return isOutnumbered;
    }

    public boolean allowsSteps() {
        return !isOutnumbered && !isWaiting();
    }

    /// Returns why the host may take no step, if it may not.
    public Optional<String> problem() {
        if (awaitsPredecessor()) {
            return Optional.of("waits for a move");
        }
        if (isWaiting()) {
            return Optional.of("new cluster waits for " + unmetPeers());
        }
        return isOutnumbered ? Optional.of("majority is another cluster") : Optional.empty();
    }

    private String unmetPeers() {
        return host.peers().stream()
                .filter(peer -> peer != host.selfPeer() && !metIncarnations.containsKey(peer))
                .map(peer -> peer.name.toString())
                .collect(Collectors.joining(", "));
    }

    /// Logs once why this server waits, if that lasts longer than its peers need to start.
    public void logLongWait(Consumer<String> log) {
        if (logAtMillis < 0) {
            logAtMillis = host.timeMillis + LOG_DELAY_MILLIS;
        } else if (isWaiting() && !hasPredecessor && logAtMillis <= host.timeMillis) {
            logAtMillis = Long.MAX_VALUE;
            ServerLog.info(
                    log,
                    "has no data, and serves only once it has met %s. Start the missing servers. If this cluster has never held data, the create command starts it without them."
                            .formatted(unmetPeers()));
        }
    }
}
