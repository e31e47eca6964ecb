package dev.ironwright.explorer.cluster;

import com.google.common.primitives.ImmutableLongArray;

/// Encodes the tag sent with each state in a distributed search: either the action that
/// produced the state, or the constraints that prune it.
public final class StateOrigin {

    private StateOrigin() {}

    /// Returns the tag of a state that an action produced.
    ///
    /// @param actionIndex the action's index in the model, or -1 if no action produced the state
    public static ImmutableLongArray tagForAction(int actionIndex) {
        return ImmutableLongArray.of(actionIndex + 1);
    }

    /// Returns the tag of a pruned state.
    ///
    /// @param violatedConstraintBits a bit set of the indexes of the violated constraints
    public static ImmutableLongArray tagForPrunedState(long violatedConstraintBits) {
        return ImmutableLongArray.of(0, violatedConstraintBits);
    }

    static boolean isPruned(ImmutableLongArray originTag) {
        return originTag.length() == 2;
    }

    /// Returns the index of the tag's action plus 1, or 0 if no action produced the state.
    static int actionIndexPlusOne(ImmutableLongArray originTag) {
        return (int) originTag.get(0);
    }

    static long violatedConstraintBits(ImmutableLongArray originTag) {
        return originTag.get(1);
    }
}
