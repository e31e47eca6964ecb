package dev.ironwright.invariants.prover.value;

import dev.ironwright.protocols.Opaque;

import java.util.Arrays;
import java.util.List;

/// Recognizes [Opaque] types. A value of one is a scalar, which only identifies it.
public final class OpaqueTypes {
    private static final ClassValue<List<Class<?>>> ROOTS =
            new ClassValue<>() {
                @Override
                protected List<Class<?>> computeValue(Class<?> type) {
                    var inherited =
                            Arrays.stream(type.getInterfaces())
                                    .flatMap(it -> get(it).stream())
                                    .distinct()
                                    .toList();
                    return inherited.isEmpty() && type.isAnnotationPresent(Opaque.class)
                            ? List.of(type)
                            : inherited;
                }
            };

    private OpaqueTypes() {}

    public static boolean isOpaque(Class<?> type) {
        return !ROOTS.get(type).isEmpty();
    }

    /// Returns the most general opaque supertype of an opaque type, which is that of its scalars.
    public static Class<?> rootOf(Class<?> type) {
        var roots = ROOTS.get(type);
        if (roots.size() > 1) {
            throw new UnsupportedConstructException(
                    "the type " + type.getSimpleName() + ", which implements two opaque interfaces",
                    "Let both extend one opaque interface.");
        }
        return roots.getFirst();
    }
}
