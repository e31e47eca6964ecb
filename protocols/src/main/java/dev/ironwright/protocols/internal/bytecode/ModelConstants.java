package dev.ironwright.protocols.internal.bytecode;

import com.google.common.collect.MapMaker;

import dev.ironwright.protocols.internal.collect.ValueEquality;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Set;

/// The objects in the static fields of loaded models. The checker preserves their identity, so
/// `==` distinguishes a constant from an equal value. Rewritten model classes call these methods.
public final class ModelConstants {

    /// Weak keys are compared by identity.
    private static final Set<Object> CONSTANTS =
            Collections.newSetFromMap(new MapMaker().weakKeys().makeMap());

    private ModelConstants() {}

    /// Records the value of a static field. Strings, collections and other library values have no
    /// identity in a state, and are ignored.
    public static void register(@Nullable Object value) {
        if (value != null
                && !(value instanceof Collection<?> || value instanceof Map<?, ?>)
                && !ModelClassIndex.isKnownLibrary(value.getClass().getName())) {
            CONSTANTS.add(value);
        }
    }

    /// Replaces `a == b`: compares identity if an operand is a constant, and otherwise values.
    @SuppressWarnings("ReferenceEquality")
    public static boolean same(@Nullable Object a, @Nullable Object b) {
        return a == b
                || ValueEquality.same(a, b) && !CONSTANTS.contains(a) && !CONSTANTS.contains(b);
    }
}
