package dev.ironwright.explorer.search;

import dev.ironwright.explorer.rows.Bundle;
import dev.ironwright.explorer.rows.Row;

import java.util.Arrays;

/// One worker's compact index from the input ids of a row to its id and transitions. A disabled
/// row is counted without reading it.
///
/// Small second ids, such as those of messages and inboxes, index an array for each first id.
/// Other pairs are hashed. The cache is emptied when it reaches its size limit.
final class TransitionRowCache {

    /// The result of [#get] for a pair that is not cached.
    static final int ABSENT_ENTRY = 0;

    /// Second ids below this are indexed directly.
    private static final int DENSE_SECOND_ID_LIMIT = 64;

    /// The width of each id of a hashed pair. Larger ids are not cached.
    private static final int BITS_PER_HASHED_ID = 16;

    private static final int MAX_SIZE_IN_INTS = 1 << 21;
    private static final int[] NO_ENTRIES = {};

    private int[][] denseTable = {};

    /// An open-addressing table of two ids followed by their entry.
    private long[] hashTable = new long[2];

    private int hashedEntryCount;

    /// The transitions and the id of each enabled row, from index 1 on.
    private Bundle[] transitionsByEntry = new Bundle[4];

    private int[] rowIdByEntry = new int[4];
    private int enabledRowCount;
    private int sizeInInts;

    /// Returns [#ABSENT_ENTRY], a positive entry for an enabled row, or a negative one for a
    /// disabled row.
    int get(int firstId, int secondId) {
        if (secondId < DENSE_SECOND_ID_LIMIT) {
            var denseEntries = firstId < denseTable.length ? denseTable[firstId] : NO_ENTRIES;
            return secondId < denseEntries.length ? denseEntries[secondId] : ABSENT_ENTRY;
        }
        return (firstId | secondId) >>> BITS_PER_HASHED_ID == 0
                ? (int) hashTable[indexOf(firstId << BITS_PER_HASHED_ID | secondId)]
                : ABSENT_ENTRY;
    }

    /// Returns the id of an entry's row.
    int rowIdOf(int cacheEntry) {
        return cacheEntry < 0 ? ~cacheEntry : rowIdByEntry[cacheEntry];
    }

    /// Returns the transitions of a positive entry.
    Bundle transitionsOf(int cacheEntry) {
        return transitionsByEntry[cacheEntry];
    }

    /// Returns an entry for a row that is absent, and caches it if its ids are small enough.
    /// Earlier entries may become invalid.
    int put(int firstId, int secondId, Row transitionRow) {
        assert get(firstId, secondId) == ABSENT_ENTRY;
        if (sizeInInts > MAX_SIZE_IN_INTS) {
            clear();
        }
        int cacheEntry = newEntryFor(transitionRow);
        if (secondId < DENSE_SECOND_ID_LIMIT && firstId < MAX_SIZE_IN_INTS / 4) {
            ensureDenseEntries(firstId, secondId)[secondId] = cacheEntry;
        } else if (secondId >= DENSE_SECOND_ID_LIMIT
                && (firstId | secondId) >>> BITS_PER_HASHED_ID == 0) {
            if (2 * ++hashedEntryCount >= hashTable.length) {
                rehash();
            }
            int packedKey = firstId << BITS_PER_HASHED_ID | secondId;
            hashTable[indexOf(packedKey)] =
                    (long) packedKey << Integer.SIZE | Integer.toUnsignedLong(cacheEntry);
        }
        return cacheEntry;
    }

    private int newEntryFor(Row transitionRow) {
        if (transitionRow.size == 0) {
            return ~transitionRow.id;
        }
        if (++enabledRowCount == transitionsByEntry.length) {
            sizeInInts += 2 * enabledRowCount;
            transitionsByEntry = Arrays.copyOf(transitionsByEntry, 2 * enabledRowCount);
            rowIdByEntry = Arrays.copyOf(rowIdByEntry, 2 * enabledRowCount);
        }
        transitionsByEntry[enabledRowCount] = transitionRow.alone();
        rowIdByEntry[enabledRowCount] = transitionRow.id;
        return enabledRowCount;
    }

    private int[] ensureDenseEntries(int firstId, int secondId) {
        int oldLength = denseTable.length;
        if (firstId >= oldLength) {
            denseTable = Arrays.copyOf(denseTable, Math.max(2 * oldLength, firstId + 1));
            Arrays.fill(denseTable, oldLength, denseTable.length, NO_ENTRIES);
            sizeInInts += denseTable.length - oldLength;
        }
        if (secondId >= denseTable[firstId].length) {
            int newLength = (secondId | 3) + 1;
            sizeInInts += newLength - denseTable[firstId].length;
            denseTable[firstId] = Arrays.copyOf(denseTable[firstId], newLength);
        }
        return denseTable[firstId];
    }

    /// Returns the hash-table index of a key, or the free index at which to insert it.
    private int indexOf(int packedKey) {
        var table = hashTable;
        int indexMask = table.length - 1;
        int index = (int) (packedKey * 0x9E3779B97F4A7C15L >>> 40) & indexMask;
        while (table[index] != 0 && (int) (table[index] >>> Integer.SIZE) != packedKey) {
            index = index + 1 & indexMask;
        }
        return index;
    }

    private void rehash() {
        var oldTable = hashTable;
        hashTable = new long[2 * oldTable.length];
        sizeInInts += 2 * oldTable.length;
        for (long storedEntry : oldTable) {
            if (storedEntry != 0) {
                hashTable[indexOf((int) (storedEntry >>> Integer.SIZE))] = storedEntry;
            }
        }
    }

    void clear() {
        denseTable = new int[0][];
        hashTable = new long[2];
        hashedEntryCount = 0;
        transitionsByEntry = new Bundle[4];
        rowIdByEntry = new int[4];
        enabledRowCount = 0;
        sizeInInts = 0;
    }
}
