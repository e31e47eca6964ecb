package dev.ironwright.explorer.cluster;

import com.google.common.primitives.ImmutableLongArray;

/// Encodes the tag sent with each state in a distributed search: either the action that
/// produced the state, or the constraints that prune it.
public final class StateOrigin {

    private StateOrigin() {}

    /// Returns the tag of a state that an action produced.
    ///
    /// @param action the action's index in the model, or -1 if no action produced the state
    public static ImmutableLongArray found(int action) {
        return ImmutableLongArray.of(action + 1);
    }

    /// Returns the tag of a pruned state.
    ///
    /// @param constraints a bit set of the indexes of the violated constraints
    public static ImmutableLongArray leftOut(long constraints) {
        return ImmutableLongArray.of(0, constraints);
    }

    static boolean isPruned(ImmutableLongArray origin) {
        return origin.length() == 2;
    }

    /// Returns the index of the tag's action plus 1, or 0 if no action produced the state.
    static int action(ImmutableLongArray origin) {
        return (int) origin.get(0);
    }

    static long constraints(ImmutableLongArray origin) {
        return origin.get(1);
    }
}
