package dev.ironwright.explorer.rows;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;

/// A reusable set of packets, as the bits that [PacketNumbers] assigns. Packets that have no bit
/// are listed individually.
public final class PacketSet {

    private static final long[] NO_WORDS = {};
    private static final int[] NO_NUMBERS = {};

    private long[] words = NO_WORDS;
    private int[] listedNumbers = NO_NUMBERS;
    private int listedCount;

    /// The content id of each channel whose packets the set holds, or null if that is unknown.
    private int @Nullable [] contents;

    /// Returns the number of words in the bit set.
    public int words() {
        return words.length;
    }

    /// Returns the bits of the packets from `64 * index` on.
    public long word(int index) {
        return index < words.length ? words[index] : 0;
    }

    /// Returns the number of packets that have no bit.
    public int listed() {
        return listedCount;
    }

    /// Returns the number of the `i`-th packet that has no bit.
    public int listed(int i) {
        return listedNumbers[i];
    }

    /// Returns the words for the caller to overwrite, and removes all listed packets.
    long[] overwrite(int length) {
        if (length != words.length) {
            words = new long[length];
        }
        listedCount = 0;
        contents = null;
        return words;
    }

    /// Returns the ids that [#setContents] stored, for the caller to update along with the bits, or
    /// null if the set has been changed otherwise.
    int @Nullable [] contents() {
        return contents;
    }

    void setContents(int[] ids) {
        contents = ids;
    }

    void flipBits(int wordIndex, long bits) {
        words[wordIndex] ^= bits;
    }

    /// Adds the packets that are in a channel's content `newContent` but not in `oldContent`.
    public void addDifference(Channel channel, int newContent, int oldContent) {
        contents = null;
        channel.masks().addDifference(newContent, oldContent, this);
    }

    public void clear() {
        for (int i = 0; i < words.length; i++) {
            words[i] = 0;
        }
        listedCount = 0;
        contents = null;
    }

    void addBits(int wordIndex, long bits) {
        if (wordIndex >= words.length) {
            words = Arrays.copyOf(words, wordIndex + 1);
        }
        words[wordIndex] |= bits;
    }

    void addListed(int number) {
        if (listedCount == listedNumbers.length) {
            listedNumbers = Arrays.copyOf(listedNumbers, 2 * listedCount + 2);
        }
        listedNumbers[listedCount++] = number;
    }
}
