package dev.ironwright.invariants.reading;

import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.internal.collect.ValueOrder;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFile.ClassHierarchyResolverOption;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Loads a second copy of a model's classes, instrumented by [ReadInstrumentation].
///
/// The copy links only to itself and to libraries that are known to access a record through its
/// methods. Any other class fails to load, so no read can go unrecorded.
final class InstrumentingLoader extends ClassLoader implements ValueOrder.ReadObserver {
    private static final List<String> UNINSTRUMENTED_PACKAGES =
            List.of(
                    "java.",
                    "com.google.common.",
                    "org.pcollections.",
                    Protocol.class.getPackageName() + ".");

    private final ClassLoader modelLoader;
    private final ClassFile classFile;
    private final Map<Class<?>, Map<String, Field>> fieldsByRecordClass = new ConcurrentHashMap<>();
    final ReadRecorder recorder = new ReadRecorder();

    InstrumentingLoader(Class<?> modelClass) {
        super("reading", modelClass.getClassLoader());
        this.modelLoader = modelClass.getClassLoader();
        classFile =
                ClassFile.of(
                        ClassHierarchyResolverOption.of(
                                ClassHierarchyResolver.ofResourceParsing(this.modelLoader)
                                        .orElse(ClassHierarchyResolver.defaultResolver())));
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

    private static boolean isLibraryClass(String className) {
        for (var prefix : UNINSTRUMENTED_PACKAGES) {
            if (className.startsWith(prefix)) {
                return true;
            }
        }
        return false;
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
    protected Class<?> loadClass(String className, boolean resolve) throws ClassNotFoundException {
        if (className.equals(ReadRecorder.class.getName())) {
            return ReadRecorder.class;
        }
        if (isLibraryClass(className)) {
            return super.loadClass(className, resolve);
        }
        synchronized (getClassLoadingLock(className)) {
            var loadedClass = findLoadedClass(className);
            if (loadedClass != null) {
                return loadedClass;
            }
            var instrumentedBytes =
                    ReadInstrumentation.instrumentClass(classFile, bytecodeOf(className));
            return defineClass(className, instrumentedBytes, 0, instrumentedBytes.length);
        }
    }

    private byte[] bytecodeOf(String className) throws ClassNotFoundException {
        // The copy must iterate and overflow like the class that the loader defined.
        var path = className.replace('.', '/');
        var rewrittenClassStream = modelLoader.getResourceAsStream(path + ".rewritten");
        try (var classFileStream =
                rewrittenClassStream != null
                        ? rewrittenClassStream
                        : modelLoader.getResourceAsStream(path + ".class")) {
            if (classFileStream == null
                    || !modelLoader.equals(modelLoader.loadClass(className).getClassLoader())) {
                throw new ClassNotFoundException(className);
            }
            return classFileStream.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
