package dev.ironwright.explorer.ids;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Multimap;
import com.google.common.collect.Multiset;

import dev.ironwright.protocols.internal.ImmutableTypes;
import dev.ironwright.protocols.internal.collect.StableHashMap;
import dev.ironwright.protocols.internal.collect.StableHashSet;
import dev.ironwright.protocols.internal.collect.StableSet;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.Records;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// Computes a structural 64-bit hash that is the same in every run, process and machine.
///
/// Supports the types allowed in states and messages: records, enums, strings, numbers,
/// booleans and immutable collections. Mutable types are rejected. The mixing function is the
/// SplitMix64 finaliser (Steele, Lea and Flood, OOPSLA 2014).
public final class StableHash {

    static final long NULL_HASH = 0x6E756C6CL;
    static final long EMPTY_LIST_HASH = 7;
    static final long EMPTY_SET_HASH = 11;
    static final long EMPTY_MAP_HASH = 13;

    static final ClassValue<HashingStrategy> STRATEGY_BY_CLASS =
            new ClassValue<>() {
                @Override
                protected HashingStrategy computeValue(Class<?> type) {
                    return HashingStrategy.of(type);
                }
            };

    /// The classes whose `hashCode` is different for every value.
    static final Set<Class<?>> INJECTIVE_HASH_CODE_TYPES =
            Set.of(
                    Integer.class,
                    Short.class,
                    Byte.class,
                    Character.class,
                    Boolean.class,
                    Float.class);

    private static final Pattern JDK_IMMUTABLE_CLASS_NAMES =
            Pattern.compile("java\\.util\\.Collections\\$(Empty|Singleton|Unmodifiable|Copies).*");

    private StableHash() {}

    /// The hashing strategy for the instances of a class.
    sealed interface HashingStrategy {

        record OfRecord(long classNameHash, ImmutableList<RecordComponent> components)
                implements HashingStrategy {}

        record OfOrderedCollection() implements HashingStrategy {}

        record OfUnorderedCollection() implements HashingStrategy {}

        record OfMap() implements HashingStrategy {}

        record OfMultimap() implements HashingStrategy {}

        record OfOptional() implements HashingStrategy {}

        /// Hashes all 64 bits of a `Long` or `Double`, which `hashCode` would fold to 32.
        record OfLongOrDouble(long classNameHash) implements HashingStrategy {}

        /// Hashes a JDK value by its string form, because its `hashCode` collides too often.
        record ByStringForm(long classNameHash) implements HashingStrategy {}

        /// Hashes a value with the value-based `hashCode` of its class.
        record ByHashCode(long classNameHash) implements HashingStrategy {}

        record OfEnum(long classNameHash) implements HashingStrategy {}

        record OfString() implements HashingStrategy {}

        record Unsupported(Mistake modelError) implements HashingStrategy {}

        static HashingStrategy of(Class<?> type) {
            if (type.isRecord()) {
                var components = type.getRecordComponents();
                Arrays.stream(components).forEach(c -> c.getAccessor().setAccessible(true));
                return new OfRecord(hashString(type.getName()), ImmutableList.copyOf(components));
            }
            if (type == String.class) {
                return new OfString();
            }
            if (Enum.class.isAssignableFrom(type)) {
                return new OfEnum(hashString(enumTypeOf(type).getName()));
            }
            if (type == Optional.class) {
                return new OfOptional();
            }
            if (type.isArray() || hashesByIdentity(type)) {
                return unsupportedStrategy(type);
            }
            if (isContainer(type)) {
                return isImmutable(type) ? containerStrategy(type) : unsupportedStrategy(type);
            }
            return scalarStrategy(type);
        }

        private static boolean isContainer(Class<?> type) {
            return Collection.class.isAssignableFrom(type)
                    || Map.class.isAssignableFrom(type)
                    || Multimap.class.isAssignableFrom(type);
        }

        /// Returns the enum type, given the runtime class of an enum constant. The two differ
        /// if the constant has a body.
        private static Class<?> enumTypeOf(Class<?> type) {
            return type.isEnum() ? type : type.getSuperclass();
        }

        private static HashingStrategy scalarStrategy(Class<?> type) {
            long classNameHash = hashString(type.getName());
            if (type == Long.class || type == Double.class) {
                return new OfLongOrDouble(classNameHash);
            }
            return type.getName().startsWith("java.") && !INJECTIVE_HASH_CODE_TYPES.contains(type)
                    ? new ByStringForm(classNameHash)
                    : new ByHashCode(classNameHash);
        }

        private static HashingStrategy containerStrategy(Class<?> type) {
            if (Map.class.isAssignableFrom(type)) {
                return new OfMap();
            }
            if (Multimap.class.isAssignableFrom(type)) {
                return new OfMultimap();
            }
            return Set.class.isAssignableFrom(type) || Multiset.class.isAssignableFrom(type)
                    ? new OfUnorderedCollection()
                    : new OfOrderedCollection();
        }

        private static boolean isImmutable(Class<?> type) {
            var className = type.getName();
            return className.startsWith("java.util.ImmutableCollections")
                    || ImmutableTypes.iteratesInValueOrder(type)
                    || ImmutableTypes.isImmutableContainer(type)
                    || ImmutableTypes.isKeySetView(type)
                    || ImmutableTypes.isReversedView(type)
                    || JDK_IMMUTABLE_CLASS_NAMES.matcher(className).matches()
                    || className.startsWith("com.google.common.collect.")
                            && className.contains("mmutable")
                    || className.startsWith("com.google.common.collect.")
                            && (className.contains("Singleton") || className.contains("Regular"));
        }

        private static boolean hashesByIdentity(Class<?> type) {
            try {
                return type.getMethod("hashCode").getDeclaringClass() == Object.class
                        || type.getMethod("equals", Object.class).getDeclaringClass()
                                == Object.class;
            } catch (NoSuchMethodException e) {
                throw new AssertionError(e);
            }
        }

        private static Unsupported unsupportedStrategy(Class<?> type) {
            return new Unsupported(
                    type.isArray() || isContainer(type)
                            ? new Mistake(
                                    Mistake.Kind.MUTABLE_STATE,
                                    Mistake.Site.of(type),
                                    "a state or message contains the mutable type "
                                            + (type == StableHashSet.class
                                                                    || type == StableHashMap.class
                                                            ? type.getSuperclass()
                                                            : type)
                                                    .getTypeName(),
                                    "Build collections with the operations of Values, or copy them"
                                        + " with List.copyOf, Set.copyOf or Map.copyOf; use a list"
                                        + " in place of an array.")
                            : new Mistake(
                                    Mistake.Kind.IDENTITY_EQUALS,
                                    Mistake.Site.of(type),
                                    "a state or message is compared by identity,"
                                            + " because it contains the type "
                                            + type.getTypeName(),
                                    "Make it a record or an enum, so that equals() and hashCode()"
                                            + " compare values."));
        }
    }

    /// Overrides the hashes of selected records and enum constants, wherever they occur in a
    /// value.
    @FunctionalInterface
    public interface HashOverrides {

        /// Overrides no hash.
        HashOverrides NONE = _ -> 0;

        /// Returns the hash to use for a value, or 0 for its structural hash.
        long of(Object value);
    }

    /// The hash of a value.
    ///
    /// @throws dev.ironwright.protocols.model.MistakeException when it holds something that can
    ///     change or that has no equality by value
    public static long of(@Nullable Object value) {
        return of(value, HashOverrides.NONE);
    }

    /// The hash of a value in which some parts are hashed by these names.
    public static long of(@Nullable Object value, HashOverrides hashOverrides) {
        if (value == null) {
            return NULL_HASH;
        }
        if (value instanceof Integer number) {
            return RecordHasher.ofInt(number);
        }
        if (value instanceof Record || value instanceof Enum<?>) {
            long overridingHash = hashOverrides.of(value);
            if (overridingHash != 0) {
                return overridingHash;
            }
        }
        return switch (STRATEGY_BY_CLASS.get(value.getClass())) {
            case HashingStrategy.OfRecord(long classNameHash, var components) ->
                    hashRecord(classNameHash, components, value, hashOverrides);
            case HashingStrategy.OfString() -> hashString((String) value);
            case HashingStrategy.OfEnum(long classNameHash) ->
                    sequence(classNameHash, hashString(((Enum<?>) value).name()));
            case HashingStrategy.OfLongOrDouble(long classNameHash) ->
                    sequence(classNameHash, rawBits(value));
            case HashingStrategy.ByStringForm(long classNameHash) ->
                    sequence(classNameHash, hashString(value.toString()));
            case HashingStrategy.OfOptional() ->
                    mix(1 + ((Optional<?>) value).map(it -> of(it, hashOverrides)).orElse(0L));
            case HashingStrategy.OfOrderedCollection() ->
                    hashOrdered((Collection<?>) value, hashOverrides);
            case HashingStrategy.OfUnorderedCollection() ->
                    hashUnordered((Collection<?>) value, hashOverrides);
            case HashingStrategy.OfMap() -> hashMap((Map<?, ?>) value, hashOverrides);
            case HashingStrategy.OfMultimap() ->
                    hashMap(((Multimap<?, ?>) value).asMap(), hashOverrides);
            case HashingStrategy.ByHashCode(long classNameHash) ->
                    mix(classNameHash + value.hashCode());
            case HashingStrategy.Unsupported(var error) -> throw error.asException();
        };
    }

    /// Spreads every bit of a word over all of its bits.
    public static long mix(long bits) {
        long mixedBits = (bits ^ bits >>> 30) * 0xBF58476D1CE4E5B9L;
        mixedBits = (mixedBits ^ mixedBits >>> 27) * 0x94D049BB133111EBL;
        return mixedBits ^ mixedBits >>> 31;
    }

    /// The hash of a sequence, from the hashes of its elements.
    public static long sequence(long prefixHash, long elementHash) {
        return mix(prefixHash * 0x9E3779B97F4A7C15L + elementHash + 1);
    }

    private static long hashRecord(
            long classNameHash,
            List<RecordComponent> components,
            Object value,
            HashOverrides hashOverrides) {
        long hash = classNameHash;
        for (var component : components) {
            try {
                var componentValue = component.getAccessor().invoke(value);
                if (!Records.isOmitted(component, componentValue)) {
                    hash = sequence(hash, of(componentValue, hashOverrides));
                }
            } catch (MistakeException e) {
                throw e.mistake().site().member().isEmpty()
                        ? errorWithLocation(component, e.mistake())
                        : e;
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(
                        "cannot read the record component " + component.getName(), e);
            }
        }
        return hash;
    }

    private static MistakeException errorWithLocation(RecordComponent component, Mistake error) {
        var recordClass = component.getDeclaringRecord();
        return new Mistake(
                        error.kind(),
                        Mistake.Site.of(recordClass, component.getName()),
                        "%s in %s.%s"
                                .formatted(
                                        error.what(),
                                        recordClass.getSimpleName(),
                                        component.getName()),
                        error.usualCause())
                .asException();
    }

    private static long rawBits(Object number) {
        return number instanceof Double doubleValue
                ? Double.doubleToLongBits(doubleValue)
                : (long) number;
    }

    static long hashString(String text) {
        long hash = text.length();
        for (int i = 0; i < text.length(); i++) {
            hash = sequence(hash, text.charAt(i));
        }
        return hash;
    }

    /// Returns true for a reversed view of a mutable list, which its class does not reveal.
    static boolean reversesMutableList(Object value) {
        return ImmutableTypes.isReversedView(value.getClass())
                && STRATEGY_BY_CLASS.get(((List<?>) value).reversed().getClass())
                        instanceof HashingStrategy.Unsupported;
    }

    private static long hashOrdered(Collection<?> values, HashOverrides hashOverrides) {
        if (reversesMutableList(values)) {
            throw HashingStrategy.unsupportedStrategy(((List<?>) values).reversed().getClass())
                    .modelError()
                    .asException();
        }
        long hash = EMPTY_LIST_HASH;
        for (var value : values) {
            hash = sequence(hash, of(value, hashOverrides));
        }
        return hash;
    }

    private static long hashUnordered(Collection<?> values, HashOverrides hashOverrides) {
        long hash = EMPTY_SET_HASH;
        for (var value : StableSet.unordered(values)) {
            hash += mix(of(value, hashOverrides));
        }
        return mix(hash);
    }

    private static long hashMap(Map<?, ?> values, HashOverrides hashOverrides) {
        long hash = EMPTY_MAP_HASH;
        for (var entry : values.entrySet()) {
            hash +=
                    sequence(
                            of(entry.getKey(), hashOverrides), of(entry.getValue(), hashOverrides));
        }
        return mix(hash);
    }
}
