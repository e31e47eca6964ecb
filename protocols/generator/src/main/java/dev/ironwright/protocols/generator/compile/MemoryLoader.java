package dev.ironwright.protocols.generator.compile;

import java.util.Map;

/// Loads classes that were compiled in memory.
public final class MemoryLoader extends ClassLoader {

    private final Map<String, byte[]> bytecodeByName;

    /// @param parent the loader of the libraries that the classes use
    public MemoryLoader(Map<String, byte[]> bytecodeByName, ClassLoader parent) {
        super(parent);
        this.bytecodeByName = Map.copyOf(bytecodeByName);
    }

    /// Prefers this loader's classes, because a generated class may have the name of a model
    /// class.
    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!bytecodeByName.containsKey(name)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            var loadedClass = findLoadedClass(name);
            return loadedClass == null ? findClass(name) : loadedClass;
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        var bytes = bytecodeByName.get(name);
        if (bytes == null) {
            throw new ClassNotFoundException(name);
        }
        return defineClass(name, bytes, 0, bytes.length);
    }
}
