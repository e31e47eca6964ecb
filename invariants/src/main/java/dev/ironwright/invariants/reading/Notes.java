package dev.ironwright.invariants.reading;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Notes what is read of some values, each known by a number; told by the classes of a [ModelCopy].
///
/// Records are known by their identity, and each copy is made for one place, so it is clear what was
/// read. Of what is no record of the model, such as a list, all counts as read.
public final class Notes {

    private static final int UNKNOWN = -1;

    private final IdentityHashMap<Object, List<Spot>> spots = new IdentityHashMap<>();
    private final IdentityHashMap<Object, Twins> twins = new IdentityHashMap<>();
    private final List<Set<Read>> reads = new ArrayList<>();
    private final Set<Integer> compared = new TreeSet<>();
    private final Map<Class<?>, List<Field>> fields = new HashMap<>();

    private boolean complete = true;

    /// Where a record is: in the value of this number.
    private record Spot(int value, Read read) {}

    /// A value and what became of it.
    private record Twins(int value, Object other, boolean equal) {}

    Notes() {}

    /// Told before a component is read.
    public static void read(@Nullable Object record, String component) {
        var notes = of(record);
        if (record != null && notes != null) {
            notes.add(record, component);
        }
    }

    /// Told before all of a record is read.
    public static void allRead(Object record) {
        var notes = of(record);
        if (notes != null) {
            notes.addAll(record);
        }
    }

    /// Told before two records are compared.
    ///
    /// @return 1 when they are equal, 0 when not, and something negative when that is not known
    public static int compared(Object one, @Nullable Object other) {
        var notes = of(one);
        return notes == null ? UNKNOWN : notes.compare(one, other);
    }

    /// Called before `==` compares two references. Copying preserves identity only for null, enum
    /// constants and classes.
    public static void comparedByIdentity(
            @Nullable Object one, @Nullable Object other, Class<?> caller) {
        if (!isCanonical(one) && !isCanonical(other)) {
            untracked(caller);
        }
    }

    private static boolean isCanonical(@Nullable Object value) {
        return value == null || value instanceof Enum<?> || value instanceof Class<?>;
    }

    /// Called before code runs whose reads cannot be recorded.
    public static void untracked(Class<?> caller) {
        if (caller.getClassLoader() instanceof ModelCopy copy) {
            synchronized (copy.notes) {
                copy.notes.complete = false;
            }
        }
    }

    /// Returns false if a read may have been missed. This is permanent, because a static initializer
    /// runs only once.
    synchronized boolean isComplete() {
        return complete;
    }

    private static @Nullable Notes of(@Nullable Object record) {
        return record != null && record.getClass().getClassLoader() instanceof ModelCopy copy
                ? copy.notes
                : null;
    }

    /// Forgets what was read, but not the values.
    synchronized void clear() {
        twins.clear();
        reads.forEach(Set::clear);
        compared.clear();
    }

    /// Forgets the values too.
    synchronized void forget() {
        clear();
        spots.clear();
    }

    /// Watches a value from now on.
    ///
    /// @param number what it is known by
    synchronized void watch(int number, Object value) {
        while (reads.size() <= number) {
            reads.add(new HashSet<>());
        }
        watch(value, new Spot(number, Read.NOTHING));
    }

    private void watch(@Nullable Object value, Spot spot) {
        if (value == null || !isRecord(value)) {
            return;
        }
        spots.computeIfAbsent(value, _ -> new ArrayList<>(1)).add(spot);
        for (var field : fields.computeIfAbsent(value.getClass(), Notes::fieldsOf)) {
            watch(get(field, value), new Spot(spot.value, spot.read.then(field.getName())));
        }
    }

    static List<Field> fieldsOf(Class<?> type) {
        var fields =
                Stream.of(type.getDeclaredFields())
                        .filter(it -> !Modifier.isStatic(it.getModifiers()))
                        .toList();
        fields.forEach(it -> it.setAccessible(true));
        return fields;
    }

    static @Nullable Object get(Field field, Object record) {
        try {
            return field.get(record);
        } catch (IllegalAccessException e) {
            throw new UnreadableException("a component cannot be read: " + field, e);
        }
    }

    private static boolean isRecord(Object value) {
        return value instanceof Record && value.getClass().getClassLoader() instanceof ModelCopy;
    }

    /// Says that a value became another one: whether they are equal is something that can be read.
    ///
    /// @param number what the first is known by
    synchronized void twins(int number, Object before, Object after, boolean equal) {
        twins.put(before, new Twins(number, after, equal));
        twins.put(after, new Twins(number, before, equal));
    }

    private synchronized void add(Object record, String component) {
        for (var spot : spots.getOrDefault(record, List.of())) {
            reads.get(spot.value).add(spot.read.then(component));
        }
    }

    private synchronized void addAll(Object record) {
        for (var spot : spots.getOrDefault(record, List.of())) {
            reads.get(spot.value).add(spot.read.wholly());
        }
    }

    private synchronized int compare(Object one, @Nullable Object other) {
        var known = twins.get(one);
        if (known != null && known.other == other) {
            compared.add(known.value);
            return known.equal ? 1 : 0;
        }
        addAll(one);
        if (other != null) {
            addAll(other);
        }
        return UNKNOWN;
    }

    /// What was read of a value so far.
    synchronized Set<Read> readOf(int number) {
        return number < reads.size() ? reads.get(number) : Set.of();
    }

    /// True when a value was compared with what became of it.
    synchronized boolean wasCompared(int number) {
        return compared.contains(number);
    }
}
