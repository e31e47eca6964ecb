package dev.ironwright.invariants.claims.packets;

import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.rows.PacketSet;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.ObservedPart;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// Checks the claims that quantify over one packet and at most one other part of the state,
/// which may be a second packet.
final class PerPacketClaimCheck extends PacketClaimCheck {

    private static final int RESULT_HOLDS = 0;
    private static final int RESULT_VIOLATED = 1;

    private final List<PacketClaim> claims;
    private final boolean quantifiesOverPacketPairs;

    /// The results that the masks do not contain.
    private final PairMap overflowResults = new PairMap();

    /// @param claims claims with the same subject, or claims over two packets
    PerPacketClaimCheck(
            Tables transitionTables,
            @Nullable ObservedPart pairedStatePart,
            List<PacketClaim> claims) {
        super(transitionTables, pairedStatePart);
        assert claims.stream().allMatch(claim -> claim.packetSetPosition() < 0)
                : "the masks ignore the other packets in flight";
        this.claims = List.copyOf(claims);
        quantifiesOverPacketPairs = claims.getFirst().packetPositions().size() == 2;
    }

    @Override
    boolean holdsForPackets(PacketSet packets, Arrival state) {
        return quantifiesOverPacketPairs
                ? holdsForPacketPairs(packets, state)
                : holdsForPackets(pairedValueIdIn(state), packets, state);
    }

    private boolean holdsForPacketPairs(PacketSet packets, Arrival state) {
        var packetsInFlight = state.packets(transitionTables);
        for (int i = 0; i < packets.words(); i++) {
            for (long remainingPacketBits = packets.word(i);
                    remainingPacketBits != 0;
                    remainingPacketBits &= remainingPacketBits - 1) {
                if (!holdsForPackets(
                        Long.SIZE * i + Long.numberOfTrailingZeros(remainingPacketBits),
                        packetsInFlight,
                        state)) {
                    return false;
                }
            }
        }
        for (int i = 0; i < packets.listed(); i++) {
            if (!holdsForPackets(packets.listed(i), packetsInFlight, state)) {
                return false;
            }
        }
        return true;
    }

    @Override
    boolean checkPacket(int pairedValueId, int packetNumber, Arrival state) {
        int cachedResult = overflowResults.get(pairedValueId, packetNumber);
        return cachedResult == PairMap.ABSENT
                ? evaluateAndCache(pairedValueId, packetNumber)
                : cachedResult == RESULT_HOLDS;
    }

    private synchronized boolean evaluateAndCache(int pairedValueId, int packetNumber) {
        int cachedResult = overflowResults.get(pairedValueId, packetNumber);
        if (cachedResult != PairMap.ABSENT || isKnownToPass(pairedValueId, packetNumber)) {
            return cachedResult != RESULT_VIOLATED;
        }
        var packetNumbers = transitionTables.packetNumbers();
        var pairedValue =
                quantifiesOverPacketPairs
                        ? packetNumbers.packet(pairedValueId)
                        : pairedStatePart == null
                                ? null
                                : pairedStatePart.elementValue(pairedValueId);
        boolean claimsHold = true;
        for (int i = 0; claimsHold && i < claims.size(); i++) {
            claimsHold =
                    quantifiesOverPacketPairs
                            ? claims.get(i)
                                    .holdsForPair(
                                            packetNumbers.packet(pairedValueId),
                                            packetNumbers.packet(packetNumber))
                            : claims.get(i)
                                    .holdsForValues(
                                            pairedValue, packetNumbers.packet(packetNumber), null);
        }
        cacheResult(pairedValueId, packetNumber, claimsHold);
        if (quantifiesOverPacketPairs && pairedValueId != packetNumber) {
            cacheResult(packetNumber, pairedValueId, claimsHold);
        }
        return claimsHold;
    }

    private void cacheResult(int pairedValueId, int packetNumber, boolean claimsHold) {
        if (!claimsHold || !recordPass(pairedValueId, packetNumber)) {
            overflowResults.put(
                    pairedValueId, packetNumber, claimsHold ? RESULT_HOLDS : RESULT_VIOLATED);
        }
    }
}
