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
        var existingCopy = copies.putIfAbsent(value, value);
        if (existingCopy != null) {
            return existingCopy;
        }
        Object copy =
                switch (value) {
                    case Class<?> type -> inTargetLoader(type);
                    case Enum<?> constant -> copyConstant(constant);
                    case Record record -> copyRecord(record);
                    case Object[] array ->
                            copyAll(Arrays.asList(array))
                                    .toArray(
                                            (Object[])
                                                    Array.newInstance(
                                                            inTargetLoader(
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
        var targetField =
                inTargetLoader(field.getDeclaringClass()).getDeclaredField(field.getName());
        field.setAccessible(true);
        targetField.setAccessible(true);
        targetField.set(target, copy(field.get(source)));
    }

    private Class<?> inTargetLoader(Class<?> type) {
        try {
            return Class.forName(type.getName(), false, to);
        } catch (ClassNotFoundException _) {
            return type; // a primitive type, a lambda, or a class that only the test sees
        }
    }

    private boolean isReloaded(Class<?> type) {
        return inTargetLoader(type) != type;
    }

    private Object copyConstant(Enum<?> constant) throws NoSuchFieldException {
        return Arrays.stream(inTargetLoader(constant.getDeclaringClass()).getEnumConstants())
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
            types.add(inTargetLoader(field.getType()));
        }
        if (!isReloaded(record.getClass()) && needNoCopy(values)) {
            return adapt(record);
        }
        var constructor =
                inTargetLoader(record.getClass())
                        .getDeclaredConstructor(types.toArray(Class<?>[]::new));
        constructor.setAccessible(true);
        var copy = constructor.newInstance(copyAll(values).toArray());
        for (var field : fields(copy.getClass())) {
            var sourceField = record.getClass().getDeclaredField(field.getName());
            sourceField.setAccessible(true);
            field.setAccessible(true);
            if (!Objects.deepEquals(field.get(copy), copy(sourceField.get(record)))) {
                throw new InstantiationException(
                        "the constructor of %s changes %s each time it runs"
                                .formatted(copy.getClass().getSimpleName(), field.getName()));
            }
        }
        return copy;
    }

    /// Copies an object field by field. As in deserialization, the class's constructors are
    /// not run. `ReflectionFactory` is called reflectively, because javac's warning about it
    /// cannot be suppressed.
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
                                        inTargetLoader(value.getClass()),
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
        var copiedValues = new ArrayList<@Nullable Object>();
        for (var value : values) {
            copiedValues.add(copy(value));
        }
        return copiedValues;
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
        List copiedElements = copyAll(values);
        return switch (values) {
            case ImmutableList<?> _ -> ImmutableList.copyOf(copiedElements);
            case ImmutableSet<?> _ -> ImmutableSet.copyOf(copiedElements);
            case EnumSet<?> _ -> EnumSet.copyOf(copiedElements);
            case SortedSet<?> sortedMap -> {
                var copy = new TreeSet((Comparator) copy(sortedMap.comparator()));
                copy.addAll(copiedElements);
                yield copy;
            }
            case Set<?> _ -> new LinkedHashSet(copiedElements);
            default -> copiedElements;
        };
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private Object copyMap(Map<?, ?> map) throws ReflectiveOperationException {
        if (needNoCopy(map.keySet()) && needNoCopy(map.values())) {
            return map;
        }
        Map copiedMap =
                map instanceof SortedMap<?, ?> sortedMap
                        ? new TreeMap((Comparator) copy(sortedMap.comparator()))
                        : new LinkedHashMap();
        for (var entry : map.entrySet()) {
            copiedMap.put(copy(entry.getKey()), copy(entry.getValue()));
        }
        return switch (map) {
            case ImmutableMap<?, ?> _ -> ImmutableMap.copyOf(copiedMap);
            case EnumMap<?, ?> _ -> new EnumMap(copiedMap);
            default -> copiedMap;
        };
    }

    /// Wraps a lambda, or an object that implements one of the model's interfaces, in a proxy
    /// for the target class loader. The proxy copies arguments and results between the two
    /// loaders. Returns any other value unchanged.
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
                interfaces.stream().map(this::inTargetLoader).toArray(Class<?>[]::new),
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
                            .map(reverseCopier::inTargetLoader)
                            .toArray(Class<?>[]::new);
            var targetMethod =
                    reverseCopier
                            .inTargetLoader(method.getDeclaringClass())
                            .getMethod(method.getName(), parameters);
            targetMethod.setAccessible(true);
            try {
                return new ObjectCopier(from, to)
                        .copy(
                                targetMethod.invoke(
                                        target, (Object[]) reverseCopier.copy(arguments)));
            } catch (InvocationTargetException e) {
                throw e.getTargetException();
            }
        }
    }
}
