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
abstract sealed class PacketCheck permits PacketTupleCheck, PacketSetCheck {

    /// The size limit of the masks. Pairs that do not fit are examined again each time.
    private static final int MAX_WORDS = 1 << 22;

    final Tables tables;

    /// The part whose view is the row, or null if there is none.
    final @Nullable ObservedPart subject;

    private final BitMatrix passed = new BitMatrix(MAX_WORDS);

    PacketCheck(Tables tables, @Nullable ObservedPart subject) {
        this.tables = tables;
        this.subject = subject;
    }

    /// Returns true if the claims hold with each of these packets, which are in flight in
    /// `state`.
    abstract boolean holds(PacketSet packets, Arrival state);

    /// Decides a pair that is not in the masks.
    abstract boolean checkPacket(int row, int packet, Arrival state);

    /// Returns the row of the subject in a state.
    final int row(Arrival state) {
        if (subject instanceof ObservedPart.Abstract(var abstraction)) {
            return abstraction.idAfter(state, tables);
        }
        return subject == null ? 0 : subject.view(state.state(), state.state());
    }

    /// Returns true if the claims hold for a row with each of these packets.
    final boolean holds(int row, PacketSet packets, Arrival state) {
        var passingPackets = passed.row(row);
        for (int i = 0; i < packets.words(); i++) {
            long uncheckedPackets =
                    i < passingPackets.length
                            ? packets.word(i) & ~passingPackets[i]
                            : packets.word(i);
            if (uncheckedPackets != 0 && !checkPacketsInWord(row, i, uncheckedPackets, state)) {
                return false;
            }
        }
        for (int i = 0; i < packets.listed(); i++) {
            if (!checkPacket(row, packets.listed(i), state)) {
                return false;
            }
        }
        return true;
    }

    private boolean checkPacketsInWord(int row, int word, long bits, Arrival state) {
        for (long uncheckedPackets = bits;
                uncheckedPackets != 0;
                uncheckedPackets &= uncheckedPackets - 1) {
            if (!checkPacket(
                    row, Long.SIZE * word + Long.numberOfTrailingZeros(uncheckedPackets), state)) {
                return false;
            }
        }
        return true;
    }

    /// Returns true if the masks contain this pair.
    final boolean hasPassed(int row, int packet) {
        return passed.has(row, packet);
    }

    /// Records that a pair holds in every state.
    ///
    /// @return false if the masks have no room for the pair
    final boolean recordPass(int row, int packet) {
        assert Thread.holdsLock(this);
        if (packet < PacketNumbers.BITS) {
            passed.add(row, packet);
        }
        return passed.has(row, packet);
    }
}
