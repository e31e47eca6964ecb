package dev.ironwright.invariants.claims;

import java.util.Arrays;

/// A size-limited bit set of id pairs, used to cache the pairs that passed a check.
///
/// Threads share it without locking. Bits are never cleared, and an update lost in a race only
/// causes the check to be repeated.
final class BitMatrix {

    private static final long[] NONE = {};

    private final int most;

    /// Indexed by the first id, with one bit for each second id.
    private long[][] rows = new long[16][];

    private int words = rows.length;

    /// @param most the capacity in 64-bit words; pairs that do not fit are not stored
    BitMatrix(int most) {
        this.most = most;
    }

    boolean has(int row, int bit) {
        int word = bit >>> 6;
        var all = rows;
        var words = row < all.length ? all[row] : null;
        return words != null && word < words.length && (words[word] >>> bit & 1) != 0;
    }

    /// Returns the bits of a row, without trailing zeros. The array must not be modified.
    long[] row(int row) {
        var all = rows;
        var words = row < all.length ? all[row] : null;
        return words == null ? NONE : words;
    }

    void add(int row, int bit) {
        int word = bit >>> 6;
        var all = rows;
        var known = row < all.length ? all[row] : null;
        if (known == null || word >= known.length) {
            int had = known == null ? 0 : known.length;
            int length = Math.max(word + 1, had + had / 2);
            int more = length - had + (row < all.length ? 0 : row);
            if (words + more > most) {
                return;
            }
            words += more;
            known = known == null ? new long[length] : Arrays.copyOf(known, length);
            if (row >= all.length) {
                all = Arrays.copyOf(all, Math.max(2 * all.length, row + 1));
                rows = all;
            }
            all[row] = known;
        }
        known[word] |= 1L << bit;
    }
}
