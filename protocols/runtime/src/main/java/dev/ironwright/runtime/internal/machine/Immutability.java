package dev.ironwright.runtime.internal.machine;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Proves that an object cannot change, because it reaches only final fields and immutable
/// collections. Anything unknown counts as mutable, including unmodifiable views.
final class Immutability {

    private static final Set<Class<?>> SCALARS =
            Set.of(
                    String.class,
                    Boolean.class,
                    Character.class,
                    Byte.class,
                    Short.class,
                    Integer.class,
                    Long.class,
                    Float.class,
                    Double.class,
                    BigInteger.class,
                    BigDecimal.class,
                    UUID.class);

    private static final List<String> IMMUTABLE_COLLECTION_PREFIXES =
            List.of(
                    "java.util.ImmutableCollections$",
                    "java.util.Collections$Empty",
                    "org.pcollections.",
                    "com.google.common.collect.Immutable",
                    "com.google.common.collect.RegularImmutable",
                    "com.google.common.collect.SingletonImmutable");

    /// The large results of a generated project's `Values`.
    private static final Pattern PERSISTENT_COLLECTION =
            Pattern.compile(".*\\.runtime\\.(Host)?Persistent(List|Set|Map)");

    /// Static fields of these types may hold state, unlike a logger or a parser.
    private static final List<Class<?>> DATA_TYPES =
            List.of(Collection.class, Map.class, Number.class, CharSequence.class);

    /// Whether every value of a declared type is immutable.
    private static final ClassValue<Boolean> IS_IMMUTABLE_TYPE =
            Fields.cachedByClass(type -> isImmutableType(type, new HashSet<>()));

    private static final ClassValue<Boolean> IS_IMMUTABLE_COLLECTION =
            Fields.cachedByClass(type ->
                    (Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type))
                            && (PERSISTENT_COLLECTION.matcher(type.getName()).matches()
                                    || IMMUTABLE_COLLECTION_PREFIXES.stream()
                                            .anyMatch(type.getName()::startsWith)));

    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final ArrayDeque<Object> unvisited = new ArrayDeque<>();

    private Immutability() {}

    static boolean isProvable(Object machine) {
        var search = new Immutability();
        search.add(machine);
        boolean isImmutable =
                Stream.of(machine.getClass().getDeclaredFields())
                        .filter(Immutability::mayHoldStaticState)
                        .allMatch(it -> it.trySetAccessible() && search.visitField(it, null));
        while (isImmutable && !search.unvisited.isEmpty()) {
            isImmutable = search.visit(search.unvisited.remove());
        }
        return isImmutable;
    }

    private static boolean mayHoldStaticState(Field field) {
        var type = field.getType();
        boolean isData =
                type.isArray() || DATA_TYPES.stream().anyMatch(it -> it.isAssignableFrom(type));
        return Modifier.isStatic(field.getModifiers())
                && !field.isSynthetic()
                && (isData || !isFinal(field));
    }

    private void add(@Nullable Object value) {
        if (value != null && !IS_IMMUTABLE_TYPE.get(value.getClass()) && seen.add(value)) {
            unvisited.add(value);
        }
    }

    /// Queues the parts of a value. Returns false if the value itself may change.
    private boolean visit(Object value) {
        switch (value) {
            case Optional<?> it -> it.ifPresent(this::add);
            case Collection<?> it when isImmutableCollection(it) -> it.forEach(this::add);
            case Map<?, ?> it when isImmutableCollection(it) -> {
                it.keySet().forEach(this::add);
                it.values().forEach(this::add);
            }
            default -> {
                var fields = Fields.of(value.getClass());
                return fields.isPresent()
                        && fields.get().stream().allMatch(it -> visitField(it, value));
            }
        }
        return true;
    }

    /// A large table of immutable types takes constant time, because its entries are skipped.
    private boolean visitField(Field field, @Nullable Object owner) {
        var value = Fields.read(field, owner);
        if (!isImmutableCollection(value) || !hasImmutableElements(field.getGenericType())) {
            add(value);
        }
        return isFinal(field);
    }

    private static boolean isImmutableCollection(@Nullable Object value) {
        return value != null && IS_IMMUTABLE_COLLECTION.get(value.getClass());
    }

    private static boolean hasImmutableElements(Type type) {
        return type instanceof ParameterizedType collection
                && Stream.of(collection.getActualTypeArguments())
                        .allMatch(it ->
                                it instanceof Class<?> element && IS_IMMUTABLE_TYPE.get(element));
    }

    private static boolean isImmutableType(Class<?> type, Set<Class<?>> assumed) {
        if (type.isPrimitive() || SCALARS.contains(type) || !assumed.add(type)) {
            return true;
        }
        if (type.isArray() || !Modifier.isFinal(type.getModifiers())) {
            return false;
        }
        var fields = Fields.of(type);
        return fields.isEmpty()
                ? type.getPackageName().equals("java.time")
                : fields.get().stream()
                        .allMatch(it -> isFinal(it) && isImmutableType(it.getType(), assumed));
    }

    private static boolean isFinal(Field field) {
        return Modifier.isFinal(field.getModifiers());
    }
}
