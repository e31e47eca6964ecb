package dev.ironwright.protocols.loader;

import dev.ironwright.protocols.Protocol;

import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Objects;

/// Recreates a test's protocol object in the class loader of its loaded model.
final class ProtocolCopy {

    private ProtocolCopy() {}

    static Protocol<?> of(Protocol<?> protocol, Loaded loadedModel) {
        var type = protocol.getClass();
        var target = loadedModel.model().type();
        var copier = new ObjectCopier(type.getClassLoader(), target.getClassLoader());
        try {
            copyStaticFields(type, copier);
            boolean hasDefault =
                    Arrays.stream(type.getDeclaredConstructors())
                            .anyMatch(it -> it.getParameterCount() == 0);
            if (!hasDefault || type.isRecord() || type.getEnclosingClass() != null) {
                return (Protocol<?>) copier.copyOf(protocol);
            }
            // Fields that the test did not set keep their initializers, which a variant may change.
            var defaults = create(type);
            var copy = create(target);
            for (var field : ObjectCopier.fields(type)) {
                field.setAccessible(true);
                if (!Objects.deepEquals(field.get(protocol), field.get(defaults))) {
                    copier.copyField(field, protocol, copy);
                }
            }
            return copy;
        } catch (ReflectiveOperationException
                | IllegalArgumentException
                | InaccessibleObjectException e) {
            throw new LoadException(
                    "the fields of %s cannot be copied to the instrumented model: %s; use records, enums and standard collections, or move the values into the bounds"
                            .formatted(type.getName(), e.getMessage()),
                    e);
        }
    }

    /// Copies the non-final static fields of the classes that enclose the protocol, such as a
    /// test class, to their reloaded versions. Reloading would otherwise reset those fields.
    private static void copyStaticFields(Class<?> type, ObjectCopier copier)
            throws ReflectiveOperationException {
        for (var enclosingClass = type.getEnclosingClass();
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

    private static Protocol<?> create(Class<?> type) throws ReflectiveOperationException {
        var constructor = type.getDeclaredConstructor();
        constructor.setAccessible(true);
        return (Protocol<?>) constructor.newInstance();
    }
}
