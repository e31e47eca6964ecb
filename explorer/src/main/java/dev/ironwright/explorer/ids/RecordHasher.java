package dev.ironwright.explorer.ids;

import static java.lang.invoke.MethodType.methodType;

import dev.ironwright.protocols.model.Records;

import org.jspecify.annotations.Nullable;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Field;

/// The hash function of one record class, generated from method handles so that the JIT compiler
/// can inline the accessors. It agrees with [StableHash].
final class RecordHasher {

    private static final long INTEGER_CLASS_HASH = StableHash.hashString(Integer.class.getName());

    private static final ClassValue<RecordHasher> HASHERS_BY_CLASS =
            new ClassValue<>() {
                @Override
                protected RecordHasher computeValue(Class<?> type) {
                    try {
                        return new RecordHasher(type);
                    } catch (ReflectiveOperationException e) {
                        throw new IllegalStateException("cannot read " + type.getName(), e);
                    }
                }
            };

    /// The hash of the class, with which the hash of each instance starts.
    final long classHash;

    final Field[] componentFields;

    private final MethodHandle[] getters;
    private final MethodHandle hashFunction;

    private RecordHasher(Class<?> type) throws ReflectiveOperationException {
        var lookup = MethodHandles.lookup();
        var combineHashesHandle =
                lookup.findStatic(
                        StableHash.class,
                        "sequence",
                        methodType(long.class, long.class, long.class));
        var hashIntHandle =
                MethodHandles.dropArguments(
                        lookup.findStatic(
                                RecordHasher.class, "ofInt", methodType(long.class, int.class)),
                        0,
                        FastValueHasher.class);
        var hashObjectHandle =
                lookup.findVirtual(
                        FastValueHasher.class,
                        "of",
                        methodType(long.class, Object.class, Field.class));
        var components = Records.components(type);
        classHash = StableHash.hashString(type.getName());
        componentFields = new Field[components.size()];
        getters = new MethodHandle[components.size()];
        var combinedHandle =
                MethodHandles.dropArguments(
                        MethodHandles.constant(long.class, classHash),
                        0,
                        FastValueHasher.class,
                        Object.class);
        for (int i = 0; i < componentFields.length; i++) {
            componentFields[i] = type.getDeclaredField(components.get(i).getName());
            componentFields[i].setAccessible(true);
            var getter = lookup.unreflectGetter(componentFields[i]);
            getters[i] = getter.asType(methodType(Object.class, Object.class));
            var componentHasher =
                    componentFields[i].getType() == int.class
                            ? MethodHandles.filterArguments(
                                    hashIntHandle,
                                    1,
                                    getter.asType(methodType(int.class, Object.class)))
                            : MethodHandles.filterArguments(
                                    MethodHandles.insertArguments(
                                            hashObjectHandle, 2, componentFields[i]),
                                    1,
                                    getters[i]);
            combinedHandle =
                    MethodHandles.foldArguments(
                            MethodHandles.collectArguments(combineHashesHandle, 1, componentHasher),
                            combinedHandle);
        }
        hashFunction = combinedHandle;
    }

    static RecordHasher of(Class<?> recordClass) {
        return HASHERS_BY_CLASS.get(recordClass);
    }

    static long ofInt(int value) {
        return StableHash.mix(INTEGER_CLASS_HASH + value);
    }

    /// Hashes an instance, using `componentHasher` for everything but its `int` components.
    long hash(FastValueHasher componentHasher, Object instance) {
        try {
            return (long) hashFunction.invokeExact(componentHasher, instance);
        } catch (Throwable thrown) {
            throw asUnchecked(thrown);
        }
    }

    /// Returns a component of an instance.
    @Nullable Object componentValue(Object instance, int componentIndex) {
        try {
            return (Object) getters[componentIndex].invokeExact(instance);
        } catch (Throwable thrown) {
            throw asUnchecked(thrown);
        }
    }

    private static RuntimeException asUnchecked(Throwable thrown) {
        com.google.common.base.Throwables.throwIfUnchecked(thrown);
        return new IllegalStateException(thrown);
    }
}
