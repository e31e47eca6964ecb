package dev.ironwright.protocols.internal.collect;

import org.jspecify.annotations.Nullable;

/// The meaning of `==` on references: it compares values, because copying, interning or decoding a
/// state does not preserve the identity of its objects.
@SuppressWarnings("ReferenceEquality")
public final class ValueEquality {

    /// The operands of the innermost comparison whose call of `equals` has not returned.
    private static final ScopedValue<Object[]> PENDING_OPERANDS = ScopedValue.newInstance();

    private ValueEquality() {}

    /// Replaces `a == b`. An `equals` method that uses `==` on its own operands as a shortcut
    /// compares their identity.
    public static boolean same(@Nullable Object a, @Nullable Object b) {
        if (a == b || a == null || b == null || a instanceof Enum<?>) {
            return a == b;
        }
        if (a instanceof String || a instanceof Integer || a instanceof Long) {
            return a.equals(b);
        }
        if (PENDING_OPERANDS.isBound()) {
            var operands = PENDING_OPERANDS.get();
            if (operands[0] == a && operands[1] == b || operands[0] == b && operands[1] == a) {
                return false;
            }
        }
        return ScopedValue.where(PENDING_OPERANDS, new Object[] {a, b}).call(() -> a.equals(b));
    }
}
