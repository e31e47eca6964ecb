package dev.ironwright.invariants.claims.cache;

import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.ObservedPart;
import dev.ironwright.invariants.reading.ReadSet;

import java.util.List;

/// Maps a part of the state to an integer cache key. Claims cannot distinguish two values
/// that have the same key.
sealed interface ClaimCacheKey {

    /// Returns the key. Only step invariants use `before`.
    int keyIn(int[] before, int[] state);

    /// Returns true if the change to this slot is guaranteed to leave the key unchanged.
    boolean ignoresChange(int slot, int[] before, int[] state);

    /// A cache key that depends on the entire value.
    record ByValue(ObservedPart part) implements ClaimCacheKey {

        @Override
        public int keyIn(int[] before, int[] state) {
            return part.view(before, state);
        }

        @Override
        public boolean ignoresChange(int slot, int[] before, int[] state) {
            return part.ignoresChange(slot, before, state);
        }
    }

    /// A cache key that depends only on the fields that claims have read so far.
    ///
    /// @param compared whether claims also compare the values before and after a step for
    ///   equality
    record ByFields(
            List<ObservedPart.SlotRef> slots,
            List<SlotProjection> projections,
            boolean compared,
            PairMap pairIds,
            Tables tables)
            implements ClaimCacheKey {

        ByFields(
                List<ObservedPart.SlotRef> slots,
                List<SlotProjection> projections,
                boolean compared,
                Tables tables) {
            this(List.copyOf(slots), List.copyOf(projections), compared, new PairMap(), tables);
        }

        /// Returns true if the key accounts for all of these reads.
        boolean covers(List<ReadSet> readSets, boolean needsComparison) {
            for (int i = 0; i < readSets.size(); i++) {
                if (!projections.get(i).read().covers(readSets.get(i))) {
                    return false;
                }
            }
            return compared || !needsComparison;
        }

        @Override
        public int keyIn(int[] before, int[] state) {
            int prefixId = projectedId(0, before, state);
            for (int i = 1; i < projections.size(); i++) {
                prefixId = internPair(prefixId, projectedId(i, before, state));
            }
            return compared ? 2 * prefixId + (valueChanges(before, state) ? 1 : 0) : prefixId;
        }

        private int projectedId(int i, int[] before, int[] state) {
            var part = slots.get(i);
            return projections.get(i).projectionId((part.before() ? before : state)[part.slot()]);
        }

        private boolean valueChanges(int[] before, int[] state) {
            int slot = slots.getFirst().slot();
            return !projections.getFirst().haveEqualValues(before[slot], state[slot]);
        }

        private int internPair(int prefixId, int nextId) {
            int cachedId = pairIds.get(prefixId, nextId);
            return cachedId == PairMap.ABSENT ? internNewPair(prefixId, nextId) : cachedId;
        }

        private int internNewPair(int prefixId, int nextId) {
            synchronized (tables) {
                int cachedId = pairIds.get(prefixId, nextId);
                if (cachedId == PairMap.ABSENT) {
                    cachedId = pairIds.size();
                    pairIds.put(prefixId, nextId, cachedId);
                }
                return cachedId;
            }
        }

        @Override
        public boolean ignoresChange(int slot, int[] before, int[] state) {
            for (int i = 0; i < slots.size(); i++) {
                if (slots.get(i).slot() == slot
                        && (compared
                                || !projections
                                        .get(i)
                                        .haveSameProjection(before[slot], state[slot]))) {
                    return false;
                }
            }
            return true;
        }
    }
}
