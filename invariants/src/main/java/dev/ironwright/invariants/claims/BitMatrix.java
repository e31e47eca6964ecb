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

    private int allocatedWordCount = rows.length;

    /// @param maxWords the capacity in 64-bit words; pairs that do not fit are not stored
    public BitMatrix(int maxWords) {
        this.maxWords = maxWords;
    }

    public boolean isSet(int rowIndex, int columnIndex) {
        int wordIndex = columnIndex >>> 6;
        var currentRows = rows;
        var rowWords = rowIndex < currentRows.length ? currentRows[rowIndex] : null;
        return rowWords != null
                && wordIndex < rowWords.length
                && (rowWords[wordIndex] >>> columnIndex & 1) != 0;
    }

    /// Returns the bits of a row, without trailing zeros. The array must not be modified.
    public long[] wordsOfRow(int rowIndex) {
        var currentRows = rows;
        var rowWords = rowIndex < currentRows.length ? currentRows[rowIndex] : null;
        return rowWords == null ? EMPTY_ROW : rowWords;
    }

    public void set(int rowIndex, int columnIndex) {
        int wordIndex = columnIndex >>> 6;
        var currentRows = rows;
        var rowWords = rowIndex < currentRows.length ? currentRows[rowIndex] : null;
        if (rowWords == null || wordIndex >= rowWords.length) {
            int oldLength = rowWords == null ? 0 : rowWords.length;
            int newLength = Math.max(wordIndex + 1, oldLength + oldLength / 2);
            int addedWordCount =
                    newLength - oldLength + (rowIndex < currentRows.length ? 0 : rowIndex);
            if (allocatedWordCount + addedWordCount > maxWords) {
                return;
            }
            allocatedWordCount += addedWordCount;
            rowWords = rowWords == null ? new long[newLength] : Arrays.copyOf(rowWords, newLength);
            if (rowIndex >= currentRows.length) {
                currentRows =
                        Arrays.copyOf(currentRows, Math.max(2 * currentRows.length, rowIndex + 1));
                rows = currentRows;
            }
            currentRows[rowIndex] = rowWords;
        }
        rowWords[wordIndex] |= 1L << columnIndex;
    }
}
