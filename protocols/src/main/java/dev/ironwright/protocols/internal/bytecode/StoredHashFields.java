package dev.ironwright.protocols.internal.bytecode;

import java.lang.reflect.Field;

/// The names of the synthetic fields in which a model's record stores its 64-bit hash. The loader
/// adds the fields, and only the checker's hash function uses them.
public final class StoredHashFields {
    /// A `long`: the hash, or 0 if it is unknown.
    public static final String HASH = "ironwright$hash";

    /// An `Object`: the state equivalence under which the hash identifies the record.
    public static final String EQUIVALENCE = "ironwright$equivalence";

    private StoredHashFields() {}

    public static boolean includes(Field field) {
        return field.isSynthetic()
                && (field.getName().equals(HASH) || field.getName().equals(EQUIVALENCE));
    }
}
