package dev.ironwright.prover.value;

import com.google.common.primitives.Primitives;

import dev.ironwright.protocols.Opaque;
import dev.ironwright.protocols.history.History;
import dev.ironwright.protocols.model.Records;

import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Recognizes [Opaque] types and [History]. A value of one is a scalar, which only identifies it.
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
                    return inherited.isEmpty()
                                    && (type.isAnnotationPresent(Opaque.class)
                                            || type == History.class)
                            ? List.of(type)
                            : inherited;
                }
            };

    private static final int MAX_NESTING = 4;

    private OpaqueTypes() {}

    public static boolean isOpaque(Class<?> type) {
        return !ROOTS.get(type).isEmpty();
    }

    /// Returns true for an opaque record that is given by its fields instead of a scalar, because
    /// the proof of a contract has inlined its constructor.
    public static boolean isContent(Value value) {
        return value instanceof Value.Composite it && isOpaque(it.type());
    }

    /// Returns true for an opaque record that has infinitely many values, like the solver's
    /// scalars, and that implements no opaque interface.
    public static boolean isInfiniteRecord(Class<?> type) {
        return type.isRecord() && ROOTS.get(type).equals(List.of(type)) && isInfinite(type, 0);
    }

    private static boolean isInfinite(Type type, int depth) {
        var raw = Primitives.wrap(StatePaths.rawClassOf(type));
        if (raw == Optional.class || raw == Set.class || raw == Map.class) {
            return isInfinite(StatePaths.elementTypeOf(type), depth);
        }
        if (SealedTypes.isSealedInterface(raw)) {
            return SealedTypes.variantsOf(raw).stream().anyMatch(it -> isInfinite(it, depth));
        }
        return raw.isRecord() && depth < MAX_NESTING
                ? Records.components(raw).stream()
                        .anyMatch(it -> isInfinite(it.getGenericType(), depth + 1))
                : Set.of(Integer.class, Long.class, String.class, List.class).contains(raw);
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
