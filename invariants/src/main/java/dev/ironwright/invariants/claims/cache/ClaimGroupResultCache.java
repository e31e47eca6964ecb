package dev.ironwright.invariants.claims.cache;

import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.tables.Tables;

import java.util.List;
import java.util.stream.Stream;

/// The cache of evaluation results for a [ClaimGroup]. Reads take no lock.
final class ClaimGroupResultCache {

    static final int RESULT_HOLDS = 0;
    static final int RESULT_VIOLATED = 1;
    static final int RESULT_UNKNOWN = PairMap.ABSENT;

    /// The key used when a part has no elements, so that the claims hold vacuously.
    static final long NO_BINDINGS_KEY = -1;

    private final Tables transitionTables;
    private final List<ClaimCacheKey> keyFunctions;
    private final boolean isKeyedByFieldsRead;
    private final PairMap internedPairIds = new PairMap();
    private final List<PairMap> resultsByStatePart;
    private int entryCount;

    /// @param keyFunctions the key function of each part, with that of the witness candidates last
    ClaimGroupResultCache(Tables transitionTables, List<ClaimCacheKey> keyFunctions) {
        this.transitionTables = transitionTables;
        this.keyFunctions = List.copyOf(keyFunctions);
        isKeyedByFieldsRead =
                keyFunctions.stream().anyMatch(ClaimCacheKey.ReadFieldsKey.class::isInstance);
        resultsByStatePart =
                Stream.generate(PairMap::new).limit(Math.max(1, keyFunctions.size())).toList();
    }

    /// Returns true if the keys depend only on the fields that claims read.
    boolean isKeyedByFieldsRead() {
        return isKeyedByFieldsRead;
    }

    /// Returns the key function of each part.
    List<ClaimCacheKey> keyFunctions() {
        return keyFunctions;
    }

    /// Returns the key of one part.
    int keyOfStatePart(int statePartIndex, int[] stateBefore, int[] state) {
        return keyFunctions.get(statePartIndex).keyInState(stateBefore, state);
    }

    /// Returns true if the change to this slot leaves the keys of all parts unchanged.
    boolean ignoresSlotChange(int slot, int[] stateBefore, int[] state) {
        for (var keyFunction : keyFunctions) {
            if (!keyFunction.ignoresChange(slot, stateBefore, state)) {
                return false;
            }
        }
        return true;
    }

    /// Interns a pair of ids as a single id.
    int internIdPair(int prefixId, int nextId) {
        int cachedId = internedPairIds.get(prefixId, nextId);
        if (cachedId != PairMap.ABSENT) {
            return cachedId;
        }
        synchronized (transitionTables) {
            cachedId = internedPairIds.get(prefixId, nextId);
            if (cachedId == PairMap.ABSENT) {
                cachedId = internedPairIds.size();
                internedPairIds.put(prefixId, nextId, cachedId);
            }
            return cachedId;
        }
    }

    static long packKey(int prefixId, int lastId) {
        return (long) prefixId << Integer.SIZE | lastId;
    }

    /// Returns the key for all tuples of a group that has at most two parts.
    long keyOfAllBindings(int[] stateBefore, int[] state) {
        return packKey(
                keyFunctions.isEmpty() ? 0 : keyOfStatePart(0, stateBefore, state),
                keyFunctions.size() < 2 ? 0 : keyOfStatePart(1, stateBefore, state));
    }

    /// Returns the cached result, or [#RESULT_UNKNOWN] on a miss.
    int get(int statePartIndex, long cacheKey) {
        return cacheKey == NO_BINDINGS_KEY
                ? RESULT_HOLDS
                : resultsByStatePart
                        .get(statePartIndex)
                        .get((int) (cacheKey >>> Integer.SIZE), (int) cacheKey);
    }

    void put(int statePartIndex, long cacheKey, boolean claimsHold) {
        assert Thread.holdsLock(transitionTables);
        assert get(statePartIndex, cacheKey) != (claimsHold ? RESULT_VIOLATED : RESULT_HOLDS)
                : "one key has two results";
        resultsByStatePart
                .get(statePartIndex)
                .put(
                        (int) (cacheKey >>> Integer.SIZE),
                        (int) cacheKey,
                        claimsHold ? RESULT_HOLDS : RESULT_VIOLATED);
        entryCount++;
    }

    int size() {
        return entryCount;
    }
}
