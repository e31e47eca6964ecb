package dev.ironwright.invariants.claims.cache;

import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.ObservedPart;
import dev.ironwright.invariants.reading.ReadSet;

import java.util.List;

/// Maps a part of the state to an integer cache key. Claims cannot distinguish two values
/// that have the same key.
sealed interface ClaimCacheKey {

    /// Returns the key. Only step invariants use `stateBefore`.
    int keyInState(int[] stateBefore, int[] stateVector);

    /// Returns true if the change to this slot is guaranteed to leave the key unchanged.
    boolean ignoresChange(int slot, int[] stateBefore, int[] stateVector);

    /// A cache key that depends on the entire value.
    record WholeValueKey(ObservedPart observedPart) implements ClaimCacheKey {

        @Override
        public int keyInState(int[] stateBefore, int[] stateVector) {
            return observedPart.valueId(stateBefore, stateVector);
        }

        @Override
        public boolean ignoresChange(int slot, int[] stateBefore, int[] stateVector) {
            return observedPart.ignoresChange(slot, stateBefore, stateVector);
        }
    }

    /// A cache key that depends only on the fields that claims have read so far.
    ///
    /// @param includesEqualityBit whether claims also compare the values before and after a step
    ///     for equality
    record ReadFieldsKey(
            List<ObservedPart.SlotRef> slots,
            List<SlotProjection> projections,
            boolean includesEqualityBit,
            PairMap idsByPair,
            Tables transitionTables)
            implements ClaimCacheKey {

        ReadFieldsKey(
                List<ObservedPart.SlotRef> slots,
                List<SlotProjection> projections,
                boolean includesEqualityBit,
                Tables transitionTables) {
            this(
                    List.copyOf(slots),
                    List.copyOf(projections),
                    includesEqualityBit,
                    new PairMap(),
                    transitionTables);
        }

        /// Returns true if the key accounts for all of these reads.
        boolean coversReads(List<ReadSet> readSets, boolean needsComparison) {
            for (int i = 0; i < readSets.size(); i++) {
                if (!projections.get(i).readSet().covers(readSets.get(i))) {
                    return false;
                }
            }
            return includesEqualityBit || !needsComparison;
        }

        @Override
        public int keyInState(int[] stateBefore, int[] stateVector) {
            int prefixId = projectedId(0, stateBefore, stateVector);
            for (int i = 1; i < projections.size(); i++) {
                prefixId = internPair(prefixId, projectedId(i, stateBefore, stateVector));
            }
            return includesEqualityBit
                    ? 2 * prefixId + (hasValueChanged(stateBefore, stateVector) ? 1 : 0)
                    : prefixId;
        }

        private int projectedId(int projectionIndex, int[] stateBefore, int[] stateVector) {
            var slotRef = slots.get(projectionIndex);
            return projections
                    .get(projectionIndex)
                    .projectionId(
                            (slotRef.isBeforeStep() ? stateBefore : stateVector)[slotRef.slot()]);
        }

        private boolean hasValueChanged(int[] stateBefore, int[] stateVector) {
            int slot = slots.getFirst().slot();
            return !projections.getFirst().haveEqualValues(stateBefore[slot], stateVector[slot]);
        }

        private int internPair(int prefixId, int nextId) {
            int cachedId = idsByPair.get(prefixId, nextId);
            return cachedId == PairMap.ABSENT ? internNewPair(prefixId, nextId) : cachedId;
        }

        private int internNewPair(int prefixId, int nextId) {
            synchronized (transitionTables) {
                int cachedId = idsByPair.get(prefixId, nextId);
                if (cachedId == PairMap.ABSENT) {
                    cachedId = idsByPair.size();
                    idsByPair.put(prefixId, nextId, cachedId);
                }
                return cachedId;
            }
        }

        @Override
        public boolean ignoresChange(int slot, int[] stateBefore, int[] stateVector) {
            for (int i = 0; i < slots.size(); i++) {
                if (slots.get(i).slot() == slot
                        && (includesEqualityBit
                                || !projections
                                        .get(i)
                                        .haveSameProjection(
                                                stateBefore[slot], stateVector[slot]))) {
                    return false;
                }
            }
            return true;
        }
    }
}
