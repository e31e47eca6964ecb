package dev.ironwright.invariants.induction.shadow;

import dev.ironwright.protocols.model.Records;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The checks that [BarrierInsertion] adds to a model. They abort a run at its first read of a
/// [Placeholder], and do nothing outside of [#firstRead].
public final class ReadBarriers {
    /// The code read no placeholder.
    public static final int NONE = -1;

    /// The code may depend on any placeholder.
    public static final int UNKNOWN = -2;

    private static final ScopedValue<int[]> FIRST_READ = ScopedValue.newInstance();

    private ReadBarriers() {}

    private static final class AbortedRun extends Error {
        private static final long serialVersionUID = 1;

        AbortedRun() {
            super(null, null, false, false);
        }
    }

    /// Returns the part of the first placeholder that the code reads, [#NONE] or [#UNKNOWN].
    public static int firstRead(Runnable code) {
        int[] firstRead = {NONE};
        try {
            ScopedValue.where(FIRST_READ, firstRead).run(code);
        } catch (AbortedRun _) {
            // The read is recorded separately, because model code can catch the error.
        }
        return firstRead[0];
    }

    private static void record(int part) {
        if (FIRST_READ.isBound() && FIRST_READ.get()[0] == NONE) {
            FIRST_READ.get()[0] = part;
        }
    }

    /// Makes the current run depend on all placeholders.
    public static void readUnknown() {
        record(UNKNOWN);
    }

    /// Called with a value that model code takes from a list or map.
    public static void read(@Nullable Object value) {
        if (value instanceof Placeholder placeholder && FIRST_READ.isBound()) {
            record(placeholder.part());
            throw new AbortedRun();
        }
    }

    /// Called with a value that becomes accessible to code without barriers.
    public static void readDeeply(@Nullable Object value) {
        if (value == null || !FIRST_READ.isBound()) {
            return;
        }
        switch (value) {
            case Placeholder _ -> read(value);
            case Record _ ->
                    Records.components(value.getClass())
                            .forEach(it -> readDeeply(Records.get(it, value)));
            case List<?> list -> list.forEach(ReadBarriers::readDeeply);
            case Map<?, ?> map -> map.values().forEach(ReadBarriers::readDeeply);
            case Optional<?> optional -> readDeeply(optional.orElse(null));
            default -> {} // The contents passed a barrier when they were stored.
        }
    }

    /// Called before `==` on references, since copies do not preserve identity.
    public static void compare(@Nullable Object left, @Nullable Object right) {
        if (left != null && right != null && !(left instanceof Enum || left instanceof Class)) {
            record(UNKNOWN);
        }
    }

    /// Replaces the method reference `list::get`.
    public static Object get(List<?> list, int index) {
        readDeeply(list.get(index));
        return list.get(index);
    }

    /// Replaces the method reference `map::get`.
    public static @Nullable Object get(Map<?, ?> map, Object key) {
        readDeeply(map.get(key));
        return map.get(key);
    }

    /// Returns the original of a copied class, by which the checker identifies a role.
    public static Class<?> original(Class<?> type) throws ClassNotFoundException {
        return type.getClassLoader() instanceof ShadowModel shadow
                ? shadow.getParent().loadClass(type.getName())
                : type;
    }
}
