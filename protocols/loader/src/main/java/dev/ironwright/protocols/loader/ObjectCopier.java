package dev.ironwright.protocols.loader;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.reflect.TypeToken;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Copies objects from a test's classes to the instrumented classes of the same names. An object
/// that involves none of those classes is shared instead.
@SuppressWarnings("ReferenceEquality")
final class ObjectCopier {

    private final ClassLoader from;
    private final ClassLoader to;
    private final IdentityHashMap<Object, Object> copies = new IdentityHashMap<>();

    ObjectCopier(ClassLoader from, ClassLoader to) {
        this.from = from;
        this.to = to;
    }

    @Nullable Object copy(@Nullable Object value) throws ReflectiveOperationException {
        return value == null ? null : copyOf(value);
    }

    Object copyOf(Object value) throws ReflectiveOperationException {
        var known = copies.putIfAbsent(value, value);
        if (known != null) {
            return known;
        }
        Object copy =
                switch (value) {
                    case Class<?> type -> counterpart(type);
                    case Enum<?> constant -> copyConstant(constant);
                    case Record record -> copyRecord(record);
                    case Object[] array ->
                            copyAll(Arrays.asList(array))
                                    .toArray(
                                            (Object[])
                                                    Array.newInstance(
                                                            counterpart(
                                                                    array.getClass()
                                                                            .componentType()),
                                                            0));
                    case Object _ when isReloaded(value.getClass()) -> copyObject(value);
                    case Optional<?> optional ->
                            optional.isEmpty() ? optional : Optional.of(copyOf(optional.get()));
                    case Collection<?> collection -> copyCollection(collection);
                    case Map<?, ?> map -> copyMap(map);
                    default -> adapt(value);
                };
        copies.put(value, copy);
        return copy;
    }

    /// The instance fields of a class and its superclasses.
    static List<Field> fields(Class<?> type) {
        return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                .flatMap(each -> Arrays.stream(each.getDeclaredFields()))
                .filter(field -> !Modifier.isStatic(field.getModifiers()))
                .toList();
    }

    /// Copies one field; the objects are null for a static field.
    void copyField(Field field, @Nullable Object source, @Nullable Object target)
            throws ReflectiveOperationException {
        var other = counterpart(field.getDeclaringClass()).getDeclaredField(field.getName());
        field.setAccessible(true);
        other.setAccessible(true);
        other.set(target, copy(field.get(source)));
    }

    private Class<?> counterpart(Class<?> type) {
        try {
            return Class.forName(type.getName(), false, to);
        } catch (ClassNotFoundException _) {
            return type; // a primitive type, a lambda, or a class that only the test sees
        }
    }

    private boolean isReloaded(Class<?> type) {
        return counterpart(type) != type;
    }

    private Object copyConstant(Enum<?> constant) throws NoSuchFieldException {
        return Arrays.stream(counterpart(constant.getDeclaringClass()).getEnumConstants())
                .filter(each -> ((Enum<?>) each).name().equals(constant.name()))
                .findFirst()
                .orElseThrow(() -> new NoSuchFieldException(constant.name()));
    }

    private Object copyRecord(Record record) throws ReflectiveOperationException {
        var values = new ArrayList<@Nullable Object>();
        var types = new ArrayList<Class<?>>();
        for (var component : record.getClass().getRecordComponents()) {
            var field = record.getClass().getDeclaredField(component.getName());
            if (!field.trySetAccessible()) {
                return record;
            }
            values.add(field.get(record));
            types.add(counterpart(field.getType()));
        }
        if (!isReloaded(record.getClass()) && needNoCopy(values)) {
            return adapt(record);
        }
        var constructor =
                counterpart(record.getClass())
                        .getDeclaredConstructor(types.toArray(Class<?>[]::new));
        constructor.setAccessible(true);
        var copy = constructor.newInstance(copyAll(values).toArray());
        for (var field : fields(copy.getClass())) {
            var original = record.getClass().getDeclaredField(field.getName());
            original.setAccessible(true);
            field.setAccessible(true);
            if (!Objects.deepEquals(field.get(copy), copy(original.get(record)))) {
                throw new InstantiationException(
                        "the constructor of %s changes %s each time it runs"
                                .formatted(copy.getClass().getSimpleName(), field.getName()));
            }
        }
        return copy;
    }

    /// Allocates the copy without running a constructor, as serialization does. The JDK's factory
    /// is called reflectively because javac's warning about it cannot be suppressed.
    private Object copyObject(Object value) throws ReflectiveOperationException {
        var factory = Class.forName("sun.reflect.ReflectionFactory");
        var constructor =
                (Constructor<?>)
                        factory.getMethod(
                                        "newConstructorForSerialization",
                                        Class.class,
                                        Constructor.class)
                                .invoke(
                                        factory.getMethod("getReflectionFactory").invoke(null),
                                        counterpart(value.getClass()),
                                        Object.class.getConstructor());
        var copy = constructor.newInstance();
        copies.put(value, copy);
        for (var field : fields(value.getClass())) {
            copyField(field, value, copy);
        }
        return copy;
    }

    private List<@Nullable Object> copyAll(Collection<?> values)
            throws ReflectiveOperationException {
        var all = new ArrayList<@Nullable Object>();
        for (var value : values) {
            all.add(copy(value));
        }
        return all;
    }

    private boolean needNoCopy(Collection<?> values) throws ReflectiveOperationException {
        for (var value : values) {
            if (copy(value) != value) {
                return false;
            }
        }
        return true;
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private Object copyCollection(Collection<?> values) throws ReflectiveOperationException {
        if (needNoCopy(values)) {
            return values;
        }
        List all = copyAll(values);
        return switch (values) {
            case ImmutableList<?> _ -> ImmutableList.copyOf(all);
            case ImmutableSet<?> _ -> ImmutableSet.copyOf(all);
            case EnumSet<?> _ -> EnumSet.copyOf(all);
            case SortedSet<?> sorted -> {
                var copy = new TreeSet((Comparator) copy(sorted.comparator()));
                copy.addAll(all);
                yield copy;
            }
            case Set<?> _ -> new LinkedHashSet(all);
            default -> all;
        };
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private Object copyMap(Map<?, ?> map) throws ReflectiveOperationException {
        if (needNoCopy(map.keySet()) && needNoCopy(map.values())) {
            return map;
        }
        Map all =
                map instanceof SortedMap<?, ?> sorted
                        ? new TreeMap((Comparator) copy(sorted.comparator()))
                        : new LinkedHashMap();
        for (var entry : map.entrySet()) {
            all.put(copy(entry.getKey()), copy(entry.getValue()));
        }
        return switch (map) {
            case ImmutableMap<?, ?> _ -> ImmutableMap.copyOf(all);
            case EnumMap<?, ?> _ -> new EnumMap(all);
            default -> all;
        };
    }

    /// Wraps a lambda, or a test's implementation of a model's interface, so that its arguments
    /// and results are copied.
    private Object adapt(Object value) {
        if (Proxy.isProxyClass(value.getClass())
                && Proxy.getInvocationHandler(value) instanceof Adapter adapter) {
            return adapter.target;
        }
        var type = value.getClass();
        var interfaces = TypeToken.of(type).getTypes().interfaces().rawTypes();
        boolean function =
                type.isHidden()
                        || (type.isAnonymousClass() && type.getSuperclass() == Object.class);
        if (!function && interfaces.stream().noneMatch(this::isReloaded)) {
            return value;
        }
        return Proxy.newProxyInstance(
                to,
                interfaces.stream().map(this::counterpart).toArray(Class<?>[]::new),
                new Adapter(value, from, to));
    }

    private record Adapter(Object target, ClassLoader from, ClassLoader to)
            implements InvocationHandler {

        @Override
        public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
                throws Throwable {
            var reverseCopier = new ObjectCopier(/* from= */ to, /* to= */ from);
            var parameters =
                    Arrays.stream(method.getParameterTypes())
                            .map(reverseCopier::counterpart)
                            .toArray(Class<?>[]::new);
            var original =
                    reverseCopier
                            .counterpart(method.getDeclaringClass())
                            .getMethod(method.getName(), parameters);
            original.setAccessible(true);
            try {
                return new ObjectCopier(from, to)
                        .copy(original.invoke(target, (Object[]) reverseCopier.copy(arguments)));
            } catch (InvocationTargetException e) {
                throw e.getTargetException();
            }
        }
    }
}
