package dev.ironwright.explorer.search;

import dev.ironwright.explorer.rows.PacketNumbers;
import dev.ironwright.explorer.rows.PacketSet;
import dev.ironwright.explorer.rows.StepInput;
import dev.ironwright.explorer.tables.Tables;

import java.util.Arrays;

/// Identifies the inbox of one action on the duplicating network by the bits of the packets that
/// it reads, which is faster than finding the inbox's id. An instance belongs to one worker.
final class InboxKeyExtractor {

    private static final int MAX_KEY_BITS = 16;

    private final Tables transitionTables;
    private final int hostIndex;
    private final StepInput.InboxInterner inboxInterner;
    private int[] bitsetWordIndexes = {};
    private long[] readPacketMasks = {};
    private int soleWordIndex = -1;
    private long soleWordMask;
    private int keyBitCount;
    private int knownPacketCount;

    InboxKeyExtractor(
            Tables transitionTables, int hostIndex, StepInput.InboxInterner inboxInterner) {
        this.transitionTables = transitionTables;
        this.hostIndex = hostIndex;
        this.inboxInterner = inboxInterner;
    }

    /// Learns the packets that were discovered since the last call. Returns true if earlier keys
    /// have become invalid.
    boolean indexNewPackets() {
        int oldKeyBitCount = keyBitCount;
        var packetNumbering = transitionTables.packetNumbers();
        for (;
                keyBitCount <= MAX_KEY_BITS && knownPacketCount < packetNumbering.size();
                knownPacketCount++) {
            var numberedPacket = packetNumbering.discovered(knownPacketCount);
            if (transitionTables.channelAt(numberedPacket.channel()).to() == hostIndex
                    && inboxInterner.mayRead(numberedPacket.packet().message())) {
                addReadPacket(numberedPacket.number());
            }
        }
        soleWordIndex = bitsetWordIndexes.length == 1 ? bitsetWordIndexes[0] : -1;
        soleWordMask = bitsetWordIndexes.length == 1 ? readPacketMasks[0] : 0;
        return keyBitCount != oldKeyBitCount;
    }

    private void addReadPacket(int packetNumber) {
        if (packetNumber >= PacketNumbers.BITS) {
            keyBitCount = MAX_KEY_BITS + 1;
            return;
        }
        if (bitsetWordIndexes.length == 0
                || bitsetWordIndexes[bitsetWordIndexes.length - 1] != packetNumber >>> 6) {
            bitsetWordIndexes = Arrays.copyOf(bitsetWordIndexes, bitsetWordIndexes.length + 1);
            readPacketMasks = Arrays.copyOf(readPacketMasks, bitsetWordIndexes.length);
            bitsetWordIndexes[bitsetWordIndexes.length - 1] = packetNumber >>> 6;
        }
        readPacketMasks[readPacketMasks.length - 1] |= 1L << packetNumber;
        keyBitCount++;
    }

    /// Returns true if the action reads too many packets for a key.
    boolean exceedsKeyWidth() {
        return keyBitCount > MAX_KEY_BITS;
    }

    /// Returns a key that determines the inbox.
    int inboxKey(PacketSet packetsInFlight) {
        if (soleWordIndex >= 0) {
            return (int) Long.compress(packetsInFlight.word(soleWordIndex), soleWordMask);
        }
        long inboxKey = 0;
        for (int i = 0; i < bitsetWordIndexes.length; i++) {
            inboxKey =
                    inboxKey << Long.bitCount(readPacketMasks[i])
                            | Long.compress(
                                    packetsInFlight.word(bitsetWordIndexes[i]), readPacketMasks[i]);
        }
        return (int) inboxKey;
    }
}
