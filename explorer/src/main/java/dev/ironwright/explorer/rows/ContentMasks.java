package dev.ironwright.explorer.rows;

import com.google.common.collect.ObjectArrays;
import com.google.common.primitives.Ints;

import java.util.Arrays;

/// The packets of each content of one channel, as bits of a [PacketSet]. Reads take no lock.
final class ContentMasks {

    private static final int[] NONE = {};

    private final Object lock;
    private volatile Columns columns = new Columns(NONE, new long[0][], new int[0][], 16);

    /// The masks, stored by word so that a lookup reads one flat array.
    ///
    /// @param words the index in a [PacketSet] of each column
    /// @param masks the bits of each content, by column
    /// @param listed the packets without a bit of each content; empty if no content has any
    /// @param capacity the number of contents that fit
    @SuppressWarnings("ArrayRecordComponent")
    private record Columns(int[] words, long[][] masks, int[][] listed, int capacity) {

        int column(int wordIndex) {
            for (int i = 0; i < words.length; i++) {
                if (words[i] == wordIndex) {
                    return i;
                }
            }
            return -1;
        }

        int[] listed(int content) {
            return content < listed.length && listed[content] != null ? listed[content] : NONE;
        }
    }

    ContentMasks(Object lock) {
        this.lock = lock;
    }

    /// Makes room for the next content. The caller must hold the lock on the tables.
    void reserve(int content) {
        assert Thread.holdsLock(lock);
        var current = columns;
        if (content == current.capacity) {
            var masks = new long[current.masks.length][];
            for (int i = 0; i < masks.length; i++) {
                masks[i] = Arrays.copyOf(current.masks[i], 2 * content);
            }
            columns = new Columns(current.words, masks, current.listed, 2 * content);
        }
    }

    /// Adds a packet to a content that is not published yet. The caller must hold the lock on the
    /// tables.
    void add(int content, int number) {
        assert Thread.holdsLock(lock);
        var current = columns;
        if (number >= PacketNumbers.BITS) {
            var listedByContent =
                    content < current.listed.length
                            ? current.listed
                            : Arrays.copyOf(current.listed, current.capacity);
            var existingList = current.listed(content);
            listedByContent[content] =
                    Ints.contains(existingList, number)
                            ? existingList
                            : Ints.concat(existingList, new int[] {number});
            columns = new Columns(current.words, current.masks, listedByContent, current.capacity);
            return;
        }
        if (current.column(number >>> 6) < 0) {
            var words = Ints.concat(current.words, new int[] {number >>> 6});
            current =
                    new Columns(
                            words,
                            ObjectArrays.concat(current.masks, new long[current.capacity]),
                            current.listed,
                            current.capacity);
            columns = current;
        }
        current.masks[current.column(number >>> 6)][content] |= 1L << number;
    }

    /// Adds the packets of a content to a set.
    void addAll(int content, PacketSet into) {
        var current = columns;
        for (int i = 0; i < current.words.length; i++) {
            into.addBits(current.words[i], current.masks[i][content]);
        }
        if (current.listed.length > 0) {
            for (int number : current.listed(content)) {
                into.addListed(number);
            }
        }
    }

    /// Replaces the packets of one content in a set by those of another. Returns false, and leaves
    /// the set undefined, if it lacks a word or some packet has no bit.
    boolean replace(int oldContent, int newContent, PacketSet packets) {
        var current = columns;
        for (int i = 0; i < current.words.length; i++) {
            if (current.words[i] >= packets.words()) {
                return false;
            }
            packets.flipBits(
                    current.words[i], current.masks[i][oldContent] ^ current.masks[i][newContent]);
        }
        return current.listed.length == 0;
    }

    /// Adds the packets that are in the content `newContent` but not in `oldContent` to a set.
    void addDifference(int newContent, int oldContent, PacketSet into) {
        var current = columns;
        for (int i = 0; i < current.words.length; i++) {
            into.addBits(
                    current.words[i], current.masks[i][newContent] & ~current.masks[i][oldContent]);
        }
        for (int number : current.listed(newContent)) {
            if (!Ints.contains(current.listed(oldContent), number)) {
                into.addListed(number);
            }
        }
    }
}
