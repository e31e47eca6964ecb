package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.internal.json.RecordType;
import dev.ironwright.runtime.internal.machine.Fields;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.Stream;

/// Rejects a message or a state with a collection that would be decoded with another order or
/// class. The codec knows only declared types, and stores no comparator.
///
/// This is outside the generated codec, because a change there would change every code digest.
/// Libraries are matched by name, because a server need not have them.
final class DecodedForms {

    private static final String GUAVA = "com.google.common.collect.";
    private static final String PCOLLECTIONS = "org.pcollections.";

    /// The type that a value must have, for each declared type whose classes behave differently.
    private static final Map<String, String> DECODED_TYPES =
            Map.of(
                    "java.util.Collection",
                    "java.util.List",
                    "java.util.SequencedCollection",
                    "java.util.List",
                    GUAVA + "Multimap",
                    GUAVA + "ListMultimap",
                    GUAVA + "ImmutableMultimap",
                    GUAVA + "ListMultimap",
                    PCOLLECTIONS + "PCollection",
                    PCOLLECTIONS + "TreePVector",
                    PCOLLECTIONS + "PSequence",
                    PCOLLECTIONS + "TreePVector",
                    PCOLLECTIONS + "PSet",
                    PCOLLECTIONS + "MapPSet",
                    PCOLLECTIONS + "PMap",
                    PCOLLECTIONS + "HashPMap");

    /// Most records have no such component, so that their check is one lookup.
    private static final ClassValue<List<Part>> AFFECTED_PARTS =
            Fields.cachedByClass(type -> affectedParts(type, List.of()));

    private static final ClassValue<Boolean> IS_AFFECTED =
            Fields.cachedByClass(type -> isAffected(type, new HashSet<>()));

    private static final ClassValue<Set<String>> SUPERTYPE_NAMES =
            Fields.cachedByClass(type -> Set.copyOf(supertypeNames(type).toList()));

    /// A type without variables.
    private record Declared(Class<?> raw, List<Declared> arguments) {

        /// @param bindings the arguments of the generic record `owner`, if they are known
        static Declared of(Type type, Class<?> owner, List<Declared> bindings) {
            return switch (type) {
                case Class<?> raw -> new Declared(raw, List.of());
                case WildcardType it -> of(it.getUpperBounds()[0], owner, bindings);
                case ParameterizedType it ->
                        new Declared(
                                (Class<?>) it.getRawType(),
                                Stream.of(it.getActualTypeArguments())
                                        .map(argument -> of(argument, owner, bindings))
                                        .toList());
                default -> {
                    int index = List.<Type>of(owner.getTypeParameters()).indexOf(type);
                    yield index >= 0 && index < bindings.size()
                            ? bindings.get(index)
                            : new Declared(Object.class, List.of());
                }
            };
        }

        Stream<Class<?>> classes() {
            return Stream.concat(Stream.of(raw), arguments.stream().flatMap(Declared::classes));
        }

        boolean needsCheck() {
            return classes().anyMatch(IS_AFFECTED::get);
        }
    }

    private record Part(Field field, Declared type) {}

    private DecodedForms() {}

    /// @throws IllegalStateException if a collection in the value would change
    static void requirePreserved(Object value) {
        if (value instanceof Record) {
            checkRecord(value, List.of());
        }
    }

    private static void checkRecord(Object record, List<Declared> bindings) {
        var type = record.getClass();
        for (var part :
                bindings.isEmpty() ? AFFECTED_PARTS.get(type) : affectedParts(type, bindings)) {
            check(part.field, part.type, Fields.read(part.field, record));
        }
    }

    private static void check(Field origin, Declared type, @Nullable Object value) {
        if (value == null) {
            return;
        }
        if (value instanceof Record) {
            checkRecord(value, type.arguments);
            return;
        }
        var decoded = DECODED_TYPES.get(type.raw.getName());
        if (decoded != null && !is(value.getClass(), decoded)) {
            throw rejection(
                    origin,
                    "an instance of %s, but a packet or snapshot would restore its type %s as %s; declare a more specific type"
                            .formatted(
                                    value.getClass().getSimpleName(),
                                    type.raw.getSimpleName(),
                                    decoded));
        }
        if (!hasNaturalOrder(type, value)) {
            throw rejection(
                    origin,
                    "a sorted collection with a custom comparator, which a packet or snapshot"
                            + " cannot store; use the natural order");
        }
        for (int i = 0; i < type.arguments.size(); i++) {
            var argument = type.arguments.get(i);
            if (argument.needsCheck()) {
                elementsOf(type, value, i).forEach(it -> check(origin, argument, it));
            }
        }
    }

    private static IllegalStateException rejection(Field origin, String problem) {
        return new IllegalStateException(
                "%s.%s holds %s"
                        .formatted(
                                origin.getDeclaringClass().getSimpleName(),
                                origin.getName(),
                                problem));
    }

    private static boolean hasNaturalOrder(Declared type, Object value) {
        return switch (value) {
            case SortedSet<?> set -> isNatural(set.comparator(), set);
            case SortedMap<?, ?> map -> isNatural(map.comparator(), map.keySet());
            case Collection<?> bag when is(bag.getClass(), GUAVA + "SortedMultiset") ->
                    hasNaturalOrder(type, call(type, bag, "elementSet"));
            default -> true;
        };
    }

    /// The model's own lambda may be `Integer::compare`, so only the elements can refute it.
    @SuppressWarnings("unchecked")
    private static boolean isNatural(@Nullable Comparator<?> comparator, Collection<?> elements) {
        if (comparator == null
                || comparator.equals(Comparator.naturalOrder())
                || comparator.getClass().getName().equals(GUAVA + "NaturalOrdering")) {
            return true;
        }
        Comparable<Object> previous = null;
        for (var element : elements) {
            if (!(element instanceof Comparable<?>)
                    || previous != null && previous.compareTo(element) >= 0) {
                return false;
            }
            previous = (Comparable<Object>) element;
        }
        return comparator.getClass().isHidden() && comparator.getClass().getClassLoader() != null;
    }

    /// Returns the values of a container that have the type of one of its type arguments.
    private static Collection<?> elementsOf(Declared type, Object container, int argumentIndex) {
        boolean isLast = argumentIndex == type.arguments.size() - 1;
        return switch (container) {
            case Optional<?> optional -> optional.stream().toList();
            case Collection<?> collection -> collection;
            case Map<?, ?> map -> isLast ? map.values() : map.keySet();
            default -> {
                var views =
                        is(type.raw, GUAVA + "Table")
                                ? List.of("rowKeySet", "columnKeySet", "values")
                                : List.of("keySet", "values");
                yield is(type.raw, GUAVA + "Table") || is(type.raw, GUAVA + "Multimap")
                        ? (Collection<?>) call(type, container, views.get(argumentIndex))
                        : List.of();
            }
        };
    }

    private static Object call(Declared type, Object container, String method) {
        try {
            return type.raw.getMethod(method).invoke(container);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot call " + method + " of " + type.raw, e);
        }
    }

    private static List<Part> affectedParts(Class<?> record, List<Declared> bindings) {
        return parts(record, bindings).filter(it -> it.type.needsCheck()).toList();
    }

    private static Stream<Part> parts(Class<?> record, List<Declared> bindings) {
        return RecordType.of(record).components().stream()
                .map(it -> new Part(it.field(), Declared.of(it.type(), record, bindings)));
    }

    private static boolean isAffected(Class<?> type, Set<Class<?>> visited) {
        if (DECODED_TYPES.containsKey(type.getName())
                || Set.class.isAssignableFrom(type)
                || Map.class.isAssignableFrom(type)
                || is(type, GUAVA + "Multiset")) {
            return true;
        }
        Stream<Class<?>> nested =
                type.isRecord()
                        ? parts(type, List.of()).flatMap(it -> it.type.classes())
                        : type.isSealed()
                                ? Stream.of(type.getPermittedSubclasses())
                                : Stream.empty();
        return visited.add(type) && nested.anyMatch(it -> isAffected(it, visited));
    }

    private static boolean is(Class<?> type, String supertypeName) {
        return SUPERTYPE_NAMES.get(type).contains(supertypeName);
    }

    private static Stream<String> supertypeNames(Class<?> type) {
        var direct =
                Stream.<Class<?>>concat(
                        Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()));
        return Stream.concat(
                Stream.of(type.getName()), direct.flatMap(DecodedForms::supertypeNames));
    }
}
