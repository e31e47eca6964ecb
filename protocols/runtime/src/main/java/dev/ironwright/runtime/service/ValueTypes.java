package dev.ironwright.runtime.service;

import org.pcollections.OrderedPMap;
import org.pcollections.OrderedPSet;
import org.pcollections.PSortedMap;
import org.pcollections.PSortedSet;
import org.pcollections.PVector;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;
import org.pcollections.TreePVector;

import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.Date;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;

/// The types of states, commands and replies. A type is supported only if a restored value
/// behaves like the saved one.
final class ValueTypes {

    /// The parser of each scalar's text.
    static final Map<Class<?>, Function<String, ?>> SCALARS = scalars();

    /// Creates each kind of collection from its elements.
    static final Map<Class<?>, Function<List<Object>, ?>> COLLECTIONS =
            Map.of(
                    List.class, it -> it.stream().toList(),
                    PVector.class, TreePVector::from,
                    TreePVector.class, TreePVector::from,
                    Set.class, OrderedPSet::from,
                    OrderedPSet.class, OrderedPSet::from,
                    SortedSet.class, ValueTypes::sortedSet,
                    NavigableSet.class, ValueTypes::sortedSet,
                    PSortedSet.class, ValueTypes::sortedSet,
                    TreePSet.class, ValueTypes::sortedSet);

    /// Creates each kind of map from its entries.
    static final Map<Class<?>, Function<Map<Object, Object>, ?>> MAPS =
            Map.of(
                    Map.class, OrderedPMap::from,
                    OrderedPMap.class, OrderedPMap::from,
                    SortedMap.class, ValueTypes::sortedMap,
                    NavigableMap.class, ValueTypes::sortedMap,
                    PSortedMap.class, ValueTypes::sortedMap,
                    TreePMap.class, ValueTypes::sortedMap);

    private final Set<Class<?>> classes = new LinkedHashSet<>();
    private final Set<String> declarations = new TreeSet<>();
    private boolean isInState;

    private static Map<Class<?>, Function<String, ?>> scalars() {
        var parsers = new HashMap<Class<?>, Function<String, ?>>();
        parsers.put(String.class, it -> it);
        parsers.put(Boolean.class, Map.of("true", true, "false", false)::get);
        parsers.put(Character.class, it -> it.length() == 1 ? it.charAt(0) : null);
        parsers.put(Byte.class, Byte::valueOf);
        parsers.put(Short.class, Short::valueOf);
        parsers.put(Integer.class, Integer::valueOf);
        parsers.put(Long.class, Long::valueOf);
        parsers.put(Float.class, Float::valueOf);
        parsers.put(Double.class, Double::valueOf);
        Map.copyOf(parsers)
                .forEach((type, parser) ->
                        parsers.put(MethodType.methodType(type).unwrap().returnType(), parser));
        parsers.put(Void.class, _ -> null);
        parsers.put(byte[].class, Base64.getDecoder()::decode);
        parsers.put(BigInteger.class, BigInteger::new);
        parsers.put(BigDecimal.class, BigDecimal::new);
        parsers.put(UUID.class, UUID::fromString);
        parsers.put(Duration.class, Duration::parse);
        parsers.put(Instant.class, Instant::parse);
        parsers.put(LocalDate.class, LocalDate::parse);
        parsers.put(LocalTime.class, LocalTime::parse);
        parsers.put(LocalDateTime.class, LocalDateTime::parse);
        parsers.put(OffsetDateTime.class, OffsetDateTime::parse);
        return Map.copyOf(parsers);
    }

    private static Object sortedSet(List<Object> elements) {
        return TreePSet.from(naturalOrder(), elements);
    }

    private static Object sortedMap(Map<Object, Object> entries) {
        return TreePMap.from(naturalOrder(), entries);
    }

    @SuppressWarnings("unchecked") // The keys of sorted types are checked to be comparable.
    static Comparator<Object> naturalOrder() {
        return (Comparator<Object>) (Comparator<?>) Comparator.<String>naturalOrder();
    }

    /// Returns the class of a type, or `Object` for a wildcard or variable.
    static Class<?> rawClass(Type type) {
        return switch (type) {
            case Class<?> it -> it;
            case ParameterizedType it -> (Class<?>) it.getRawType();
            default -> Object.class;
        };
    }

    static Type argument(Type type, int index) {
        return ((ParameterizedType) type).getActualTypeArguments()[index];
    }

    /// Adds the types of a machine.
    ///
    /// @throws IllegalArgumentException if one of their parts is not supported
    ValueTypes(Type state, Type command, Type reply) {
        // A record is visited once, so the stricter rules come first.
        isInState = true;
        add(state, "the state");
        isInState = false;
        add(command, "a command");
        add(reply, "a reply");
    }

    /// Adds a type and its parts.
    ///
    /// @param place names the use of the type, for errors
    private void add(Type type, String place) {
        declarations.add(place + " " + type.getTypeName());
        var raw = rawClass(type);
        if (SCALARS.containsKey(raw)) {
            return;
        }
        if (raw == Optional.class || COLLECTIONS.containsKey(raw) || MAPS.containsKey(raw)) {
            addArguments(type, place);
            return;
        }
        boolean isSealed = raw.isInterface() && raw.isSealed();
        require(raw.isRecord() || raw.isEnum() || isSealed, type, place, replacementFor(raw));
        require(
                raw.getTypeParameters().length == 0,
                type,
                place,
                "use a type without type parameters");
        if (!classes.add(raw)) {
            return;
        }
        if (raw.isRecord()) {
            for (var component : RecordType.of(raw).components()) {
                add(component.type(), raw.getSimpleName() + "." + component.name());
            }
        } else if (isSealed) {
            SealedType.of(raw)
                    .cases()
                    .values()
                    .forEach(it -> add(it, "a case of " + raw.getSimpleName()));
        }
    }

    private void addArguments(Type type, String place) {
        require(type instanceof ParameterizedType, type, place, "add its type arguments");
        var raw = rawClass(type);
        // A restored copy may differ from a JDK collection in its order, or in being modifiable.
        boolean isImmutable =
                raw == Optional.class || raw.getPackage().equals(PVector.class.getPackage());
        require(
                isImmutable || !isInState,
                type,
                place,
                "the state's collections must be immutable and ordered, so " + replacementFor(raw));
        var first = rawClass(argument(type, 0));
        boolean isSorted =
                SortedMap.class.isAssignableFrom(raw) || SortedSet.class.isAssignableFrom(raw);
        require(
                !isSorted || Comparable.class.isAssignableFrom(first),
                type,
                place,
                "make its keys Comparable, or use OrderedPMap or OrderedPSet");
        require(raw != Optional.class || first != Optional.class, type, place, "use one Optional");
        boolean hasKeys = MAPS.containsKey(raw) || Set.class.isAssignableFrom(raw);
        require(!hasKeys || !first.isArray(), type, place, "arrays cannot be keys, so use strings");
        for (var argument : ((ParameterizedType) type).getActualTypeArguments()) {
            add(argument, place);
        }
    }

    private static String replacementFor(Class<?> type) {
        if (Map.class.isAssignableFrom(type)) {
            return "use TreePMap or OrderedPMap from org.pcollections";
        }
        if (Set.class.isAssignableFrom(type)) {
            return "use TreePSet or OrderedPSet from org.pcollections";
        }
        if (Date.class.isAssignableFrom(type) || type.getPackageName().equals("java.time")) {
            return "use Instant, Duration, LocalDate or OffsetDateTime";
        }
        return type.isArray() || Collection.class.isAssignableFrom(type)
                ? "use PVector from org.pcollections"
                : "use a record, an enum or a sealed interface of records";
    }

    private static void require(boolean condition, Type type, String place, String advice) {
        if (!condition) {
            throw new IllegalArgumentException(
                    "%s has the type %s, which cannot be replicated; %s"
                            .formatted(place, type.getTypeName(), advice));
        }
    }

    /// Returns the application's records, enums and sealed interfaces that were added.
    List<Class<?>> classes() {
        return List.copyOf(classes);
    }

    /// Lists the added types with their type arguments, which their bytecode omits.
    String description() {
        return String.join("\n", declarations);
    }
}
