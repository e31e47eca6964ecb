package dev.ironwright.runtime;

import org.jspecify.annotations.Nullable;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/// Detects whether a step changed a host's state, usually without comparing large collections.
/// Identity, scalar fields and collection sizes are compared before falling back to `equals`.
@SuppressWarnings("ReferenceEquality")
public final class StateChange {

    private static final MethodType ACCESSOR = MethodType.methodType(Object.class, Object.class);

    private static final ClassValue<MethodHandle[]> COMPONENTS =
            new ClassValue<>() {
                @Override
                protected MethodHandle[] computeValue(Class<?> type) {
                    return accessors(type);
                }
            };

    private StateChange() {}

    /// Returns true if the states are not equal.
    public static boolean isBetween(Record before, Record after) {
        return before != after && (differByQuickCheck(before, after) || !before.equals(after));
    }

    private static boolean differByQuickCheck(@Nullable Object left, @Nullable Object right) {
        if (left == right) {
            return false;
        }
        if (left == null || right == null) {
            return true;
        }
        if (left instanceof Collection<?> first && right instanceof Collection<?> second) {
            return first.size() != second.size();
        }
        if (left instanceof Map<?, ?> first && right instanceof Map<?, ?> second) {
            return first.size() != second.size();
        }
        if (left instanceof Optional<?> first && right instanceof Optional<?> second) {
            return differByQuickCheck(first.orElse(null), second.orElse(null));
        }
        if (left instanceof Record && left.getClass() == right.getClass()) {
            return componentsDiffer(left, right);
        }
        return !left.equals(right);
    }

    private static boolean componentsDiffer(Object left, Object right) {
        var components = COMPONENTS.get(left.getClass());
        if (components.length == 0) {
            return !left.equals(right);
        }
        for (var component : components) {
            if (differByQuickCheck(get(component, left), get(component, right))) {
                return true;
            }
        }
        return false;
    }

    private static @Nullable Object get(MethodHandle component, Object value) {
        try {
            return component.invokeExact(value);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("a record's component cannot be read", e);
        }
    }

    /// Returns the accessors of a record's components, or none if it has a custom `equals`.
    /// The implicit `equals` is recognized by being final.
    private static MethodHandle[] accessors(Class<?> type) {
        try {
            var equals = type.getMethod("equals", Object.class);
            if (!Modifier.isFinal(equals.getModifiers())) {
                return new MethodHandle[0];
            }
            var components = type.getRecordComponents();
            var accessors = new MethodHandle[components.length];
            for (int i = 0; i < accessors.length; i++) {
                var accessor = components[i].getAccessor();
                accessor.setAccessible(true);
                accessors[i] = MethodHandles.lookup().unreflect(accessor).asType(ACCESSOR);
            }
            return accessors;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "cannot access the components of the record " + type.getName(), e);
        }
    }
}
