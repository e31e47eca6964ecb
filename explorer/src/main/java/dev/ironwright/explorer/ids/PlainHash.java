package dev.ironwright.explorer.ids;

import dev.ironwright.explorer.equivalence.StateEquivalence;
import dev.ironwright.explorer.ids.StableHash.Shape;
import dev.ironwright.protocols.Added;
import dev.ironwright.protocols.internal.collect.StableMap;
import dev.ironwright.protocols.internal.collect.StableSet;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.Field;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.RandomAccess;
import java.util.Set;
import java.util.stream.Stream;

/// Computes the [StableHash] of *plain* values quickly, and rejects all others. Not thread-safe.
///
/// Two plain values are the same state exactly if their hashes are equal, apart from random
/// collisions, so they can be identified without an [Interner]. A value is not plain if it
/// contains, for example, a class with its own `equals`, or a set whose order the model observes.
public final class PlainHash {

    private static final int STRING_CACHE_SIZE = 64;

    /// The class of most lists, which is tested before looking up a strategy.
    @SuppressWarnings("rawtypes")
    private static final Class<? extends List> LIST_N_CLASS = List.of(1, 2, 3).getClass();

    private static final long FALSE = StableHash.of(false);
    private static final long TRUE = StableHash.of(true);

    private final StateEquivalence equivalence;
    private final IdentityHashMap<Class<?>, Strategy> strategies = new IdentityHashMap<>();
    private final @Nullable String[] strings = new String[STRING_CACHE_SIZE];
    private final long[] stringHashes = new long[STRING_CACHE_SIZE];

    /// Thrown for a value that is not plain.
    public static final class NotPlainException extends RuntimeException {
        private static final long serialVersionUID = 1;

        NotPlainException() {
            super(null, null, false, false);
        }
    }

    /// The components of the record that was hashed last by [#remember], with their hashes.
    public static final class Components {
        private @Nullable Class<?> type;
        private @Nullable RecordHash record;
        private @Nullable Object[] values = {};
        private long[] hashes = {};
    }

    private enum Kind {
        RECORD,
        ENUM,
        LIST,
        SET,
        MAP,
        OPTIONAL,
        SCALAR,
        NOT_PLAIN
    }

    /// How the instances of a class are hashed.
    ///
    /// @param constants the hashes of an enum's constants
    /// @param unordered true for a set or map that has no iteration order of its own
    @SuppressWarnings("ArrayRecordComponent")
    private record Strategy(
            Kind kind, @Nullable RecordHash record, long[] constants, boolean unordered) {}

    public PlainHash(StateEquivalence equivalence) {
        this.equivalence = equivalence;
    }

    /// Returns true if the value is plain.
    public boolean isPlain(Object value) {
        try {
            var _ = of(value);
            return true;
        } catch (NotPlainException _) {
            return false;
        }
    }

    /// Returns the hash of a value.
    ///
    /// @throws NotPlainException if the value is null or not plain
    public long of(@Nullable Object value) {
        if (value == null) {
            throw new NotPlainException();
        }
        return of(value, null);
    }

    /// Like [#of(Object)], and stores the components of a record for [#ofSimilar].
    @SuppressWarnings("ReferenceEquality")
    public long remember(Object value, Components into) {
        if (value.getClass() != into.type) {
            into.type = value.getClass();
            into.record = strategyFor(value.getClass()).record;
            int length = into.record == null ? 0 : into.record.fields.length;
            into.values = new Object[length];
            into.hashes = new long[length];
        }
        var record = into.record;
        if (record == null) {
            return of(value);
        }
        long hash = record.classHash;
        for (int i = 0; i < into.values.length; i++) {
            var component = record.component(value, i);
            // Consecutive states are often siblings, and share most components.
            if (component == null || component != into.values[i]) {
                into.hashes[i] = of(component, record.fields[i]);
                into.values[i] = component;
            }
            hash = StableHash.sequence(hash, into.hashes[i]);
        }
        return hash;
    }

    /// Like [#of(Object)], but skips the components that are the same objects as before.
    @SuppressWarnings("ReferenceEquality")
    public long ofSimilar(@Nullable Object value, Components before) {
        var record = before.record;
        if (record == null || value == null || value.getClass() != before.type) {
            return of(value);
        }
        long hash = record.classHash;
        for (int i = 0; i < before.values.length; i++) {
            var component = record.component(value, i);
            long componentHash =
                    component == before.values[i]
                            ? before.hashes[i]
                            : of(component, record.fields[i]);
            hash = StableHash.sequence(hash, componentHash);
        }
        return hash;
    }

    /// @param field the field that holds the value, or null if a container does
    long of(@Nullable Object value, @Nullable Field field) {
        if (value instanceof Integer number) {
            return RecordHash.ofInt(number);
        }
        if (value instanceof Boolean flag) {
            return flag ? TRUE : FALSE;
        }
        if (value instanceof String text) {
            return hashString(text);
        }
        if (value == null) {
            return StableHash.NULL;
        }
        return value.getClass() == LIST_N_CLASS
                ? hashList(LIST_N_CLASS.cast(value))
                : hashComposite(value, field);
    }

    @SuppressWarnings("EnumOrdinal")
    private long hashComposite(Object value, @Nullable Field field) {
        var strategy = strategyFor(value.getClass());
        if (strategy.record != null) {
            return strategy.record.hash(this, value);
        }
        if (!strategy.unordered && !equivalence.comparesContents(value, field)) {
            throw new NotPlainException();
        }
        return switch (strategy.kind) {
            case ENUM -> strategy.constants[((Enum<?>) value).ordinal()];
            case LIST -> hashList((List<?>) value);
            case SET -> hashSet((Set<?>) value);
            case MAP -> hashMap((Map<?, ?>) value);
            case OPTIONAL -> hashOptional((Optional<?>) value);
            case SCALAR -> StableHash.of(value);
            case RECORD, NOT_PLAIN -> throw new NotPlainException();
        };
    }

    @SuppressWarnings("ReferenceEquality")
    private long hashString(String text) {
        int index = text.hashCode() & STRING_CACHE_SIZE - 1;
        if (!text.equals(strings[index])) {
            strings[index] = text;
            stringHashes[index] = StableHash.text(text);
        }
        return stringHashes[index];
    }

    private long hashList(List<?> values) {
        long hash = StableHash.EMPTY_LIST;
        if (values instanceof RandomAccess) {
            for (int i = 0, size = values.size(); i < size; i++) {
                hash = StableHash.sequence(hash, hashListElement(values.get(i)));
            }
        } else {
            for (var value : values) {
                hash = StableHash.sequence(hash, hashListElement(value));
            }
        }
        return hash;
    }

    private long hashSet(Set<?> values) {
        long hash = StableHash.EMPTY_SET;
        if (!values.isEmpty()) {
            for (var value : StableSet.unordered(values)) {
                hash += StableHash.mix(hashNonZero(value));
            }
        }
        return StableHash.mix(hash);
    }

    private long hashMap(Map<?, ?> values) {
        long hash = StableHash.EMPTY_MAP;
        for (var entry : StableMap.unordered(values).entrySet()) {
            hash += StableHash.sequence(of(entry.getKey(), null), of(entry.getValue(), null));
        }
        return StableHash.mix(hash);
    }

    private long hashOptional(Optional<?> value) {
        return StableHash.mix(1 + (value.isEmpty() ? 0 : hashNonZero(value.get())));
    }

    private long hashListElement(@Nullable Object value) {
        if (value instanceof Integer number) {
            return RecordHash.ofInt(number);
        }
        return value instanceof Boolean flag ? flag ? TRUE : FALSE : of(value, null);
    }

    /// Hashes an element of a set or `Optional`.
    ///
    /// @throws NotPlainException if the hash is 0, as for the empty string, because the
    /// container would then have the same hash with and without the element
    private long hashNonZero(@Nullable Object value) {
        long hash = of(value, null);
        if (hash == 0) {
            throw new NotPlainException();
        }
        return hash;
    }

    private Strategy strategyFor(Class<?> type) {
        var cachedStrategy = strategies.get(type);
        return cachedStrategy != null ? cachedStrategy : newStrategy(type);
    }

    private Strategy newStrategy(Class<?> type) {
        var kind = kindOf(type);
        var constants =
                kind != Kind.ENUM
                        ? new long[0]
                        : Stream.of(
                                        (type.isEnum() ? type : type.getSuperclass())
                                                .getEnumConstants())
                                .mapToLong(StableHash::of)
                                .toArray();
        boolean unordered =
                kind != Kind.SET && kind != Kind.MAP
                        || type == StableSet.class
                        || type == StableMap.class
                        || type.getName().startsWith("java.util.ImmutableCollections");
        var strategy =
                new Strategy(
                        kind,
                        kind == Kind.RECORD ? RecordHash.of(type) : null,
                        constants,
                        unordered);
        strategies.put(type, strategy);
        return strategy;
    }

    private Kind kindOf(Class<?> type) {
        return switch (StableHash.SHAPES.get(type)) {
            case Shape.OfRecord(var _, var components) ->
                    kindIfPlain(
                            Kind.RECORD,
                            components.stream().noneMatch(it -> it.isAnnotationPresent(Added.class))
                                    && equivalence.comparesComponents(type));
            case Shape.OfEnum _ -> Kind.ENUM;
            case Shape.Ordered _ -> kindIfPlain(Kind.LIST, List.class.isAssignableFrom(type));
            case Shape.Unordered _ -> kindIfPlain(Kind.SET, Set.class.isAssignableFrom(type));
            case Shape.OfMap _ -> Kind.MAP;
            case Shape.OfOptional _ -> Kind.OPTIONAL;
            case Shape.SixtyFourBit _, Shape.Text _ -> Kind.SCALAR;
            case Shape.ByHashCode _ ->
                    kindIfPlain(Kind.SCALAR, StableHash.INJECTIVE_HASH_CODE.contains(type));
            case Shape.ByString _ ->
                    kindIfPlain(
                            Kind.SCALAR,
                            Set.of("java.math", "java.time").contains(type.getPackageName()));
            case Shape.OfMultimap _, Shape.Unsupported _ -> Kind.NOT_PLAIN;
        };
    }

    private static Kind kindIfPlain(Kind kind, boolean isPlain) {
        return isPlain ? kind : Kind.NOT_PLAIN;
    }
}
