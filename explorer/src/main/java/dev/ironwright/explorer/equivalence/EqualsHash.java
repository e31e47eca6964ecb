package dev.ironwright.explorer.equivalence;

import dev.ironwright.protocols.internal.collect.StableMap;
import dev.ironwright.protocols.internal.collect.StableSet;
import dev.ironwright.protocols.internal.collect.ValueOrder;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// A hash that is the same for equal values, like `hashCode`, but that rarely collides.
///
/// The `hashCode` of a set or map is a plain sum, so thousands of maps of small integers can share
/// one. The hash of states does not replace it, because that hash rejects mutable values and
/// ignores a record's own `equals`.
public final class EqualsHash {

    private static final ClassValue<Boolean> COMPARES_FIELDS =
            new ClassValue<>() {
                @Override
                protected Boolean computeValue(Class<?> type) {
                    return RecordMemberInspector.hasDefaultMembers(type);
                }
            };

    /// The odd number closest to 2^32 divided by the golden ratio. It spreads small inputs.
    private static final int MULTIPLIER = 0x9E3779B9;

    private EqualsHash() {}

    public static int of(@Nullable Object value) {
        int hash = 0;
        switch (value) {
            case null -> {}
            case Record _ when COMPARES_FIELDS.get(value.getClass()) -> {
                for (var field : ValueOrder.fields(value.getClass())) {
                    hash = combine(hash, of(ValueOrder.read(field, value)));
                }
            }
            case List<?> list -> {
                for (var element : list) {
                    hash = combine(hash, of(element));
                }
            }
            case Set<?> set -> {
                for (var element : StableSet.unordered(set)) {
                    hash += combine(0, of(element));
                }
            }
            case Map<?, ?> map -> {
                for (var entry : StableMap.unordered(map).entrySet()) {
                    hash += combine(of(entry.getKey()), of(entry.getValue()));
                }
            }
            case Optional<?> optional -> hash = optional.map(it -> combine(0, of(it))).orElse(0);
            default -> hash = value.hashCode();
        }
        return hash;
    }

    private static int combine(int first, int second) {
        int mixed = (first * MULTIPLIER + second + 1) * MULTIPLIER;
        mixed = (mixed ^ mixed >>> 16) * MULTIPLIER;
        return mixed ^ mixed >>> 16;
    }
}
