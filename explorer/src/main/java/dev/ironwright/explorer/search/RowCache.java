package dev.ironwright.explorer.search;

import dev.ironwright.explorer.rows.Bundle;
import dev.ironwright.explorer.rows.Row;

import java.util.Arrays;

/// One worker's compact index from the input ids of a row to its id and transitions. A disabled
/// row is counted without reading it.
///
/// Small second ids, such as those of messages and inboxes, index an array for each first id.
/// Other pairs are hashed. The cache is emptied when it reaches its size limit.
final class RowCache {

    /// The result of [#get] for a pair that is not cached.
    static final int ABSENT = 0;

    /// Second ids below this are indexed directly.
    private static final int DENSE = 64;

    /// The width of each id of a hashed pair. Larger ids are not cached.
    private static final int ID_BITS = 16;

    private static final int MAX_WORDS = 1 << 21;
    private static final int[] NONE = {};

    private int[][] denseTable = {};

    /// An open-addressing table of two ids followed by their entry.
    private long[] hashTable = new long[2];

    private int hashedCount;

    /// The transitions and the id of each enabled row, from index 1 on.
    private Bundle[] bundles = new Bundle[4];

    private int[] rowIds = new int[4];
    private int enabled;
    private int words;

    /// Returns [#ABSENT], a positive entry for an enabled row, or a negative one for a
    /// disabled row.
    int get(int a, int b) {
        if (b < DENSE) {
            var entries = a < denseTable.length ? denseTable[a] : NONE;
            return b < entries.length ? entries[b] : ABSENT;
        }
        return (a | b) >>> ID_BITS == 0 ? (int) hashTable[indexOf(a << ID_BITS | b)] : ABSENT;
    }

    /// Returns the id of an entry's row.
    int rowId(int entry) {
        return entry < 0 ? ~entry : rowIds[entry];
    }

    /// Returns the transitions of a positive entry.
    Bundle bundle(int entry) {
        return bundles[entry];
    }

    /// Returns an entry for a row that is absent, and caches it if its ids are small enough.
    /// Earlier entries may become invalid.
    int put(int a, int b, Row row) {
        assert get(a, b) == ABSENT;
        if (words > MAX_WORDS) {
            clear();
        }
        int entry = entry(row);
        if (b < DENSE && a < MAX_WORDS / 4) {
            denseEntries(a, b)[b] = entry;
        } else if (b >= DENSE && (a | b) >>> ID_BITS == 0) {
            if (2 * ++hashedCount >= hashTable.length) {
                rehash();
            }
            int key = a << ID_BITS | b;
            hashTable[indexOf(key)] = (long) key << Integer.SIZE | Integer.toUnsignedLong(entry);
        }
        return entry;
    }

    private int entry(Row row) {
        if (row.size == 0) {
            return ~row.id;
        }
        if (++enabled == bundles.length) {
            words += 2 * enabled;
            bundles = Arrays.copyOf(bundles, 2 * enabled);
            rowIds = Arrays.copyOf(rowIds, 2 * enabled);
        }
        bundles[enabled] = row.alone();
        rowIds[enabled] = row.id;
        return enabled;
    }

    private int[] denseEntries(int a, int b) {
        int oldLength = denseTable.length;
        if (a >= oldLength) {
            denseTable = Arrays.copyOf(denseTable, Math.max(2 * oldLength, a + 1));
            Arrays.fill(denseTable, oldLength, denseTable.length, NONE);
            words += denseTable.length - oldLength;
        }
        if (b >= denseTable[a].length) {
            int length = (b | 3) + 1;
            words += length - denseTable[a].length;
            denseTable[a] = Arrays.copyOf(denseTable[a], length);
        }
        return denseTable[a];
    }

    /// Returns the hash-table index of a key, or the free index at which to insert it.
    private int indexOf(int key) {
        var table = hashTable;
        int mask = table.length - 1;
        int index = (int) (key * 0x9E3779B97F4A7C15L >>> 40) & mask;
        while (table[index] != 0 && (int) (table[index] >>> Integer.SIZE) != key) {
            index = index + 1 & mask;
        }
        return index;
    }

    private void rehash() {
        var oldTable = hashTable;
        hashTable = new long[2 * oldTable.length];
        words += 2 * oldTable.length;
        for (long storedEntry : oldTable) {
            if (storedEntry != 0) {
                hashTable[indexOf((int) (storedEntry >>> Integer.SIZE))] = storedEntry;
            }
        }
    }

    void clear() {
        denseTable = new int[0][];
        hashTable = new long[2];
        hashedCount = 0;
        bundles = new Bundle[4];
        rowIds = new int[4];
        enabled = 0;
        words = 0;
    }
}
