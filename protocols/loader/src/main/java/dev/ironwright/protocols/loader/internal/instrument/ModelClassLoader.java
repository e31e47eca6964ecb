package dev.ironwright.protocols.loader.internal.instrument;

import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.internal.ModelAssertions;
import dev.ironwright.protocols.loader.ExactArithmetic;
import dev.ironwright.protocols.loader.internal.source.ClassPath;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The class loader for one load of a model, which can be garbage-collected with the model.
///
/// Lookup is child-first, so that an edited copy of a built-in protocol hides the original.
public final class ModelClassLoader extends URLClassLoader {

    private static final String CLASS_SUFFIX = ".class";

    /// The suffix under which a class file is served as it is defined, after rewriting.
    private static final String REWRITTEN_SUFFIX = ".rewritten";

    private final Map<String, byte[]> classFiles;
    private final Predicate<String> isModel;
    private final List<Path> classPath;

    /// @param classFiles by binary name
    /// @param isModel true of the names of classes that overflow is an error in
    public ModelClassLoader(Map<String, byte[]> classFiles, Predicate<String> isModel) {
        this(classFiles, isModel, List.of());
    }

    /// @param classPath libraries, which are searched last and are not instrumented
    public ModelClassLoader(
            Map<String, byte[]> classFiles, Predicate<String> isModel, List<Path> classPath) {
        super(
                "model",
                classPath.stream().map(ModelClassLoader::url).toArray(URL[]::new),
                Protocol.class.getClassLoader());
        this.classPath = List.copyOf(classPath);
        this.classFiles = Map.copyOf(classFiles);
        ModelAssertions.enable(this);
        this.isModel = isModel;
    }

    private static URL url(Path entry) {
        try {
            return entry.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new IllegalArgumentException(e);
        }
    }

    public List<Path> classPath() {
        return classPath;
    }

    /// The class files of the model and of its libraries, for a process that has neither.
    public Map<String, byte[]> classFilesWithLibraries() {
        var allClassFiles = new HashMap<>(classFiles);
        for (var entry : classPath) {
            ClassPath.classesIn(entry)
                    .forEach((name, code) -> {
                        if (getParent().getResource(name.replace('.', '/') + CLASS_SUFFIX)
                                == null) {
                            allClassFiles.putIfAbsent(name, code);
                        }
                    });
        }
        return allClassFiles;
    }

    /// The class files by binary name, as they were compiled.
    Map<String, byte[]> classFiles() {
        return classFiles;
    }

    /// The names of the classes that overflow is an error in.
    public Set<String> exact() {
        return classFiles.keySet().stream().filter(isModel).collect(Collectors.toUnmodifiableSet());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        synchronized (getClassLoadingLock(name)) {
            var ownClass = ownClass(name);
            return ownClass == null ? super.loadClass(name, resolve) : ownClass;
        }
    }

    /// The class files can be read too, as they were compiled, so that somebody can tell whether a
    /// model has changed.
    @Override
    public @Nullable InputStream getResourceAsStream(String name) {
        if (name.endsWith(REWRITTEN_SUFFIX)) {
            var type =
                    name.substring(0, name.length() - REWRITTEN_SUFFIX.length()).replace('/', '.');
            var classFile = classFiles.get(type);
            return classFile == null || !isModel.test(type)
                    ? null
                    : new ByteArrayInputStream(ExactArithmetic.in(classFile, this));
        }
        var code =
                name.endsWith(CLASS_SUFFIX)
                        ? classFiles.get(
                                name.substring(0, name.length() - CLASS_SUFFIX.length())
                                        .replace('/', '.'))
                        : null;
        return code == null ? super.getResourceAsStream(name) : new ByteArrayInputStream(code);
    }

    private @Nullable Class<?> ownClass(String name) {
        var loaded = findLoadedClass(name);
        var code = classFiles.get(name);
        if (loaded != null || code == null) {
            return loaded;
        }
        var bytecode = isModel.test(name) ? ExactArithmetic.in(code, this) : code;
        return defineClass(name, bytecode, 0, bytecode.length);
    }
}
