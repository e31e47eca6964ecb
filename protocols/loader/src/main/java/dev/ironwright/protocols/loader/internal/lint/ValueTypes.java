package dev.ironwright.protocols.loader.internal.lint;

import com.google.common.collect.Multimap;
import com.google.common.collect.Table;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Calendar;
import java.util.Collection;
import java.util.Date;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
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
/// @param own the model's classes
record ValueTypes(Set<Class<?>> own) {

    /// All of whose kinds change: nothing in the JDK or Guava that is one of these is a value.
    private static final List<Class<?>> CHANGE =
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

    /// Whose implementations in the JDK and Guava all change, but for the Immutable ones.
    private static final List<Class<?>> CONTAINERS =
            List.of(Collection.class, Map.class, Multimap.class, Table.class);

    /// What keeps the type from being a value, when it can be seen.
    Optional<TypeProblem> flawOf(Class<?> type) {
        if (type.isArray()) {
            return Optional.of(
                    TypeProblem.mutable(
                            "Declare a List and copy it in the compact constructor: List.copyOf."));
        }
        if (type.isPrimitive() || type == Object.class) {
            return Optional.empty();
        }
        return own.contains(type) ? ownFlawOf(type) : foreignFlawOf(type);
    }

    /// Records are judged by their components, interfaces by what implements them, and an enum's
    /// constants are there once: what changes in them counts as static.
    private Optional<TypeProblem> ownFlawOf(Class<?> type) {
        if (type.isEnum()) {
            return Optional.empty();
        }
        var changing = fieldsOf(type).filter(f -> !Modifier.isFinal(f.getModifiers())).findFirst();
        if (changing.isPresent()) {
            return Optional.of(
                    TypeProblem.mutable(
                            "The field %s of %s is not final; write %s as a record."
                                    .formatted(
                                            changing.get().getName(),
                                            type.getSimpleName(),
                                            type.getSimpleName())));
        }
        var abstractType = Modifier.isAbstract(type.getModifiers());
        return abstractType || comparesValues(type)
                ? Optional.empty()
                : Optional.of(
                        TypeProblem.identity(
                                "%s does not override equals; declare it as a record."
                                        .formatted(type.getSimpleName())));
    }

    private Optional<TypeProblem> foreignFlawOf(Class<?> type) {
        if (type.getName().startsWith("dev.ironwright.protocols.") || type.isEnum()) {
            return Optional.empty();
        }
        if (changes(type)) {
            return Optional.of(
                    TypeProblem.mutable(
                            "Declare a List, Set or Map and copy it in the compact"
                                    + " constructor, or use one of Guava's immutable"
                                    + " collections."));
        }
        if (type.isAnnotationPresent(FunctionalInterface.class)) {
            return Optional.of(
                    TypeProblem.identity(
                            "Functions are compared by identity; use an enum or a record."));
        }
        var single = type == Class.class || type == Void.class;
        return single || Modifier.isAbstract(type.getModifiers()) || comparesValues(type)
                ? Optional.empty()
                : Optional.of(
                        TypeProblem.identity(
                                "%s does not override equals; use a record instead."
                                        .formatted(type.getSimpleName())));
    }

    private static boolean changes(Class<?> type) {
        var immutable = type.isInterface() || type.getSimpleName().startsWith("Immutable");
        return (!immutable && isAny(type, CONTAINERS))
                || type.getName().startsWith("java.util.concurrent.atomic.")
                || isAny(type, CHANGE);
    }

    private static boolean isAny(Class<?> type, List<Class<?>> kinds) {
        return kinds.stream().anyMatch(kind -> kind.isAssignableFrom(type));
    }

    private static boolean comparesValues(Class<?> type) {
        try {
            return type.getMethod("equals", Object.class).getDeclaringClass() != Object.class;
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("cannot find the equals method of " + type, e);
        }
    }

    /// The instance fields of a class of the model and of those it extends.
    Stream<Field> fieldsOf(Class<?> type) {
        return Stream.<Class<?>>iterate(type, this::isOwn, Class::getSuperclass)
                .flatMap(each -> Arrays.stream(each.getDeclaredFields()))
                .filter(field -> !Modifier.isStatic(field.getModifiers()) && !field.isSynthetic());
    }

    private boolean isOwn(@Nullable Class<?> type) {
        return type != null && own.contains(type);
    }
}
