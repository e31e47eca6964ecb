package dev.ironwright.invariants.induction.learner;

import dev.ironwright.protocols.HostId;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// A value of a model. Within one [DatumTable], equal values are the same object.
public final class Datum {
    static final Datum[] NONE = {};

    /// An integer, a truth value, the ordinal of an enum constant, or the index of a host.
    final long number;

    /// The fields of a record, the elements of a list or an optional, or the values of a map.
    final Datum[] parts;

    /// The indices of a list, the elements of a set, or the keys of a map.
    final Datum[] keys;

    private final int id;
    private final Object object;

    @SuppressWarnings("EnumOrdinal")
    Datum(int id, Object object, Datum[] parts, Datum[] keys) {
        this.id = id;
        this.object = object;
        this.parts = parts;
        this.keys = keys;
        number =
                switch (object) {
                    case Long value -> value;
                    case Boolean value -> value ? 1 : 0;
                    case Enum<?> constant -> constant.ordinal();
                    case HostId host -> host.index();
                    default -> 0;
                };
    }

    /// Returns the Java value. Every integer is a `Long`.
    public Object object() {
        return object;
    }

    public long number() {
        return number;
    }

    public Datum part(int index) {
        return parts[index];
    }

    public List<Datum> parts() {
        return List.of(parts);
    }

    public List<Datum> keys() {
        return List.of(keys);
    }

    int positionOf(Datum key) {
        for (int i = 0; i < keys.length; i++) {
            if (keys[i].equals(key)) {
                return i;
            }
        }
        return -1;
    }

    /// Returns the position in the table, which is the same in each run.
    @Override
    public int hashCode() {
        return id;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other;
    }

    @Override
    public String toString() {
        return object.toString();
    }
}
