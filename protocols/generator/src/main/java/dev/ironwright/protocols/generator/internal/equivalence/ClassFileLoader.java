package dev.ironwright.protocols.generator.internal.equivalence;

import dev.ironwright.protocols.loader.internal.instrument.ModelClassLoader;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/// Defines classes from their files, and serves the same files to the checker.
final class ClassFileLoader extends ClassLoader {

    private final Map<String, byte[]> files;

    ClassFileLoader(Map<String, byte[]> files, ClassLoader parent) {
        super(parent);
        this.files = files;
    }

    /// Returns a model's classes as a search runs them, without the rewritings for speed.
    static Map<String, byte[]> checkedClassesOf(Class<?> protocol) {
        var classes = new HashMap<String, byte[]>();
        if (protocol.getClassLoader() instanceof ModelClassLoader loader) {
            for (var name : loader.overflowCheckedClassNames()) {
                try (var in = loader.getResourceAsStream(name.replace('.', '/') + ".rewritten")) {
                    classes.put(name, Objects.requireNonNull(in).readAllBytes());
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        }
        return classes;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        var bytes = files.get(name);
        if (bytes == null) {
            return super.loadClass(name, resolve);
        }
        var loaded = findLoadedClass(name);
        return loaded != null ? loaded : defineClass(name, bytes, 0, bytes.length);
    }

    @Override
    public @Nullable InputStream getResourceAsStream(String path) {
        var bytes = files.get(path.replaceFirst("\\.class$", "").replace('/', '.'));
        return bytes == null ? super.getResourceAsStream(path) : new ByteArrayInputStream(bytes);
    }
}
