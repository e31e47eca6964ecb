package dev.ironwright.explorer.ids;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Multimap;
import com.google.common.collect.Multiset;

import dev.ironwright.protocols.internal.collect.StableHashMap;
import dev.ironwright.protocols.internal.collect.StableHashSet;
import dev.ironwright.protocols.internal.collect.StableMap;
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

    static final long NULL = 0x6E756C6CL;
    static final long EMPTY_LIST = 7;
    static final long EMPTY_SET = 11;
    static final long EMPTY_MAP = 13;

    static final ClassValue<Shape> SHAPES =
            new ClassValue<>() {
                @Override
                protected Shape computeValue(Class<?> type) {
                    return Shape.of(type);
                }
            };

    /// The classes whose `hashCode` is different for every value.
    static final Set<Class<?>> INJECTIVE_HASH_CODE =
            Set.of(
                    Integer.class,
                    Short.class,
                    Byte.class,
                    Character.class,
                    Boolean.class,
                    Float.class);

    private static final Pattern IMMUTABLE_OF_COLLECTIONS =
            Pattern.compile("java\\.util\\.Collections\\$(Empty|Singleton|Unmodifiable|Copies).*");

    private StableHash() {}

    /// The hashing strategy for the instances of a class.
    sealed interface Shape {

        record OfRecord(long name, ImmutableList<RecordComponent> components) implements Shape {}

        record Ordered() implements Shape {}

        record Unordered() implements Shape {}

        record OfMap() implements Shape {}

        record OfMultimap() implements Shape {}

        record OfOptional() implements Shape {}

        /// Hashes all 64 bits of a `Long` or `Double`, which `hashCode` would fold to 32.
        record SixtyFourBit(long name) implements Shape {}

        /// Hashes a JDK value by its string form, because its `hashCode` collides too often.
        record ByString(long name) implements Shape {}

        /// Hashes a value with the value-based `hashCode` of its class.
        record ByHashCode(long name) implements Shape {}

        record OfEnum(long name) implements Shape {}

        record Text() implements Shape {}

        record Unsupported(Mistake mistake) implements Shape {}

        static Shape of(Class<?> type) {
            if (type.isRecord()) {
                var components = type.getRecordComponents();
                Arrays.stream(components).forEach(c -> c.getAccessor().setAccessible(true));
                return new OfRecord(text(type.getName()), ImmutableList.copyOf(components));
            }
            if (type == String.class) {
                return new Text();
            }
            if (Enum.class.isAssignableFrom(type)) {
                return new OfEnum(text(enumTypeOf(type).getName()));
            }
            if (type == Optional.class) {
                return new OfOptional();
            }
            if (type.isArray() || hashesByIdentity(type)) {
                return unsupported(type);
            }
            if (isContainer(type)) {
                return isImmutable(type) ? containerShape(type) : unsupported(type);
            }
            return scalarShape(type);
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

        private static Shape scalarShape(Class<?> type) {
            long name = text(type.getName());
            if (type == Long.class || type == Double.class) {
                return new SixtyFourBit(name);
            }
            return type.getName().startsWith("java.") && !INJECTIVE_HASH_CODE.contains(type)
                    ? new ByString(name)
                    : new ByHashCode(name);
        }

        private static Shape containerShape(Class<?> type) {
            if (Map.class.isAssignableFrom(type)) {
                return new OfMap();
            }
            if (Multimap.class.isAssignableFrom(type)) {
                return new OfMultimap();
            }
            return Set.class.isAssignableFrom(type) || Multiset.class.isAssignableFrom(type)
                    ? new Unordered()
                    : new Ordered();
        }

        private static boolean isImmutable(Class<?> type) {
            var name = type.getName();
            return name.startsWith("java.util.ImmutableCollections")
                    || type == StableSet.class
                    || type == StableMap.class
                    || name.startsWith("org.pcollections.")
                    || IMMUTABLE_OF_COLLECTIONS.matcher(name).matches()
                    || name.startsWith("com.google.common.collect.") && name.contains("mmutable")
                    || name.startsWith("com.google.common.collect.")
                            && (name.contains("Singleton") || name.contains("Regular"));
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

        private static Shape unsupported(Class<?> type) {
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
                                    "Copy collections in the record's compact constructor"
                                        + " (List.copyOf, Set.copyOf, Map.copyOf); use a list in"
                                        + " place of an array.")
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
    public interface Names {

        /// Overrides no hash.
        Names NONE = _ -> 0;

        /// Returns the hash to use for a value, or 0 for its structural hash.
        long of(Object value);
    }

    /// The hash of a value.
    ///
    /// @throws dev.ironwright.protocols.model.MistakeException when it holds something that can
    ///     change or that has no equality by value
    public static long of(@Nullable Object value) {
        return of(value, Names.NONE);
    }

    /// The hash of a value in which some parts are hashed by these names.
    public static long of(@Nullable Object value, Names names) {
        if (value == null) {
            return NULL;
        }
        if (value instanceof Record || value instanceof Enum<?>) {
            long override = names.of(value);
            if (override != 0) {
                return override;
            }
        }
        return switch (SHAPES.get(value.getClass())) {
            case Shape.OfRecord(long name, var components) ->
                    hashRecord(name, components, value, names);
            case Shape.Text() -> text((String) value);
            case Shape.OfEnum(long name) -> sequence(name, text(((Enum<?>) value).name()));
            case Shape.SixtyFourBit(long name) -> sequence(name, rawBits(value));
            case Shape.ByString(long name) -> sequence(name, text(value.toString()));
            case Shape.OfOptional() ->
                    mix(1 + ((Optional<?>) value).map(it -> of(it, names)).orElse(0L));
            case Shape.Ordered() -> hashOrdered((Collection<?>) value, names);
            case Shape.Unordered() -> hashUnordered((Collection<?>) value, names);
            case Shape.OfMap() -> hashMap((Map<?, ?>) value, names);
            case Shape.OfMultimap() -> hashMap(((Multimap<?, ?>) value).asMap(), names);
            case Shape.ByHashCode(long name) -> mix(name + value.hashCode());
            case Shape.Unsupported(var error) -> throw error.asException();
        };
    }

    /// Spreads every bit of a word over all of its bits.
    public static long mix(long word) {
        long w = (word ^ word >>> 30) * 0xBF58476D1CE4E5B9L;
        w = (w ^ w >>> 27) * 0x94D049BB133111EBL;
        return w ^ w >>> 31;
    }

    /// The hash of a sequence, from the hashes of its elements.
    public static long sequence(long prefixHash, long next) {
        return mix(prefixHash * 0x9E3779B97F4A7C15L + next + 1);
    }

    private static long hashRecord(
            long name, List<RecordComponent> components, Object value, Names names) {
        long hash = name;
        for (var component : components) {
            try {
                var componentValue = component.getAccessor().invoke(value);
                if (!Records.isOmitted(component, componentValue)) {
                    hash = sequence(hash, of(componentValue, names));
                }
            } catch (MistakeException e) {
                throw e.mistake().site().member().isEmpty() ? locatedIn(component, e.mistake()) : e;
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(
                        "cannot read the record component " + component.getName(), e);
            }
        }
        return hash;
    }

    private static MistakeException locatedIn(RecordComponent component, Mistake error) {
        var record = component.getDeclaringRecord();
        return new Mistake(
                        error.kind(),
                        Mistake.Site.of(record, component.getName()),
                        "%s in %s.%s"
                                .formatted(
                                        error.what(), record.getSimpleName(), component.getName()),
                        error.usualCause())
                .asException();
    }

    private static long rawBits(Object number) {
        return number instanceof Double d ? Double.doubleToLongBits(d) : (long) number;
    }

    static long text(String text) {
        long hash = text.length();
        for (int i = 0; i < text.length(); i++) {
            hash = sequence(hash, text.charAt(i));
        }
        return hash;
    }

    private static long hashOrdered(Collection<?> values, Names names) {
        long hash = EMPTY_LIST;
        for (var value : values) {
            hash = sequence(hash, of(value, names));
        }
        return hash;
    }

    private static long hashUnordered(Collection<?> values, Names names) {
        long hash = EMPTY_SET;
        for (var value : values) {
            hash += mix(of(value, names));
        }
        return mix(hash);
    }

    private static long hashMap(Map<?, ?> values, Names names) {
        long hash = EMPTY_MAP;
        for (var entry : values.entrySet()) {
            hash += sequence(of(entry.getKey(), names), of(entry.getValue(), names));
        }
        return mix(hash);
    }
}
