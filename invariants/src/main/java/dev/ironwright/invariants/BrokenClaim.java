package dev.ironwright.invariants;

import dev.ironwright.protocols.Claim;

import java.util.List;

/// A claim that is violated in a state or by a step, with the values for which it is false.
///
/// @param property the name of the claim
/// @param tuples the failing tuples, at most [#LISTED]
/// @param count the total number of failing tuples
public record BrokenClaim(String property, List<FailingTuple> tuples, long count) {

    /// The maximum number of failing tuples that are listed.
    public static final int LISTED = 100;

    /// An instance of the claim's record that evaluates to false, and the reason.
    public record FailingTuple(Claim tuple, Why why) {}

    public BrokenClaim {
        tuples = List.copyOf(tuples);
    }

    /// Returns the number of failing tuples that are not listed.
    public long more() {
        return count - tuples.size();
    }
}
