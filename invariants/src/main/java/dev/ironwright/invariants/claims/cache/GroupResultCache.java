package dev.ironwright.invariants.claims.cache;

import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.tables.Tables;

import java.util.List;
import java.util.stream.Stream;

/// The cache of evaluation results for a [ClaimGroup]. Reads take no lock.
final class GroupResultCache {

    static final int HOLDS = 0;
    static final int VIOLATED = 1;
    static final int UNKNOWN = PairMap.ABSENT;

    /// The key used when a part has no elements, so that the claims hold vacuously.
    static final long NO_TUPLES = -1;

    private final Tables tables;
    private final List<ClaimCacheKey> keys;
    private final boolean keyedByReads;
    private final PairMap pairIds = new PairMap();
    private final List<PairMap> resultsByPart;
    private int size;

    /// @param keys the key function of each part, with that of the witness candidates last
    GroupResultCache(Tables tables, List<ClaimCacheKey> keys) {
        this.tables = tables;
        this.keys = List.copyOf(keys);
        keyedByReads = keys.stream().anyMatch(ClaimCacheKey.ByFields.class::isInstance);
        resultsByPart = Stream.generate(PairMap::new).limit(Math.max(1, keys.size())).toList();
    }

    /// Returns true if the keys depend only on the fields that claims read.
    boolean keyedByReads() {
        return keyedByReads;
    }

    /// Returns the key function of each part.
    List<ClaimCacheKey> keys() {
        return keys;
    }

    /// Returns the key of one part.
    int keyOf(int partIndex, int[] before, int[] state) {
        return keys.get(partIndex).keyIn(before, state);
    }

    /// Returns true if the change to this slot leaves the keys of all parts unchanged.
    boolean ignoresChange(int slot, int[] before, int[] state) {
        for (var key : keys) {
            if (!key.ignoresChange(slot, before, state)) {
                return false;
            }
        }
        return true;
    }

    /// Interns a pair of ids as a single id.
    int internPair(int prefixId, int nextId) {
        int cachedId = pairIds.get(prefixId, nextId);
        if (cachedId != PairMap.ABSENT) {
            return cachedId;
        }
        synchronized (tables) {
            cachedId = pairIds.get(prefixId, nextId);
            if (cachedId == PairMap.ABSENT) {
                cachedId = pairIds.size();
                pairIds.put(prefixId, nextId, cachedId);
            }
            return cachedId;
        }
    }

    static long key(int prefixId, int lastId) {
        return (long) prefixId << Integer.SIZE | lastId;
    }

    /// Returns the key for all tuples of a group that has at most two parts.
    long keyOfAll(int[] before, int[] state) {
        return key(
                keys.isEmpty() ? 0 : keyOf(0, before, state),
                keys.size() < 2 ? 0 : keyOf(1, before, state));
    }

    /// Returns the cached result, or [#UNKNOWN] on a miss.
    int get(int partIndex, long key) {
        return key == NO_TUPLES
                ? HOLDS
                : resultsByPart.get(partIndex).get((int) (key >>> Integer.SIZE), (int) key);
    }

    void put(int partIndex, long key, boolean holds) {
        assert Thread.holdsLock(tables);
        assert get(partIndex, key) != (holds ? VIOLATED : HOLDS) : "one key has two results";
        resultsByPart
                .get(partIndex)
                .put((int) (key >>> Integer.SIZE), (int) key, holds ? HOLDS : VIOLATED);
        size++;
    }

    int size() {
        return size;
    }
}
