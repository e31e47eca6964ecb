package dev.ironwright.explorer.rows;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;

/// A reusable set of packets, as the bits that [PacketNumbers] assigns. Packets that have no bit
/// are listed individually.
public final class PacketSet {

    private static final long[] EMPTY_BITSET = {};
    private static final int[] NO_PACKET_NUMBERS = {};

    private long[] bitsetWords = EMPTY_BITSET;
    private int[] overflowPacketNumbers = NO_PACKET_NUMBERS;
    private int overflowCount;

    /// The content id of each channel whose packets the set holds, or null if that is unknown.
    private int @Nullable [] contentIdByChannel;

    /// Returns the number of words in the bit set.
    public int words() {
        return bitsetWords.length;
    }

    /// Returns the bits of the packets from `64 * index` on.
    public long word(int wordIndex) {
        return wordIndex < bitsetWords.length ? bitsetWords[wordIndex] : 0;
    }

    /// Returns the number of packets that have no bit.
    public int listed() {
        return overflowCount;
    }

    /// Returns the number of the `overflowIndex`-th packet that has no bit.
    public int listed(int overflowIndex) {
        return overflowPacketNumbers[overflowIndex];
    }

    /// Returns the words for the caller to overwrite, and removes all listed packets.
    long[] resetForOverwrite(int wordCount) {
        if (wordCount != bitsetWords.length) {
            bitsetWords = new long[wordCount];
        }
        overflowCount = 0;
        contentIdByChannel = null;
        return bitsetWords;
    }

    /// Returns the ids that [#setContentIds] stored, for the caller to update along with the
    /// bits, or null if the set has been changed otherwise.
    int @Nullable [] contentIdByChannel() {
        return contentIdByChannel;
    }

    void setContentIds(int[] contentIds) {
        contentIdByChannel = contentIds;
    }

    void flipBits(int wordIndex, long packetMask) {
        bitsetWords[wordIndex] ^= packetMask;
    }

    /// Adds the packets that are in a channel's content `newContentId` but not in `oldContentId`.
    public void addDifference(Channel channel, int newContentId, int oldContentId) {
        contentIdByChannel = null;
        channel.contentMasks().addDifference(newContentId, oldContentId, this);
    }

    public void clear() {
        for (int i = 0; i < bitsetWords.length; i++) {
            bitsetWords[i] = 0;
        }
        overflowCount = 0;
        contentIdByChannel = null;
    }

    void addBits(int wordIndex, long packetMask) {
        if (wordIndex >= bitsetWords.length) {
            bitsetWords = Arrays.copyOf(bitsetWords, wordIndex + 1);
        }
        bitsetWords[wordIndex] |= packetMask;
    }

    void addOverflowPacket(int packetNumber) {
        if (overflowCount == overflowPacketNumbers.length) {
            overflowPacketNumbers = Arrays.copyOf(overflowPacketNumbers, 2 * overflowCount + 2);
        }
        overflowPacketNumbers[overflowCount++] = packetNumber;
    }
}
