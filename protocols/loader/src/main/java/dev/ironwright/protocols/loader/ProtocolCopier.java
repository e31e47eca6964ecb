package dev.ironwright.protocols.loader;

import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.loader.internal.instrument.ObjectCopier;

import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Objects;

/// Recreates a test's protocol object in the class loader of its loaded model.
final class ProtocolCopier {

    private ProtocolCopier() {}

    static Protocol<?> copyForModel(Protocol<?> protocol, Loaded loadedModel) {
        var protocolClass = protocol.getClass();
        var reloadedClass = loadedModel.model().type();
        var copier =
                new ObjectCopier(protocolClass.getClassLoader(), reloadedClass.getClassLoader());
        try {
            copyStaticFields(protocolClass, copier);
            boolean hasNoArgConstructor =
                    Arrays.stream(protocolClass.getDeclaredConstructors())
                            .anyMatch(constructor -> constructor.getParameterCount() == 0);
            if (!hasNoArgConstructor
                    || protocolClass.isRecord()
                    || protocolClass.getEnclosingClass() != null) {
                return (Protocol<?>) copier.copyNonNull(protocol);
            }
            // Fields that the test did not set keep their initializers, which a variant may change.
            var defaultInstance = newInstance(protocolClass);
            var protocolCopy = newInstance(reloadedClass);
            for (var field : ObjectCopier.instanceFields(protocolClass)) {
                field.setAccessible(true);
                if (!Objects.deepEquals(field.get(protocol), field.get(defaultInstance))) {
                    copier.copyField(field, protocol, protocolCopy);
                }
            }
            return protocolCopy;
        } catch (ReflectiveOperationException
                | IllegalArgumentException
                | InaccessibleObjectException e) {
            throw new LoadException(
                    "the fields of %s cannot be copied to the instrumented model: %s; use records, enums and standard collections, or move the values into the bounds"
                            .formatted(protocolClass.getName(), e.getMessage()),
                    e);
        }
    }

    /// Copies the non-final static fields of the classes that enclose the protocol, such as a
    /// test class, to their reloaded versions. Reloading would otherwise reset those fields.
    private static void copyStaticFields(Class<?> protocolClass, ObjectCopier copier)
            throws ReflectiveOperationException {
        for (var enclosingClass = protocolClass.getEnclosingClass();
                enclosingClass != null;
                enclosingClass = enclosingClass.getEnclosingClass()) {
            for (var field : enclosingClass.getDeclaredFields()) {
                if (Modifier.isStatic(field.getModifiers())
                        && !Modifier.isFinal(field.getModifiers())
                        && !field.isSynthetic()) {
                    copier.copyField(field, null, null);
                }
            }
        }
    }

    private static Protocol<?> newInstance(Class<?> protocolClass)
            throws ReflectiveOperationException {
        var constructor = protocolClass.getDeclaredConstructor();
        constructor.setAccessible(true);
        return (Protocol<?>) constructor.newInstance();
    }
}
