package dev.ironwright.invariants.claims;

import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.reading.ReadSet;

import java.util.List;

/// Maps a part of the state to an integer cache key. Claims cannot distinguish two values that
/// have the same key.
sealed interface ClaimCacheKey {

    /// Returns the key. Only step invariants use `before`.
    int of(int[] before, int[] state);

    /// Returns true if the change to this slot is guaranteed to leave the key unchanged.
    boolean keeps(int slot, int[] before, int[] state);

    /// A cache key that depends on the entire value.
    record Everything(ObservedPart place) implements ClaimCacheKey {

        @Override
        public int of(int[] before, int[] state) {
            return place.view(before, state);
        }

        @Override
        public boolean keeps(int slot, int[] before, int[] state) {
            return place.keeps(slot, before, state);
        }
    }

    /// A cache key that depends only on the fields that claims have read so far.
    ///
    /// @param compared whether claims also compare the values before and after a step for
    ///   equality
    record OfParts(
            List<ObservedPart.Part> parts,
            List<SlotProjection> values,
            boolean compared,
            PairMap folds,
            Tables tables)
            implements ClaimCacheKey {

        OfParts(
                List<ObservedPart.Part> parts,
                List<SlotProjection> values,
                boolean compared,
                Tables tables) {
            this(List.copyOf(parts), List.copyOf(values), compared, new PairMap(), tables);
        }

        /// Returns true if the key accounts for all of these reads.
        boolean covers(List<ReadSet> read, boolean comparedNow) {
            for (int i = 0; i < read.size(); i++) {
                if (!values.get(i).read().covers(read.get(i))) {
                    return false;
                }
            }
            return compared || !comparedNow;
        }

        @Override
        public int of(int[] before, int[] state) {
            int folded = seen(0, before, state);
            for (int i = 1; i < values.size(); i++) {
                folded = fold(folded, seen(i, before, state));
            }
            return compared ? 2 * folded + (changes(before, state) ? 1 : 0) : folded;
        }

        private int seen(int i, int[] before, int[] state) {
            var part = parts.get(i);
            return values.get(i).of((part.before() ? before : state)[part.slot()]);
        }

        private boolean changes(int[] before, int[] state) {
            int slot = parts.getFirst().slot();
            return !values.getFirst().equal(before[slot], state[slot]);
        }

        private int fold(int folded, int seen) {
            int known = folds.get(folded, seen);
            return known == PairMap.ABSENT ? computeFold(folded, seen) : known;
        }

        private int computeFold(int folded, int seen) {
            synchronized (tables) {
                int known = folds.get(folded, seen);
                if (known == PairMap.ABSENT) {
                    known = folds.size();
                    folds.put(folded, seen, known);
                }
                return known;
            }
        }

        @Override
        public boolean keeps(int slot, int[] before, int[] state) {
            for (int i = 0; i < parts.size(); i++) {
                if (parts.get(i).slot() == slot
                        && (compared || !values.get(i).alike(before[slot], state[slot]))) {
                    return false;
                }
            }
            return true;
        }
    }
}
