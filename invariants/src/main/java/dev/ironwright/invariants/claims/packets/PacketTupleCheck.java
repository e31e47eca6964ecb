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
final class PacketTupleCheck extends PacketCheck {

    private static final int HOLDS = 0;
    private static final int VIOLATED = 1;

    private final List<PacketClaim> claims;
    private final boolean quantifiesOverPacketPairs;

    /// The results that the masks do not contain.
    private final PairMap resultsOutsideMasks = new PairMap();

    /// @param claims claims with the same subject, or claims over two packets
    PacketTupleCheck(Tables tables, @Nullable ObservedPart subject, List<PacketClaim> claims) {
        super(tables, subject);
        assert claims.stream().allMatch(claim -> claim.setPosition() < 0)
                : "the masks ignore the other packets in flight";
        this.claims = List.copyOf(claims);
        quantifiesOverPacketPairs = claims.getFirst().packetPositions().size() == 2;
    }

    @Override
    boolean holds(PacketSet packets, Arrival state) {
        return quantifiesOverPacketPairs
                ? holdsInPairs(packets, state)
                : holds(row(state), packets, state);
    }

    private boolean holdsInPairs(PacketSet packets, Arrival state) {
        var packetsInFlight = state.packets(tables);
        for (int i = 0; i < packets.words(); i++) {
            for (long bits = packets.word(i); bits != 0; bits &= bits - 1) {
                if (!holds(
                        Long.SIZE * i + Long.numberOfTrailingZeros(bits), packetsInFlight, state)) {
                    return false;
                }
            }
        }
        for (int i = 0; i < packets.listed(); i++) {
            if (!holds(packets.listed(i), packetsInFlight, state)) {
                return false;
            }
        }
        return true;
    }

    @Override
    boolean checkPacket(int row, int packet, Arrival state) {
        int cachedResult = resultsOutsideMasks.get(row, packet);
        return cachedResult == PairMap.ABSENT ? evaluate(row, packet) : cachedResult == HOLDS;
    }

    private synchronized boolean evaluate(int row, int packet) {
        int cachedResult = resultsOutsideMasks.get(row, packet);
        if (cachedResult != PairMap.ABSENT || hasPassed(row, packet)) {
            return cachedResult != VIOLATED;
        }
        var packetNumbers = tables.packetNumbers();
        var subjectValue =
                quantifiesOverPacketPairs
                        ? packetNumbers.packet(row)
                        : subject == null ? null : subject.value(row);
        boolean holds = true;
        for (int i = 0; holds && i < claims.size(); i++) {
            holds =
                    quantifiesOverPacketPairs
                            ? claims.get(i)
                                    .holdsForPair(
                                            packetNumbers.packet(row), packetNumbers.packet(packet))
                            : claims.get(i).holds(subjectValue, packetNumbers.packet(packet), null);
        }
        store(row, packet, holds);
        if (quantifiesOverPacketPairs && row != packet) {
            store(packet, row, holds);
        }
        return holds;
    }

    private void store(int row, int packet, boolean holds) {
        if (!holds || !recordPass(row, packet)) {
            resultsOutsideMasks.put(row, packet, holds ? HOLDS : VIOLATED);
        }
    }
}
