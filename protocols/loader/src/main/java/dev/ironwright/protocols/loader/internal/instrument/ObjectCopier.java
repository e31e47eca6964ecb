package dev.ironwright.protocols.loader.internal.instrument;

import com.google.common.reflect.TypeToken;

import dev.ironwright.protocols.internal.ImmutableTypes;
import dev.ironwright.protocols.internal.bytecode.StoredHashFields;
import dev.ironwright.protocols.internal.shape.ValueShape;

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
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Copies objects between a test's classes and instrumented ones of the same names. An object
/// that involves none of those classes is shared instead.
@SuppressWarnings("ReferenceEquality")
public final class ObjectCopier {

    private final ClassLoader sourceLoader;
    private final ClassLoader targetLoader;
    private final IdentityHashMap<Object, Object> copiesByOriginal = new IdentityHashMap<>();

    public ObjectCopier(ClassLoader sourceLoader, ClassLoader targetLoader) {
        this.sourceLoader = sourceLoader;
        this.targetLoader = targetLoader;
    }

    /// Makes `copy` the copy of the very object `original`.
    public void addCopy(Object original, Object copy) {
        copiesByOriginal.put(original, copy);
    }

    @Nullable Object copyNullable(@Nullable Object value) throws ReflectiveOperationException {
        return value == null ? null : copyNonNull(value);
    }

    public Object copyNonNull(Object value) throws ReflectiveOperationException {
        var existingCopy = copiesByOriginal.putIfAbsent(value, value);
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
                    case Object _ when ValueShape.of(value) != ValueShape.ATOM ->
                            copyContainer(value);
                    case Collection<?> queue -> areAllShareable(queue) ? queue : copyAll(queue);
                    default -> proxyIfNeeded(value);
                };
        copiesByOriginal.put(value, copy);
        return copy;
    }

    /// The instance fields of a class and its superclasses.
    public static List<Field> instanceFields(Class<?> type) {
        return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                .flatMap(hierarchyClass -> Arrays.stream(hierarchyClass.getDeclaredFields()))
                .filter(field ->
                        !Modifier.isStatic(field.getModifiers())
                                && !StoredHashFields.includes(field))
                .toList();
    }

    /// Copies one field; the objects are null for a static field.
    public void copyField(Field field, @Nullable Object source, @Nullable Object target)
            throws ReflectiveOperationException {
        var targetField =
                inTargetLoader(field.getDeclaringClass()).getDeclaredField(field.getName());
        field.setAccessible(true);
        targetField.setAccessible(true);
        targetField.set(target, copyNullable(field.get(source)));
    }

    private Class<?> inTargetLoader(Class<?> type) {
        try {
            return Class.forName(type.getName(), false, targetLoader);
        } catch (ClassNotFoundException _) {
            return type; // a primitive type, a lambda, or a class that only the test sees
        }
    }

    private boolean isReloaded(Class<?> type) {
        return inTargetLoader(type) != type;
    }

    private Object copyConstant(Enum<?> constant) throws NoSuchFieldException {
        return Arrays.stream(inTargetLoader(constant.getDeclaringClass()).getEnumConstants())
                .filter(targetConstant -> ((Enum<?>) targetConstant).name().equals(constant.name()))
                .findFirst()
                .orElseThrow(() -> new NoSuchFieldException(constant.name()));
    }

    private Object copyRecord(Record record) throws ReflectiveOperationException {
        var componentValues = new ArrayList<@Nullable Object>();
        var componentTypes = new ArrayList<Class<?>>();
        for (var component : record.getClass().getRecordComponents()) {
            var field = record.getClass().getDeclaredField(component.getName());
            if (!field.trySetAccessible()) {
                return record;
            }
            componentValues.add(field.get(record));
            componentTypes.add(inTargetLoader(field.getType()));
        }
        if (!isReloaded(record.getClass()) && areAllShareable(componentValues)) {
            return proxyIfNeeded(record);
        }
        var constructor =
                inTargetLoader(record.getClass())
                        .getDeclaredConstructor(componentTypes.toArray(Class<?>[]::new));
        constructor.setAccessible(true);
        var copy = constructor.newInstance(copyAll(componentValues).toArray());
        for (var field : instanceFields(copy.getClass())) {
            var sourceField = record.getClass().getDeclaredField(field.getName());
            sourceField.setAccessible(true);
            field.setAccessible(true);
            if (!Objects.deepEquals(field.get(copy), copyNullable(sourceField.get(record)))) {
                throw new InstantiationException(
                        "the constructor of %s changes %s each time it runs"
                                .formatted(copy.getClass().getSimpleName(), field.getName()));
            }
        }
        return copy;
    }

    /// Copies an object field by field, without running its class's constructors. The copy is
    /// allocated by `sun.reflect.ReflectionFactory`, which is called reflectively to avoid a
    /// javac warning that cannot be suppressed.
    private Object copyObject(Object value) throws ReflectiveOperationException {
        var reflectionFactory = Class.forName("sun.reflect.ReflectionFactory");
        var constructor =
                (Constructor<?>)
                        reflectionFactory
                                .getMethod(
                                        "newConstructorForSerialization",
                                        Class.class,
                                        Constructor.class)
                                .invoke(
                                        reflectionFactory
                                                .getMethod("getReflectionFactory")
                                                .invoke(null),
                                        inTargetLoader(value.getClass()),
                                        Object.class.getConstructor());
        var copy = constructor.newInstance();
        copiesByOriginal.put(value, copy);
        for (var field : instanceFields(value.getClass())) {
            copyField(field, value, copy);
        }
        return copy;
    }

    private List<@Nullable Object> copyAll(Collection<?> values)
            throws ReflectiveOperationException {
        var copiedValues = new ArrayList<@Nullable Object>();
        for (var value : values) {
            copiedValues.add(copyNullable(value));
        }
        return copiedValues;
    }

    private boolean areAllShareable(Collection<?> values) throws ReflectiveOperationException {
        for (var value : values) {
            if (copyNullable(value) != value) {
                return false;
            }
        }
        return true;
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private Object copyContainer(Object container) throws ReflectiveOperationException {
        var shape = ValueShape.of(container);
        var children = shape.children(container);
        if (areAllShareable(children)) {
            return container;
        }
        var comparator = (Comparator<?>) copyNullable(ValueShape.comparatorOf(container));
        var copy =
                shape.rebuild(container, copyAll(children), comparator, ValueShape.Order.AS_GIVEN);
        // Unlike a state, a test's object may hold mutable containers.
        return switch (container) {
            case Object _ when ImmutableTypes.isImmutableContainer(container.getClass()) -> copy;
            case EnumSet<?> _ -> EnumSet.copyOf((Set) copy);
            case EnumMap<?, ?> _ -> new EnumMap((Map) copy);
            case SortedSet<?> _ -> new TreeSet((SortedSet) copy);
            case SortedMap<?, ?> _ -> new TreeMap((SortedMap) copy);
            case Set<?> _ -> new LinkedHashSet((Set) copy);
            case Map<?, ?> _ -> new LinkedHashMap((Map) copy);
            case List<?> _ -> new ArrayList((List) copy);
            default -> copy;
        };
    }

    /// Makes a lambda, or an object that implements one of the model's interfaces, usable from
    /// the class loader into which objects are copied. Returns a proxy that copies arguments
    /// and results between the two loaders. Such a proxy is itself unwrapped, and any other
    /// value is returned unchanged.
    private Object proxyIfNeeded(Object value) {
        if (Proxy.isProxyClass(value.getClass())
                && Proxy.getInvocationHandler(value) instanceof CrossLoaderHandler handler) {
            return handler.target;
        }
        var type = value.getClass();
        var interfaces = TypeToken.of(type).getTypes().interfaces().rawTypes();
        boolean isLambdaLike =
                type.isHidden()
                        || (type.isAnonymousClass() && type.getSuperclass() == Object.class);
        if (!isLambdaLike && interfaces.stream().noneMatch(this::isReloaded)) {
            return value;
        }
        return Proxy.newProxyInstance(
                targetLoader,
                interfaces.stream().map(this::inTargetLoader).toArray(Class<?>[]::new),
                new CrossLoaderHandler(value, sourceLoader, targetLoader));
    }

    private record CrossLoaderHandler(
            Object target, ClassLoader sourceLoader, ClassLoader targetLoader)
            implements InvocationHandler {

        @Override
        public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
                throws Throwable {
            var reverseCopier =
                    new ObjectCopier(
                            /* sourceLoader= */ targetLoader, /* targetLoader= */ sourceLoader);
            var parameterTypes =
                    Arrays.stream(method.getParameterTypes())
                            .map(reverseCopier::inTargetLoader)
                            .toArray(Class<?>[]::new);
            var targetMethod =
                    reverseCopier
                            .inTargetLoader(method.getDeclaringClass())
                            .getMethod(method.getName(), parameterTypes);
            targetMethod.setAccessible(true);
            try {
                return new ObjectCopier(sourceLoader, targetLoader)
                        .copyNullable(
                                targetMethod.invoke(
                                        target, (Object[]) reverseCopier.copyNullable(arguments)));
            } catch (InvocationTargetException e) {
                throw e.getTargetException();
            }
        }
    }
}
