package dev.ironwright.runtime;

import dev.ironwright.runtime.internal.host.PeerMachines;

import java.util.Set;
import java.util.function.Consumer;

/// The queue limits and warning handler of a [HostLoop].
///
/// @param packetsPerTurn the packets processed per turn, counted separately for servers and
///   clients
/// @param clientPackets the capacity of the client packet queue; clients retry dropped packets
/// @param bytesPerPeer the capacity of each peer's queue of unacknowledged messages
/// @param admitted the incarnations allowed to replace a server that lost its data directory
/// @param reports receives warnings, one line each
/// @param hasPredecessor whether a server without data waits for the state of another cluster
/// @param peerMachines consulted before the data is converted for another state machine
public record LoopOptions(
        int packetsPerTurn,
        int clientPackets,
        long bytesPerPeer,
        Set<Long> admitted,
        Consumer<String> reports,
        boolean hasPredecessor,
        PeerMachines peerMachines) {

    public LoopOptions {
        admitted = Set.copyOf(admitted);
        if (packetsPerTurn < 1 || clientPackets < 1 || bytesPerPeer < 1) {
            throw new IllegalArgumentException(
                    ("packetsPerTurn (%s), clientPackets (%s) and bytesPerPeer (%s)"
                                    + " must all be positive")
                            .formatted(packetsPerTurn, clientPackets, bytesPerPeer));
        }
    }

    /// Returns a copy with the given capacity for each peer's queue.
    public LoopOptions withBytesPerPeer(long queueCapacityBytes) {
        return new LoopOptions(
                packetsPerTurn,
                clientPackets,
                queueCapacityBytes,
                admitted,
                reports,
                hasPredecessor,
                peerMachines);
    }

    /// Returns a copy for a server whose cluster continues another, or does not.
    public LoopOptions withPredecessor(boolean isSuccessor) {
        return new LoopOptions(
                packetsPerTurn,
                clientPackets,
                bytesPerPeer,
                admitted,
                reports,
                isSuccessor,
                peerMachines);
    }

    LoopOptions withPeerMachines(PeerMachines peerMachines) {
        return new LoopOptions(
                packetsPerTurn,
                clientPackets,
                bytesPerPeer,
                admitted,
                reports,
                hasPredecessor,
                peerMachines);
    }

    /// Returns the defaults: 256 packets per turn, 10,000 queued client packets and 64 MiB per
    /// peer.
    public static LoopOptions defaults(Consumer<String> warningSink) {
        return new LoopOptions(
                256, 10_000, 64L << 20, Set.of(), warningSink, false, PeerMachines.NO_PEERS);
    }
}
