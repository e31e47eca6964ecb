package dev.ironwright.invariants.induction.learner;

/// A model's test for a quorum: `factor * count > limit`, or `>=` unless it is strict.
///
/// @param limit a term over the bounds, or the size of a stored set of hosts
public record Threshold(int factor, boolean isStrict, Expression limit) {
    /// Returns the threshold for a majority of a stored set.
    static Threshold majorityOf(Expression members) {
        return new Threshold(2, true, Vocabulary.sizeOf(members));
    }

    /// Returns the least size of a quorum at the bounds of a state.
    public long sizeIn(State state) {
        return sizeIn(Datum.NONE, state);
    }

    long sizeIn(Datum[] tuple, State state) {
        var value = limit.valueIn(tuple, state);
        // A helper method of the bounds may fail.
        return value == null
                ? Integer.MAX_VALUE
                : Math.ceilDiv(isStrict ? value.number + 1 : value.number, factor);
    }
}
