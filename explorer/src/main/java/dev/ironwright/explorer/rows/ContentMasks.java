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

        int column(int word) {
            for (int i = 0; i < words.length; i++) {
                if (words[i] == word) {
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
        var now = columns;
        if (content == now.capacity) {
            var masks = new long[now.masks.length][];
            for (int i = 0; i < masks.length; i++) {
                masks[i] = Arrays.copyOf(now.masks[i], 2 * content);
            }
            columns = new Columns(now.words, masks, now.listed, 2 * content);
        }
    }

    /// Adds a packet to a content that is not published yet. The caller must hold the lock on the
    /// tables.
    void add(int content, int number) {
        assert Thread.holdsLock(lock);
        var now = columns;
        if (number >= PacketNumbers.BITS) {
            var listed =
                    content < now.listed.length
                            ? now.listed
                            : Arrays.copyOf(now.listed, now.capacity);
            var known = now.listed(content);
            listed[content] =
                    Ints.contains(known, number) ? known : Ints.concat(known, new int[] {number});
            columns = new Columns(now.words, now.masks, listed, now.capacity);
            return;
        }
        if (now.column(number >>> 6) < 0) {
            var words = Ints.concat(now.words, new int[] {number >>> 6});
            now =
                    new Columns(
                            words,
                            ObjectArrays.concat(now.masks, new long[now.capacity]),
                            now.listed,
                            now.capacity);
            columns = now;
        }
        now.masks[now.column(number >>> 6)][content] |= 1L << number;
    }

    /// Adds the packets of a content to a set.
    void addAll(int content, PacketSet into) {
        var now = columns;
        for (int i = 0; i < now.words.length; i++) {
            into.addBits(now.words[i], now.masks[i][content]);
        }
        if (now.listed.length > 0) {
            for (int number : now.listed(content)) {
                into.addListed(number);
            }
        }
    }

    /// Replaces the packets of one content in a set by those of another. Returns false, and leaves
    /// the set undefined, if it lacks a word or some packet has no bit.
    boolean replace(int earlier, int later, PacketSet in) {
        var now = columns;
        for (int i = 0; i < now.words.length; i++) {
            if (now.words[i] >= in.words()) {
                return false;
            }
            in.flipBits(now.words[i], now.masks[i][earlier] ^ now.masks[i][later]);
        }
        return now.listed.length == 0;
    }

    /// Adds the packets that are in the content `later` but not in `earlier` to a set.
    void addDifference(int later, int earlier, PacketSet into) {
        var now = columns;
        for (int i = 0; i < now.words.length; i++) {
            into.addBits(now.words[i], now.masks[i][later] & ~now.masks[i][earlier]);
        }
        for (int number : now.listed(later)) {
            if (!Ints.contains(now.listed(earlier), number)) {
                into.addListed(number);
            }
        }
    }
}
