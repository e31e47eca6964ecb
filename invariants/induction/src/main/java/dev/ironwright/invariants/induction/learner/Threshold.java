package dev.ironwright.invariants.induction.learner;

/// A model's test for a quorum: `factor * count > limit`, or `>=` unless it is strict.
///
/// @param limit a term over the bounds
public record Threshold(int factor, boolean isStrict, Expression limit) {
    /// Returns the least size of a quorum at the bounds of a state.
    public long sizeIn(State state) {
        var value = limit.valueIn(Datum.NONE, state);
        // A helper method of the bounds may fail.
        return value == null
                ? Integer.MAX_VALUE
                : Math.ceilDiv(isStrict ? value.number + 1 : value.number, factor);
    }
}
