package dev.ironwright.runtime.service;

import dev.ironwright.runtime.internal.json.Containers;
import dev.ironwright.runtime.internal.json.JsonTypes;
import dev.ironwright.runtime.internal.json.RecordType;
import dev.ironwright.runtime.internal.json.SealedType;

import org.pcollections.OrderedPMap;
import org.pcollections.OrderedPSet;
import org.pcollections.PSortedMap;
import org.pcollections.PSortedSet;
import org.pcollections.PVector;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;
import org.pcollections.TreePVector;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.Date;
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
import java.util.function.Function;

/// The types of states, commands and replies. A type is supported only if a restored value
/// behaves like the saved one.
final class ValueTypes {

    /// Creates each kind of collection from its elements.
    private static final Map<Class<?>, Function<List<Object>, ?>> COLLECTIONS =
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
    private static final Map<Class<?>, Function<Map<Object, Object>, ?>> MAPS =
            Map.of(
                    Map.class, OrderedPMap::from,
                    OrderedPMap.class, OrderedPMap::from,
                    SortedMap.class, ValueTypes::sortedMap,
                    NavigableMap.class, ValueTypes::sortedMap,
                    PSortedMap.class, ValueTypes::sortedMap,
                    TreePMap.class, ValueTypes::sortedMap);

    static final Containers CONTAINERS = new Containers(COLLECTIONS, MAPS);

    private final Set<Class<?>> classes = new LinkedHashSet<>();
    private final Set<String> declarations = new TreeSet<>();
    private boolean isInState;

    private static Object sortedSet(List<Object> elements) {
        return TreePSet.from(JsonTypes.naturalOrder(), elements);
    }

    private static Object sortedMap(Map<Object, Object> entries) {
        return TreePMap.from(JsonTypes.naturalOrder(), entries);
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
        var raw = JsonTypes.rawClass(type);
        if (JsonTypes.SCALARS.containsKey(raw)) {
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
        var raw = JsonTypes.rawClass(type);
        // A restored copy may differ from a JDK collection in its order, or in being modifiable.
        boolean isImmutable =
                raw == Optional.class || raw.getPackage().equals(PVector.class.getPackage());
        require(
                isImmutable || !isInState,
                type,
                place,
                "the state's collections must be immutable and ordered, so " + replacementFor(raw));
        var first = JsonTypes.rawClass(JsonTypes.argument(type, 0));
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
