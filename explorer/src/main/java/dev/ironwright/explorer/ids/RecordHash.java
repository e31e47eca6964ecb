package dev.ironwright.explorer.ids;

import static java.lang.invoke.MethodType.methodType;

import dev.ironwright.protocols.model.Records;

import org.jspecify.annotations.Nullable;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Field;

/// The hash function of one record class, generated from method handles so that the JIT compiler
/// can inline the accessors. It agrees with [StableHash].
final class RecordHash {

    private static final long INTEGER_CLASS_HASH = StableHash.text(Integer.class.getName());

    private static final ClassValue<RecordHash> CACHE =
            new ClassValue<>() {
                @Override
                protected RecordHash computeValue(Class<?> type) {
                    try {
                        return new RecordHash(type);
                    } catch (ReflectiveOperationException e) {
                        throw new IllegalStateException("cannot read " + type.getName(), e);
                    }
                }
            };

    /// The hash of the class, with which the hash of each instance starts.
    final long classHash;

    final Field[] fields;

    private final MethodHandle[] getters;
    private final MethodHandle hashFunction;

    private RecordHash(Class<?> type) throws ReflectiveOperationException {
        var lookup = MethodHandles.lookup();
        var sequence =
                lookup.findStatic(
                        StableHash.class,
                        "sequence",
                        methodType(long.class, long.class, long.class));
        var ofInt =
                MethodHandles.dropArguments(
                        lookup.findStatic(
                                RecordHash.class, "ofInt", methodType(long.class, int.class)),
                        0,
                        PlainHash.class);
        var ofObject =
                lookup.findVirtual(
                        PlainHash.class, "of", methodType(long.class, Object.class, Field.class));
        var components = Records.components(type);
        classHash = StableHash.text(type.getName());
        fields = new Field[components.size()];
        getters = new MethodHandle[components.size()];
        var combinedHandle =
                MethodHandles.dropArguments(
                        MethodHandles.constant(long.class, classHash),
                        0,
                        PlainHash.class,
                        Object.class);
        for (int i = 0; i < fields.length; i++) {
            fields[i] = type.getDeclaredField(components.get(i).getName());
            fields[i].setAccessible(true);
            var getter = lookup.unreflectGetter(fields[i]);
            getters[i] = getter.asType(methodType(Object.class, Object.class));
            var componentHasher =
                    fields[i].getType() == int.class
                            ? MethodHandles.filterArguments(
                                    ofInt, 1, getter.asType(methodType(int.class, Object.class)))
                            : MethodHandles.filterArguments(
                                    MethodHandles.insertArguments(ofObject, 2, fields[i]),
                                    1,
                                    getters[i]);
            combinedHandle =
                    MethodHandles.foldArguments(
                            MethodHandles.collectArguments(sequence, 1, componentHasher),
                            combinedHandle);
        }
        hashFunction = combinedHandle;
    }

    static RecordHash of(Class<?> record) {
        return CACHE.get(record);
    }

    static long ofInt(int value) {
        return StableHash.mix(INTEGER_CLASS_HASH + value);
    }

    /// Hashes an instance, using `components` for everything but its `int` components.
    long hash(PlainHash components, Object value) {
        try {
            return (long) hashFunction.invokeExact(components, value);
        } catch (Throwable thrown) {
            throw unchecked(thrown);
        }
    }

    /// Returns a component of an instance.
    @Nullable Object component(Object value, int index) {
        try {
            return (Object) getters[index].invokeExact(value);
        } catch (Throwable thrown) {
            throw unchecked(thrown);
        }
    }

    private static RuntimeException unchecked(Throwable thrown) {
        com.google.common.base.Throwables.throwIfUnchecked(thrown);
        return new IllegalStateException(thrown);
    }
}
