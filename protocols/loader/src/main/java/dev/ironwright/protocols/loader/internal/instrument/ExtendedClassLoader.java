package dev.ironwright.protocols.loader.internal.instrument;

import dev.ironwright.protocols.internal.ModelAssertions;
import dev.ironwright.protocols.internal.bytecode.ClassFiles;
import dev.ironwright.protocols.internal.bytecode.ClassIndex;
import dev.ironwright.protocols.loader.ExactArithmetic;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Model;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Enumeration;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reloads a model's classes together with a folder of `java.util.ServiceLoader` providers,
/// which take precedence over the model's own providers.
public final class ExtendedClassLoader extends URLClassLoader {

    private final String modelPackage;

    /// @param model the protocol's class as it is loaded now
    /// @param classes the folder with the other classes, and with their `META-INF/services`
    public ExtendedClassLoader(Class<?> model, Path classes) throws IOException {
        super("extended model", new URL[] {classes.toUri().toURL()}, model.getClassLoader());
        modelPackage = model.getPackageName();
        ModelAssertions.enable(this);
    }

    /// Returns the same model, built from the classes of this loader.
    public Model model(Model originalModel) {
        var nestedTypes = Model.parts(originalModel.type()).collect(Collectors.toSet());
        var unnested =
                Stream.concat(
                                originalModel.actions().stream().map(ActionType::record),
                                originalModel.claims().stream().map(ClaimType::record))
                        .filter(each -> !nestedTypes.contains(each))
                        .<Class<?>>map(this::reload)
                        .toList();
        return Model.of(reload(originalModel.type()), unnested);
    }

    private Class<?> reload(Class<?> type) {
        try {
            return loadClass(type.getName());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("cannot reload the class " + type.getName(), e);
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        synchronized (getClassLoadingLock(name)) {
            var loaded = findLoadedClass(name);
            if (loaded != null) {
                return loaded;
            }
            if (findResource(file(name)) != null) {
                return findClass(name);
            }
            var code = modelClassFile(name);
            return code == null
                    ? super.loadClass(name, resolve)
                    : defineClass(name, code, 0, code.length);
        }
    }

    private static String file(String name) {
        return name.replace('.', '/') + ".class";
    }

    private byte @Nullable [] modelClassFile(String name) {
        if (!ClassIndex.isInPackage(name, modelPackage)) {
            return null;
        }
        return ClassFiles.read(getParent(), name.replace('.', '/'))
                .map(code -> ExactArithmetic.in(code, this))
                .orElse(null);
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        return findResource(name) == null ? super.getResources(name) : findResources(name);
    }
}
