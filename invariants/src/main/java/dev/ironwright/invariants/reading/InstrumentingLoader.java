package dev.ironwright.invariants.reading;

import com.google.common.collect.MapMaker;

import dev.ironwright.protocols.internal.collect.ValueOrder;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Loads a second copy of a model's classes, instrumented by [ReadInstrumentation].
///
/// The copy links only to itself and to libraries that are known to access a record through its
/// methods. Any other class fails to load, so no read can go unrecorded.
final class InstrumentingLoader extends ModelCopyLoader implements ValueOrder.ReadObserver {
    /// Every search of a model needs the same class files.
    private static final Map<Class<?>, byte[]> INSTRUMENTED_FILES =
            new MapMaker().weakKeys().makeMap();

    private final Map<Class<?>, Map<String, Field>> fieldsByRecordClass = new ConcurrentHashMap<>();
    final ReadRecorder recorder = new ReadRecorder();

    InstrumentingLoader(Class<?> modelClass) {
        super("reading", modelClass, ReadRecorder.class);
        clearAssertionStatus();
        setDefaultAssertionStatus(true);
    }

    @Override
    public void recordAllFieldsRead(Object value) {
        ReadRecorder.allRead(value);
    }

    /// Returns true if values of this class must be converted before the copy can use them.
    boolean isInstrumented(Class<?> type) {
        return !isLibraryClass(type.getName());
    }

    /// Returns the field of a record component, or null if there is none. An accessor would not
    /// do, because it may be overridden.
    @Nullable Field componentField(Class<?> recordClass, String componentName) {
        return fieldsByRecordClass
                .computeIfAbsent(recordClass, InstrumentingLoader::fieldsByName)
                .get(componentName);
    }

    private static Map<String, Field> fieldsByName(Class<?> recordClass) {
        var fieldsByName = new HashMap<String, Field>();
        ReadRecorder.fieldsOf(recordClass)
                .forEach(field -> fieldsByName.put(field.getName(), field));
        return fieldsByName;
    }

    /// Returns the instrumented copy of a class of the model.
    Class<?> instrumentedCopyOf(Class<?> type) {
        if (!isInstrumented(type)) {
            throw new ReadTrackingException("the class is in a library package: " + type);
        }
        try {
            return loadClass(type.getName());
        } catch (ClassNotFoundException e) {
            throw new ReadTrackingException("the class cannot be instrumented: " + type, e);
        }
    }

    @Override
    protected byte[] instrument(String className, byte[] bytes) throws ClassNotFoundException {
        var original = getParent().loadClass(className);
        if (!getParent().equals(original.getClassLoader())) {
            throw new ClassNotFoundException(className);
        }
        return INSTRUMENTED_FILES.computeIfAbsent(
                original, _ -> ReadInstrumentation.instrumentClass(classFile, bytes));
    }
}
