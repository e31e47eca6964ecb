package dev.ironwright.invariants.claims.packets;

import com.google.common.collect.ImmutableMap;

import dev.ironwright.protocols.internal.collect.CompactMap;
import dev.ironwright.protocols.internal.collect.CompactSet;
import dev.ironwright.protocols.internal.collect.ValueOrder;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// Recognizes values and functions that cannot change, so that they can be used again later.
public final class ImmutabilityChecker {

    private static final Set<Class<?>> SCALAR_TYPES =
            Set.of(
                    String.class,
                    Boolean.class,
                    Character.class,
                    Byte.class,
                    Short.class,
                    Integer.class,
                    Long.class,
                    Float.class,
                    Double.class);

    private final Predicate<Object> isKnownImmutable;

    /// The arguments are known to be immutable, and are not examined.
    @SuppressWarnings("ReferenceEquality")
    ImmutabilityChecker(Record modelBounds, @Nullable Object immutableInput) {
        this(value -> value == modelBounds || value == immutableInput);
    }

    /// @param isKnownImmutable selects the values that are accepted without being examined
    public ImmutabilityChecker(Predicate<Object> isKnownImmutable) {
        this.isKnownImmutable = isKnownImmutable;
    }

    /// Returns true if a value, or everything that a lambda captures, is known to be
    /// immutable.
    public boolean isImmutable(@Nullable Object value) {
        if (value == null
                || isKnownImmutable.test(value)
                || SCALAR_TYPES.contains(value.getClass())
                || value instanceof Enum<?>
                || value instanceof Class<?>
                || value instanceof QueryRecordingPacketList) {
            return true;
        }
        var type = value.getClass();
        if (type.isRecord() || type.isHidden()) {
            return hasImmutableFields(value);
        }
        return switch (value) {
            case Optional<?> optional -> isImmutable(optional.orElse(null));
            case Collection<?> elements -> isImmutableContainer(type) && areAllImmutable(elements);
            case Map<?, ?> map ->
                    isImmutableContainer(type)
                            && areAllImmutable(map.keySet())
                            && areAllImmutable(map.values());
            default -> false;
        };
    }

    private boolean hasImmutableFields(Object value) {
        var type = value.getClass();
        if (type.getModule().isNamed()) {
            return false; // The fields of JDK classes are inaccessible.
        }
        for (var field : ValueOrder.fields(type)) {
            if (!isImmutable(ValueOrder.read(field, value))) {
                return false;
            }
        }
        return true;
    }

    private boolean areAllImmutable(Collection<?> values) {
        for (var value : values) {
            if (!isImmutable(value)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isImmutableContainer(Class<?> type) {
        return type.getName().startsWith("java.util.ImmutableCollections")
                || type == CompactSet.class
                || type == CompactMap.class
                || com.google.common.collect.ImmutableCollection.class.isAssignableFrom(type)
                || ImmutableMap.class.isAssignableFrom(type)
                || type.getName().startsWith("org.pcollections.");
    }
}
