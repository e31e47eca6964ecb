package dev.ironwright.explorer.symbolic;

import dev.ironwright.explorer.ids.PairMap;

/// A map from a row and a key to a non-negative int, for lookups of several keys of one row in
/// succession. Keys are numbered in order of first use, and neighbours share a block of memory.
final class SparseIntMatrix {
    private static final int BLOCK_SIZE = 16;

    /// The column of each key, plus 1.
    private final IntList columnByKey = new IntList();

    private int columnCount;

    /// The offset of each block in [#storedValues], whose elements are values plus 1.
    private final PairMap blockOffsets = new PairMap();

    private final IntList storedValues = new IntList();
    private int cachedRow = -1;
    private int cachedBlock;
    private int cachedBlockOffset;

    /// Returns a value, or [PairMap#ABSENT].
    int get(int row, int columnKey) {
        return storedValues.get(storageIndex(row, columnKey)) - 1;
    }

    void put(int row, int columnKey, int value) {
        storedValues.set(storageIndex(row, columnKey), value + 1);
    }

    private int storageIndex(int row, int columnKey) {
        int column = columnByKey.getOrZero(columnKey) - 1;
        if (column < 0) {
            column = columnCount++;
            columnByKey.set(columnKey, columnCount);
        }
        if (row != cachedRow || column / BLOCK_SIZE != cachedBlock) {
            cachedRow = row;
            cachedBlock = column / BLOCK_SIZE;
            cachedBlockOffset = blockOffsets.get(row, cachedBlock);
            if (cachedBlockOffset == PairMap.ABSENT) {
                cachedBlockOffset = storedValues.size();
                storedValues.set(cachedBlockOffset + BLOCK_SIZE - 1, 0);
                blockOffsets.put(row, cachedBlock, cachedBlockOffset);
            }
        }
        return cachedBlockOffset + column % BLOCK_SIZE;
    }
}
