package dev.ironwright.protocols.loader.internal.lint;

import dev.ironwright.protocols.internal.ImmutableTypes;

import org.jspecify.annotations.Nullable;
import org.pcollections.PQueue;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Calendar;
import java.util.Date;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentMap;
import java.util.stream.BaseStream;
import java.util.stream.Stream;

/// Checks that a type is immutable and compared by value.
///
/// Cases that the declared type does not reveal, such as a mutable `List`, are left to the
/// search, which runs each step twice.
///
/// @param modelClasses the model's classes
record ValueTypeCheck(Set<Class<?>> modelClasses) {

    /// The types whose JDK and Guava implementations are all mutable.
    private static final List<Class<?>> MUTABLE_TYPES =
            List.of(
                    Queue.class,
                    ConcurrentMap.class,
                    Iterator.class,
                    BaseStream.class,
                    BitSet.class,
                    Date.class,
                    Calendar.class,
                    StringBuilder.class,
                    StringBuffer.class);

    /// Returns the reason why a type is not a value type, if its declaration reveals one.
    Optional<TypeProblem> problemOf(Class<?> type) {
        if (type.isArray()) {
            return Optional.of(
                    TypeProblem.mutableType(
                            "Declare a List and copy it in the compact constructor: List.copyOf."));
        }
        if (type.isPrimitive() || type == Object.class) {
            return Optional.empty();
        }
        return modelClasses.contains(type)
                ? problemOfModelClass(type)
                : problemOfLibraryClass(type);
    }

    /// Returns the reason why a class of the model is not an immutable value type, or empty if
    /// it is one. Enums always pass here. Field types and subclasses are checked separately.
    private Optional<TypeProblem> problemOfModelClass(Class<?> type) {
        if (type.isEnum()) {
            return Optional.empty();
        }
        var nonFinalField =
                instanceFieldsOf(type)
                        .filter(field -> !Modifier.isFinal(field.getModifiers()))
                        .findFirst();
        if (nonFinalField.isPresent()) {
            return Optional.of(
                    TypeProblem.mutableType(
                            "The field %s of %s is not final; write %s as a record."
                                    .formatted(
                                            nonFinalField.get().getName(),
                                            type.getSimpleName(),
                                            type.getSimpleName())));
        }
        var isAbstract = Modifier.isAbstract(type.getModifiers());
        return isAbstract || overridesEquals(type)
                ? Optional.empty()
                : Optional.of(
                        TypeProblem.identityEquality(
                                "%s does not override equals; declare it as a record."
                                        .formatted(type.getSimpleName())));
    }

    private Optional<TypeProblem> problemOfLibraryClass(Class<?> type) {
        if (type.getName().startsWith("dev.ironwright.protocols.") || type.isEnum()) {
            return Optional.empty();
        }
        if (PQueue.class.isAssignableFrom(type)) {
            return Optional.of(
                    TypeProblem.identityEquality(
                            "PQueue does not override equals; use a PVector."));
        }
        if (isMutable(type)) {
            return Optional.of(
                    TypeProblem.mutableType(
                            "Declare a List, Set or Map and copy it in the compact"
                                    + " constructor, or use one of Guava's immutable"
                                    + " collections."));
        }
        if (type.isAnnotationPresent(FunctionalInterface.class)) {
            return Optional.of(
                    TypeProblem.identityEquality(
                            "Functions are compared by identity; use an enum or a record."));
        }
        var isSingleton = type == Class.class || type == Void.class;
        return isSingleton || Modifier.isAbstract(type.getModifiers()) || overridesEquals(type)
                ? Optional.empty()
                : Optional.of(
                        TypeProblem.identityEquality(
                                "%s does not override equals; use a record instead."
                                        .formatted(type.getSimpleName())));
    }

    private static boolean isMutable(Class<?> type) {
        if (ImmutableTypes.isImmutableContainer(type)) {
            return false;
        }
        return (!type.isInterface() && ImmutableTypes.isContainer(type))
                || type.getName().startsWith("java.util.concurrent.atomic.")
                || isSubtypeOfAny(type, MUTABLE_TYPES);
    }

    private static boolean isSubtypeOfAny(Class<?> type, List<Class<?>> supertypes) {
        return supertypes.stream().anyMatch(supertype -> supertype.isAssignableFrom(type));
    }

    private static boolean overridesEquals(Class<?> type) {
        try {
            return type.getMethod("equals", Object.class).getDeclaringClass() != Object.class;
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("cannot find the equals method of " + type, e);
        }
    }

    /// The instance fields of a class of the model and of those it extends.
    Stream<Field> instanceFieldsOf(Class<?> type) {
        return Stream.<Class<?>>iterate(type, this::isModelClass, Class::getSuperclass)
                .flatMap(hierarchyClass -> Arrays.stream(hierarchyClass.getDeclaredFields()))
                .filter(field -> !Modifier.isStatic(field.getModifiers()) && !field.isSynthetic());
    }

    private boolean isModelClass(@Nullable Class<?> type) {
        return type != null && modelClasses.contains(type);
    }
}
