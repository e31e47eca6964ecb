package dev.ironwright.explorer.symbolic;

import dev.ironwright.explorer.ids.PairMap;

/// A map from a row and a key to a non-negative int, for lookups of several keys of one row in
/// succession. Keys are numbered in order of first use, and neighbours share a block of memory.
final class SparseRows {
    private static final int BLOCK = 16;

    /// The column of each key, plus 1.
    private final IntList columns = new IntList();

    private int columnCount;

    /// The offset of each block in [#entries], whose elements are values plus 1.
    private final PairMap offsets = new PairMap();

    private final IntList entries = new IntList();
    private int lastRow = -1;
    private int lastBlock;
    private int lastOffset;

    /// Returns a value, or [PairMap#ABSENT].
    int get(int row, int key) {
        return entries.get(index(row, key)) - 1;
    }

    void put(int row, int key, int value) {
        entries.set(index(row, key), value + 1);
    }

    private int index(int row, int key) {
        int column = columns.getOrZero(key) - 1;
        if (column < 0) {
            column = columnCount++;
            columns.set(key, columnCount);
        }
        if (row != lastRow || column / BLOCK != lastBlock) {
            lastRow = row;
            lastBlock = column / BLOCK;
            lastOffset = offsets.get(row, lastBlock);
            if (lastOffset == PairMap.ABSENT) {
                lastOffset = entries.size();
                entries.set(lastOffset + BLOCK - 1, 0);
                offsets.put(row, lastBlock, lastOffset);
            }
        }
        return lastOffset + column % BLOCK;
    }
}
