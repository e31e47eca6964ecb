package dev.ironwright.invariants.report.explain;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.internal.instrument.ModelClassLoader;
import dev.ironwright.protocols.loader.internal.instrument.ObjectCopier;
import dev.ironwright.protocols.loader.internal.source.ClassPath;
import dev.ironwright.protocols.loader.internal.source.JarCopies;
import dev.ironwright.protocols.model.Model;

import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

/// A second copy of a model's classes, compiled with probes and rewritten like the original.
final class ProbedModel {

    /// The same sources are often loaded again, for example to check other bounds.
    private static final Cache<List<SourceFile>, ProbedCode> COMPILED =
            CacheBuilder.newBuilder().maximumSize(16).softValues().build();

    private final ProbedCode compiled;
    private final ClassLoader originalLoader;
    private final ClassLoader probedLoader;

    /// The copy's constant for each of the model's, because `==` tells them from equal values.
    private final IdentityHashMap<Object, Object> constants = new IdentityHashMap<>();

    ProbedModel(Model model, ProbedCode compiled) throws ReflectiveOperationException {
        this.compiled = compiled;
        var libraries = Loader.classPath(model);
        originalLoader = model.type().getClassLoader();
        probedLoader =
                Loader.withOptimizations(
                        false,
                        () -> new ModelClassLoader(compiled.classes(), _ -> true, libraries));
        for (var className : compiled.classes().keySet()) {
            pairConstants(className);
        }
    }

    private void pairConstants(String className) throws ReflectiveOperationException {
        for (var field : probedLoader.loadClass(className).getDeclaredFields()) {
            boolean isConstant = Modifier.isStatic(field.getModifiers()) && !field.isSynthetic();
            if (isConstant && !field.getType().isPrimitive() && !field.isEnumConstant()) {
                var original =
                        originalLoader.loadClass(className).getDeclaredField(field.getName());
                field.setAccessible(true);
                original.setAccessible(true);
                constants.put(original.get(null), field.get(null));
            }
        }
    }

    static ProbedCode compile(Model model, List<SourceFile> files) throws Exception {
        var libraries = new ArrayList<>(JarCopies.currentEntries(Loader.classPath(model)));
        ClassPath.codeLocationOf(model.type()).ifPresent(libraries::add);
        Callable<ProbedCode> compiler = () -> new ProbedCode(files, libraries, Map.of());
        // A user's library may have been rebuilt.
        return Loader.classPath(model).isEmpty() ? COMPILED.get(files, compiler) : compiler.call();
    }

    Object copyIn(Object value) throws ReflectiveOperationException {
        var copier = new ObjectCopier(originalLoader, probedLoader);
        constants.forEach(copier::addCopy);
        return copier.copyNonNull(value);
    }

    Object copyOut(Object value) throws ReflectiveOperationException {
        var copier = new ObjectCopier(probedLoader, originalLoader);
        constants.forEach((real, probed) -> copier.addCopy(probed, real));
        return copier.copyNonNull(value);
    }

    /// Returns a host's context that accepts the copy's classes as roles.
    Local adapt(Local local) {
        return new Local() {
            @Override
            public HostId self() {
                return local.self();
            }

            @Override
            public List<HostId> hosts() {
                return local.hosts();
            }

            @Override
            public List<HostId> hosts(Class<?> role) {
                try {
                    return local.hosts(originalLoader.loadClass(role.getName()));
                } catch (ClassNotFoundException e) {
                    throw new IllegalStateException(e);
                }
            }

            @Override
            public List<HostId> role() {
                return local.role();
            }
        };
    }

    /// Runs one piece of the copy's code at a time.
    synchronized ProbedCode.Run run(Supplier<Object> code, ChangedLines changes) {
        return compiled.run(code, changes);
    }
}
