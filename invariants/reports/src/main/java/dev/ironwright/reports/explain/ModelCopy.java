package dev.ironwright.reports.explain;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.loader.internal.instrument.ObjectCopier;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.reports.flow.FlowLoader;

import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;

/// A second, instrumented copy of a model's classes, and the conversion of values to and from it.
final class ModelCopy {
    private final ClassLoader originalLoader;
    private final ClassLoader copyLoader;

    /// The copy's constant for each of the model's, because `==` tells them from equal values.
    private final IdentityHashMap<Object, Object> constants = new IdentityHashMap<>();

    /// @param copiedModel the protocol class, in the loader whose classes are to be tracked
    /// @param classNames the classes that may declare constants
    ModelCopy(Model model, Class<?> copiedModel, Collection<String> classNames)
            throws ReflectiveOperationException {
        this(model, new FlowLoader(copiedModel, ExplanationProbes.class), classNames);
    }

    ModelCopy(Model model, ClassLoader copyLoader, Collection<String> classNames)
            throws ReflectiveOperationException {
        originalLoader = model.type().getClassLoader();
        this.copyLoader = copyLoader;
        for (var className : classNames) {
            pairConstants(className);
        }
    }

    private void pairConstants(String className) throws ReflectiveOperationException {
        for (var original : originalLoader.loadClass(className).getDeclaredFields()) {
            boolean isConstant =
                    Modifier.isStatic(original.getModifiers()) && !original.isSynthetic();
            if (isConstant && !original.getType().isPrimitive() && !original.isEnumConstant()) {
                var field = copyLoader.loadClass(className).getDeclaredField(original.getName());
                field.setAccessible(true);
                original.setAccessible(true);
                constants.put(original.get(null), field.get(null));
            }
        }
    }

    Object copyIn(Object value) throws ReflectiveOperationException {
        return newCopier().copyNonNull(value);
    }

    /// Returns a copier into this copy, which copies each object only once.
    ObjectCopier newCopier() {
        var copier = new ObjectCopier(originalLoader, copyLoader);
        constants.forEach(copier::addCopy);
        return copier;
    }

    Object copyOut(Object value) throws ReflectiveOperationException {
        var copier = new ObjectCopier(copyLoader, originalLoader);
        constants.forEach((real, copy) -> copier.addCopy(copy, real));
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
}
