package dev.ironwright.invariants.claims;

import java.util.Arrays;

/// A size-limited bit set of id pairs, used to cache the pairs that passed a check.
///
/// Threads share it without locking. Bits are never cleared, and an update lost in a race
/// only causes the check to be repeated.
public final class BitMatrix {

    private static final long[] EMPTY_ROW = {};

    private final int maxWords;

    /// Indexed by the first id, with one bit for each second id.
    private long[][] rows = new long[16][];

    private int words = rows.length;

    /// @param maxWords the capacity in 64-bit words; pairs that do not fit are not stored
    public BitMatrix(int maxWords) {
        this.maxWords = maxWords;
    }

    public boolean has(int row, int bit) {
        int word = bit >>> 6;
        var currentRows = rows;
        var words = row < currentRows.length ? currentRows[row] : null;
        return words != null && word < words.length && (words[word] >>> bit & 1) != 0;
    }

    /// Returns the bits of a row, without trailing zeros. The array must not be modified.
    public long[] row(int row) {
        var currentRows = rows;
        var words = row < currentRows.length ? currentRows[row] : null;
        return words == null ? EMPTY_ROW : words;
    }

    public void add(int row, int bit) {
        int word = bit >>> 6;
        var currentRows = rows;
        var rowWords = row < currentRows.length ? currentRows[row] : null;
        if (rowWords == null || word >= rowWords.length) {
            int oldLength = rowWords == null ? 0 : rowWords.length;
            int length = Math.max(word + 1, oldLength + oldLength / 2);
            int addedWords = length - oldLength + (row < currentRows.length ? 0 : row);
            if (words + addedWords > maxWords) {
                return;
            }
            words += addedWords;
            rowWords = rowWords == null ? new long[length] : Arrays.copyOf(rowWords, length);
            if (row >= currentRows.length) {
                currentRows = Arrays.copyOf(currentRows, Math.max(2 * currentRows.length, row + 1));
                rows = currentRows;
            }
            currentRows[row] = rowWords;
        }
        rowWords[word] |= 1L << bit;
    }
}
