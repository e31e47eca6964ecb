package dev.ironwright.invariants.claims;

import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.reading.PartsRead;

import java.util.List;

/// What claims see of a place, as one id: views that look alike to them have the same.
sealed interface ClaimView {

    /// The id of what is seen here; only of a change `before` is looked at.
    int of(int[] before, int[] state);

    /// True when the same is surely seen although this slot has changed.
    boolean keeps(int slot, int[] before, int[] state);

    /// All of the place.
    record Everything(ObservedPart place) implements ClaimView {

        @Override
        public int of(int[] before, int[] state) {
            return place.view(before, state);
        }

        @Override
        public boolean keeps(int slot, int[] before, int[] state) {
            return place.keeps(slot, before, state);
        }
    }

    /// Only what claims have read so far of the values that the place is made of.
    ///
    /// @param compared true when claims ask whether a step has changed anything here
    ///
    /// @param compared true when claims ask whether a step has changed anything here
    record OfParts(
            List<ObservedPart.Part> parts,
            List<SeenValues> values,
            boolean compared,
            PairMap folds,
            Tables tables)
            implements ClaimView {

        OfParts(
                List<ObservedPart.Part> parts,
                List<SeenValues> values,
                boolean compared,
                Tables tables) {
            this(List.copyOf(parts), List.copyOf(values), compared, new PairMap(), tables);
        }

        /// True when this is by all that was read.
        boolean covers(List<PartsRead> read, boolean comparedNow) {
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
