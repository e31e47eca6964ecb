package dev.ironwright.invariants.claims.refinement;

import dev.ironwright.explorer.ids.StableHash;
import dev.ironwright.protocols.internal.shape.ValueShape;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;

/// Replaces the mutable lists, sets and maps in a value by immutable ones with the same iteration
/// order.
final class ImmutableCopies {

    private ImmutableCopies() {}

    /// Returns true if the value cannot be stored in a state because a part of it is mutable.
    static boolean hasMutablePart(Object value) {
        try {
            var _ = StableHash.of(value);
            return false;
        } catch (MistakeException e) {
            return e.mistake().kind() == Mistake.Kind.MUTABLE_STATE;
        }
    }

    /// Returns an equal value. Parts that have no immutable equivalent, such as arrays and sets
    /// that contain null, remain mutable.
    static Object copyOf(Object value) {
        if (value == null || !hasMutablePart(value)) {
            return value;
        }
        var shape = ValueShape.of(value);
        var children = shape.children(value);
        if (shape != ValueShape.RECORD && shape != ValueShape.LIST && children.contains(null)) {
            return value;
        }
        ValueShape.replaceAll(children, ImmutableCopies::copyOf);
        return shape.rebuild(
                value, children, ValueShape.comparatorOf(value), ValueShape.Order.AS_GIVEN);
    }
}
