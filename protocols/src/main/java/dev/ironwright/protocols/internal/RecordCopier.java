package dev.ironwright.protocols.internal;

import org.jspecify.annotations.Nullable;

import java.io.Serializable;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.UndeclaredThrowableException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Implements `Copyable.with` by reflection, for code that the loader has not rewritten.
public final class RecordCopier {

    private static final ClassValue<Map<String, RecordCopier>> COPIERS_BY_COMPONENT_NAME =
            newCache();

    /// The copiers by the class of the method reference, and then by the record class.
    private static final ClassValue<Map<Class<?>, RecordCopier>> COPIERS_BY_ACCESSOR = newCache();

    private static final List<Class<?>> WIDENING_ORDER =
            List.of(Byte.class, Short.class, Integer.class, Long.class, Float.class, Double.class);

    private final RecordComponent component;
    private final Class<?> boxedType;

    /// Takes the record and the new value, and returns the copy.
    private final MethodHandle copyHandle;

    private RecordCopier(RecordComponent component) throws ReflectiveOperationException {
        this.component = component;
        boxedType = MethodType.methodType(component.getType()).wrap().returnType();
        var recordClass = component.getDeclaringRecord();
        var components = recordClass.getRecordComponents();
        var types = Arrays.stream(components).map(RecordComponent::getType).toArray(Class[]::new);
        var constructor = recordClass.getDeclaredConstructor(types);
        constructor.setAccessible(true);
        var handle = MethodHandles.lookup().unreflectConstructor(constructor);
        var argumentSources = new int[components.length];
        for (int i = 0; i < components.length; i++) {
            if (components[i].getName().equals(component.getName())) {
                argumentSources[i] = 1;
            } else {
                var field = recordClass.getDeclaredField(components[i].getName());
                field.setAccessible(true);
                var getter = MethodHandles.lookup().unreflectGetter(field);
                handle = MethodHandles.filterArguments(handle, i, getter);
            }
        }
        var copyType = MethodType.methodType(recordClass, recordClass, component.getType());
        copyHandle =
                MethodHandles.permuteArguments(handle, copyType, argumentSources)
                        .asType(MethodType.genericMethodType(2));
    }

    private static <K> ClassValue<Map<K, RecordCopier>> newCache() {
        return new ClassValue<>() {
            @Override
            protected Map<K, RecordCopier> computeValue(Class<?> type) {
                return new ConcurrentHashMap<>();
            }
        };
    }

    /// Returns a copy of the record in which the accessor's component has the given value.
    public static Object copy(Object record, Serializable accessor, @Nullable Object value) {
        var copiers = COPIERS_BY_ACCESSOR.get(accessor.getClass());
        var copier = copiers.get(record.getClass());
        if (copier == null) {
            copier = create(record.getClass(), referencedMethodName(accessor, record.getClass()));
            copiers.put(record.getClass(), copier);
        }
        return copier.copyWith(record, value);
    }

    /// Like [#copy], for a rewritten call that cannot use a generated copy method.
    ///
    /// @param placeholder occupies the accessor's slot on the operand stack
    public static Object copyByName(
            Object record,
            @Nullable Object placeholder,
            @Nullable Object value,
            String componentName) {
        return COPIERS_BY_COMPONENT_NAME
                .get(record.getClass())
                .computeIfAbsent(componentName, _ -> create(record.getClass(), componentName))
                .copyWith(record, value);
    }

    private Object copyWith(Object record, @Nullable Object value) {
        var convertedValue = convert(value);
        try {
            return (Object) copyHandle.invokeExact(record, convertedValue);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new UndeclaredThrowableException(e);
        }
    }

    private static RecordCopier create(Class<?> recordClass, @Nullable String componentName) {
        if (!recordClass.isRecord()) {
            throw new IllegalArgumentException(
                    recordClass.getName() + " is not a record, so it cannot implement Copyable");
        }
        try {
            for (var component : recordClass.getRecordComponents()) {
                if (component.getName().equals(componentName)) {
                    return new RecordCopier(component);
                }
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot copy " + recordClass.getName(), e);
        }
        throw new IllegalArgumentException(
                "the first argument of with is not an accessor of %1$s. Write %1$s::component"
                        .formatted(recordClass.getSimpleName()));
    }

    /// Returns null unless the accessor is an unbound reference to a method of the record.
    private static @Nullable String referencedMethodName(
            Serializable accessor, Class<?> recordClass) {
        SerializedLambda lambda;
        try {
            var writeReplace = accessor.getClass().getDeclaredMethod("writeReplace");
            writeReplace.setAccessible(true);
            lambda = (SerializedLambda) writeReplace.invoke(accessor);
        } catch (NoSuchMethodException _) {
            return null;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot inspect the first argument of with", e);
        }
        boolean isRecordMethod =
                lambda.getImplMethodKind() == MethodHandleInfo.REF_invokeInterface
                        || lambda.getImplClass().replace('/', '.').equals(recordClass.getName());
        return isRecordMethod
                        && lambda.getCapturedArgCount() == 0
                        && lambda.getImplMethodSignature().startsWith("()")
                ? lambda.getImplMethodName()
                : null;
    }

    /// Applies the conversions of an assignment. The method handle performs the widening.
    private @Nullable Object convert(@Nullable Object value) {
        boolean isPrimitive = component.getType().isPrimitive();
        if (value == null ? !isPrimitive : boxedType.isInstance(value)) {
            return value;
        }
        if (value instanceof Integer number) {
            if (boxedType == Byte.class && number == number.byteValue()) {
                return number.byteValue();
            } else if (boxedType == Short.class && number == number.shortValue()) {
                return number.shortValue();
            } else if (boxedType == Character.class && number == (char) number.intValue()) {
                return (char) number.intValue();
            }
        }
        if (isPrimitive && value != null) {
            int rank =
                    WIDENING_ORDER.indexOf(
                            value instanceof Character ? Integer.class : value.getClass());
            if (rank >= 0 && rank <= WIDENING_ORDER.indexOf(boxedType)) {
                return value;
            }
        }
        throw new IllegalArgumentException(
                "%s.%s has type %s, but with was given %s"
                        .formatted(
                                component.getDeclaringRecord().getSimpleName(),
                                component.getName(),
                                component.getType().getSimpleName(),
                                value == null
                                        ? "null"
                                        : "a value of type " + value.getClass().getSimpleName()));
    }
}
