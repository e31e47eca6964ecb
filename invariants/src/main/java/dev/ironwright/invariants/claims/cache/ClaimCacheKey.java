package dev.ironwright.invariants.claims.cache;

import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.ObservedPart;
import dev.ironwright.invariants.reading.ReadSet;

import java.util.List;

/// Maps a part of the state to an integer cache key. Claims cannot distinguish two values that
/// have the same key.
sealed interface ClaimCacheKey {

    /// Returns the key. Only step invariants use `before`.
    int of(int[] before, int[] state);

    /// Returns true if the change to this slot is guaranteed to leave the key unchanged.
    boolean ignoresChange(int slot, int[] before, int[] state);

    /// A cache key that depends on the entire value.
    record ByValue(ObservedPart part) implements ClaimCacheKey {

        @Override
        public int of(int[] before, int[] state) {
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
            PairMap folds,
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
        boolean covers(List<ReadSet> read, boolean needsComparison) {
            for (int i = 0; i < read.size(); i++) {
                if (!projections.get(i).read().covers(read.get(i))) {
                    return false;
                }
            }
            return compared || !needsComparison;
        }

        @Override
        public int of(int[] before, int[] state) {
            int folded = projectedId(0, before, state);
            for (int i = 1; i < projections.size(); i++) {
                folded = fold(folded, projectedId(i, before, state));
            }
            return compared ? 2 * folded + (valueChanges(before, state) ? 1 : 0) : folded;
        }

        private int projectedId(int i, int[] before, int[] state) {
            var part = slots.get(i);
            return projections.get(i).of((part.before() ? before : state)[part.slot()]);
        }

        private boolean valueChanges(int[] before, int[] state) {
            int slot = slots.getFirst().slot();
            return !projections.getFirst().haveEqualValues(before[slot], state[slot]);
        }

        private int fold(int folded, int next) {
            int cached = folds.get(folded, next);
            return cached == PairMap.ABSENT ? computeFold(folded, next) : cached;
        }

        private int computeFold(int folded, int next) {
            synchronized (tables) {
                int cached = folds.get(folded, next);
                if (cached == PairMap.ABSENT) {
                    cached = folds.size();
                    folds.put(folded, next, cached);
                }
                return cached;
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
