package dev.ironwright.invariants.reading;

import dev.ironwright.protocols.Protocol;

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
final class InstrumentingLoader extends ClassLoader {
    private static final List<String> SHARED_PACKAGES =
            List.of(
                    "java.",
                    "com.google.common.",
                    "org.pcollections.",
                    Protocol.class.getPackageName() + ".");

    private final ClassLoader modelLoader;
    private final ClassFile classFile;
    private final Map<Class<?>, Map<String, Field>> fields = new ConcurrentHashMap<>();
    final ReadRecorder recorder = new ReadRecorder();

    InstrumentingLoader(Class<?> model) {
        super("reading", model.getClassLoader());
        this.modelLoader = model.getClassLoader();
        classFile =
                ClassFile.of(
                        ClassHierarchyResolverOption.of(
                                ClassHierarchyResolver.ofResourceParsing(this.modelLoader)
                                        .orElse(ClassHierarchyResolver.defaultResolver())));
        clearAssertionStatus();
        setDefaultAssertionStatus(true);
    }

    /// Returns true if values of this class must be converted before the copy can use them.
    boolean copies(Class<?> type) {
        return !isShared(type.getName());
    }

    private static boolean isShared(String name) {
        for (var prefix : SHARED_PACKAGES) {
            if (name.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }

    /// Returns the field of a record component, or null if there is none. An accessor would not
    /// do, because it may be overridden.
    @Nullable Field field(Class<?> record, String component) {
        return fields.computeIfAbsent(record, InstrumentingLoader::fields).get(component);
    }

    private static Map<String, Field> fields(Class<?> record) {
        var fieldsByName = new HashMap<String, Field>();
        ReadRecorder.fieldsOf(record).forEach(field -> fieldsByName.put(field.getName(), field));
        return fieldsByName;
    }

    /// Returns the instrumented copy of a class of the model.
    Class<?> copyOf(Class<?> type) {
        if (!copies(type)) {
            throw new UnreadableException("the class is in a library package: " + type);
        }
        try {
            return loadClass(type.getName());
        } catch (ClassNotFoundException e) {
            throw new UnreadableException("the class cannot be instrumented: " + type, e);
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (name.equals(ReadRecorder.class.getName())) {
            return ReadRecorder.class;
        }
        if (isShared(name)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            var loadedClass = findLoadedClass(name);
            if (loadedClass != null) {
                return loadedClass;
            }
            var bytes = ReadInstrumentation.apply(classFile, bytecodeOf(name));
            return defineClass(name, bytes, 0, bytes.length);
        }
    }

    private byte[] bytecodeOf(String name) throws ClassNotFoundException {
        // The copy must iterate and overflow like the class that the loader defined.
        var path = name.replace('.', '/');
        var rewrittenClassFile = modelLoader.getResourceAsStream(path + ".rewritten");
        try (var bytes =
                rewrittenClassFile != null
                        ? rewrittenClassFile
                        : modelLoader.getResourceAsStream(path + ".class")) {
            if (bytes == null
                    || !modelLoader.equals(modelLoader.loadClass(name).getClassLoader())) {
                throw new ClassNotFoundException(name);
            }
            return bytes.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
