package dev.ironwright.invariants.claims.packets;

import dev.ironwright.explorer.ids.IdSequenceCache;
import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.rows.PacketSet;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.CacheSettings;
import dev.ironwright.invariants.claims.ClaimCache;
import dev.ironwright.invariants.claims.ObservedPart;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;

/// Checks a claim with a `Packets` component for one subject, without evaluating it again for
/// every new set of packets.
///
/// The result for a tuple is kept in a [PacketQueryCache]. If the claim reads the entire set, its
/// result is cached for that set only.
final class PacketSetCheck extends PacketClaimCheck {

    private static final int RESULT_HOLDS = 0;
    private static final int RESULT_VIOLATED = 1;

    /// The size limit of the results by set, in 32-bit words.
    private static final int MAX_SET_CACHE_WORDS = 1 << 22;

    private final PacketClaim claim;
    private final ObservedPart observedPacketSet;
    private final boolean quantifiesOverPackets;
    private final boolean cachesPacketQueries;
    private final PacketFilters filters;
    private final PacketQueryCache resultsByQueries;
    private final IdSequenceCache resultsByPacketSet;

    /// @param observedPacketSet the part that the `Packets` component observes
    PacketSetCheck(
            Tables transitionTables,
            @Nullable ObservedPart pairedStatePart,
            ObservedPart observedPacketSet,
            PacketClaim claim,
            CacheSettings settings) {
        super(transitionTables, pairedStatePart);
        this.observedPacketSet = observedPacketSet;
        this.claim = claim;
        cachesPacketQueries = settings.usesCache(ClaimCache.PACKET_SEARCHES);
        quantifiesOverPackets = !claim.packetPositions().isEmpty();
        filters =
                new PacketFilters(
                        transitionTables,
                        claim.evaluator().claimType(),
                        claim.packetSetMessageType());
        resultsByQueries = new PacketQueryCache(transitionTables.optimizations());
        resultsByPacketSet =
                new IdSequenceCache(
                        transitionTables.optimizations().threshold(MAX_SET_CACHE_WORDS, 256));
    }

    /// Returns true if the claim also quantifies over single packets.
    boolean quantifiesOverPackets() {
        return quantifiesOverPackets;
    }

    @Override
    boolean holdsForPackets(PacketSet packets, Arrival state) {
        int pairedValueId = pairedValueIdIn(state);
        return quantifiesOverPackets
                ? holdsForPackets(pairedValueId, packets, state)
                : isKnownToPass(pairedValueId, 0) || checkPacket(pairedValueId, 0, state);
    }

    @Override
    boolean checkPacket(int pairedValueId, int packetNumber, Arrival state) {
        int claimResult =
                resultsByQueries.get(pairedValueId, packetNumber, state.packets(transitionTables));
        if (claimResult == PairMap.ABSENT) {
            claimResult = evaluateRecordingQueries(pairedValueId, packetNumber, state);
        }
        return (claimResult == PacketQueryCache.READS_ALL_PACKETS
                        ? resultForPacketSet(pairedValueId, packetNumber, state)
                        : claimResult)
                == RESULT_HOLDS;
    }

    /// Evaluates the claim and returns a result code. Caches the result together with the
    /// queries, such as filters, that the claim ran on the in-flight packets.
    ///
    /// The claim's arguments are computed before this object is locked, because computing them
    /// may lock `transitionTables`.
    private int evaluateRecordingQueries(int pairedValueId, int packetNumber, Arrival state) {
        var packet = packetWithNumber(packetNumber);
        if (packet != null && !claim.componentAccepts(0, packet)) {
            synchronized (this) {
                var _ =
                        recordPass(pairedValueId, packetNumber)
                                || resultsByQueries.put(
                                        pairedValueId,
                                        packetNumber,
                                        Optional.of(List.of()),
                                        RESULT_HOLDS);
            }
            return RESULT_HOLDS;
        }
        var allPackets =
                (Packets<?>)
                        observedPacketSet.valueInState(
                                state.state(), state.state(), transitionTables);
        var pairedValue =
                pairedStatePart == null ? null : pairedStatePart.elementValue(pairedValueId);
        var packetsInFlight = state.packets(transitionTables);
        synchronized (this) {
            int claimResult =
                    isKnownToPass(pairedValueId, packetNumber)
                            ? RESULT_HOLDS
                            : resultsByQueries.get(pairedValueId, packetNumber, packetsInFlight);
            if (claimResult != PairMap.ABSENT) {
                return claimResult;
            }
            // The symmetry check must see the claim with every set.
            if (claim.evaluator().hasListener() || !cachesPacketQueries) {
                var _ =
                        resultsByQueries.put(
                                pairedValueId, packetNumber, Optional.empty(), RESULT_HOLDS);
                return PacketQueryCache.READS_ALL_PACKETS;
            }
            var recordingList =
                    new QueryRecordingPacketList(
                            transitionTables, filters, allPackets, pairedValue);
            claimResult =
                    claim.holdsForValues(pairedValue, packet, recordingList.asPackets())
                            ? RESULT_HOLDS
                            : RESULT_VIOLATED;
            var queries = recordingList.finishRecording(packetsInFlight);
            boolean holdsForEveryPacketSet =
                    claimResult == RESULT_HOLDS && queries.filter(List::isEmpty).isPresent();
            var _ =
                    holdsForEveryPacketSet && recordPass(pairedValueId, packetNumber)
                            || resultsByQueries.put(
                                    pairedValueId, packetNumber, queries, claimResult);
            return claimResult;
        }
    }

    private int resultForPacketSet(int pairedValueId, int packetNumber, Arrival state) {
        int packetSetId = observedPacketSet.valueId(state.state(), state.state());
        var cacheKey = new IdSequenceCache.IdSequenceKey(3);
        cacheKey.add(pairedValueId);
        cacheKey.add(packetNumber);
        cacheKey.add(packetSetId);
        int claimResult = resultsByPacketSet.get(cacheKey);
        if (claimResult != PairMap.ABSENT) {
            return claimResult;
        }
        var allPackets = (Packets<?>) observedPacketSet.elementValue(packetSetId);
        var pairedValue =
                pairedStatePart == null ? null : pairedStatePart.elementValue(pairedValueId);
        synchronized (this) {
            claimResult = resultsByPacketSet.get(cacheKey);
            if (claimResult == PairMap.ABSENT) {
                claimResult =
                        claim.holdsForValues(
                                        pairedValue, packetWithNumber(packetNumber), allPackets)
                                ? RESULT_HOLDS
                                : RESULT_VIOLATED;
                var _ = resultsByPacketSet.put(cacheKey, claimResult);
            }
            return claimResult;
        }
    }

    private @Nullable Packet<?> packetWithNumber(int packetNumber) {
        return quantifiesOverPackets ? transitionTables.packetNumbers().packet(packetNumber) : null;
    }
}
