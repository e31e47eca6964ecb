package dev.ironwright.invariants.induction.learner;

import java.util.Objects;

/// A model's test for a quorum: `factor * count > limit`, or `>=` unless it is strict.
///
/// @param limit a term over the bounds
public record Threshold(int factor, boolean isStrict, Expression limit) {
    /// Returns the least size of a quorum at the bounds of a state.
    public long sizeIn(State state) {
        long value = Objects.requireNonNull(limit.valueIn(Datum.NONE, state)).number;
        return Math.ceilDiv(isStrict ? value + 1 : value, factor);
    }
}
