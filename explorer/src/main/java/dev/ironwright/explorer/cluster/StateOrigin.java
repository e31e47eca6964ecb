package dev.ironwright.explorer.cluster;

import com.google.common.primitives.ImmutableLongArray;

/// Encodes the tag sent with each state in a distributed search: either the action that
/// produced the state, or the constraints that prune it.
public final class StateOrigin {

    private StateOrigin() {}

    /// Of a state to which an action led.
    ///
    /// @param action its place in the model, or -1 when no action did
    public static ImmutableLongArray found(int action) {
        return ImmutableLongArray.of(action + 1);
    }

    /// Of a state that constraints leave out.
    ///
    /// @param constraints a set of bits by their places among all constraints
    public static ImmutableLongArray leftOut(long constraints) {
        return ImmutableLongArray.of(0, constraints);
    }

    static boolean isLeftOut(ImmutableLongArray mark) {
        return mark.length() == 2;
    }

    /// The place of the action behind that of none.
    static int action(ImmutableLongArray mark) {
        return (int) mark.get(0);
    }

    static long constraints(ImmutableLongArray mark) {
        return mark.get(1);
    }
}
