package dev.ironwright.invariants.liveness;

import java.util.function.IntPredicate;

/// The effect of a claim's eventual assumptions on the cycle of a lasso. The stem is free.
///
/// @param holdIn whether every tuple of every assumption holds in the state with this index
record CycleAssumptions(IntPredicate holdIn, FairnessLimit fairnessLimit) {
    static final CycleAssumptions NONE = new CycleAssumptions(_ -> true, FairnessLimit.NONE);
}
