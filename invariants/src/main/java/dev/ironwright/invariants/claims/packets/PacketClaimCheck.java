package dev.ironwright.invariants.claims.packets;

import dev.ironwright.explorer.rows.PacketNumbers;
import dev.ironwright.explorer.rows.PacketSet;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.BitMatrix;
import dev.ironwright.invariants.claims.ObservedPart;

import org.jspecify.annotations.Nullable;

/// Checks claims for each packet in flight with one mask operation.
///
/// A *row* identifies the other values of a tuple, such as a host's state. Each row has a
/// mask of the packets with which the claims are known to hold, so only the remaining packets
/// are examined individually.
abstract sealed class PacketClaimCheck permits PerPacketClaimCheck, PacketSetCheck {

    /// The size limit of the masks. Pairs that do not fit are examined again each time.
    private static final int MAX_MATRIX_WORDS = 1 << 22;

    final Tables transitionTables;

    /// The part whose view is the row, or null if there is none.
    final @Nullable ObservedPart pairedStatePart;

    private final BitMatrix passingPairs = new BitMatrix(MAX_MATRIX_WORDS);

    PacketClaimCheck(Tables transitionTables, @Nullable ObservedPart pairedStatePart) {
        this.transitionTables = transitionTables;
        this.pairedStatePart = pairedStatePart;
    }

    /// Returns true if the claims hold with each of these packets, which are in flight in
    /// `state`.
    abstract boolean holdsForPackets(PacketSet packets, Arrival state);

    /// Decides a pair that is not in the masks.
    abstract boolean checkPacket(int pairedValueId, int packetNumber, Arrival state);

    /// Returns the row of the subject in a state.
    final int pairedValueIdIn(Arrival state) {
        if (pairedStatePart instanceof ObservedPart.AbstractState(var abstraction)) {
            return abstraction.abstractStateIdAfter(state, transitionTables);
        }
        return pairedStatePart == null ? 0 : pairedStatePart.valueId(state.state(), state.state());
    }

    /// Returns true if the claims hold for a row with each of these packets.
    final boolean holdsForPackets(int pairedValueId, PacketSet packets, Arrival state) {
        var passingPacketBits = passingPairs.wordsOfRow(pairedValueId);
        for (int i = 0; i < packets.words(); i++) {
            long uncheckedPacketBits =
                    i < passingPacketBits.length
                            ? packets.word(i) & ~passingPacketBits[i]
                            : packets.word(i);
            if (uncheckedPacketBits != 0
                    && !checkPacketsInWord(pairedValueId, i, uncheckedPacketBits, state)) {
                return false;
            }
        }
        for (int i = 0; i < packets.listed(); i++) {
            if (!checkPacket(pairedValueId, packets.listed(i), state)) {
                return false;
            }
        }
        return true;
    }

    private boolean checkPacketsInWord(
            int pairedValueId, int wordIndex, long packetBits, Arrival state) {
        for (long uncheckedPacketBits = packetBits;
                uncheckedPacketBits != 0;
                uncheckedPacketBits &= uncheckedPacketBits - 1) {
            if (!checkPacket(
                    pairedValueId,
                    Long.SIZE * wordIndex + Long.numberOfTrailingZeros(uncheckedPacketBits),
                    state)) {
                return false;
            }
        }
        return true;
    }

    /// Returns true if the masks contain this pair.
    final boolean isKnownToPass(int pairedValueId, int packetNumber) {
        return passingPairs.isSet(pairedValueId, packetNumber);
    }

    /// Records that a pair holds in every state.
    ///
    /// @return false if the masks have no room for the pair
    final boolean recordPass(int pairedValueId, int packetNumber) {
        assert Thread.holdsLock(this);
        if (packetNumber < PacketNumbers.BITS) {
            passingPairs.set(pairedValueId, packetNumber);
        }
        return passingPairs.isSet(pairedValueId, packetNumber);
    }
}
