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

/// Records the field reads reported by the instrumented classes of a [InstrumentingLoader].
///
/// Records are tracked by identity, so each read maps to a field path within one tracked value.
/// A value that is not a model record, such as a list, counts as read entirely.
public final class ReadRecorder {

    private static final int UNKNOWN = -1;

    private final IdentityHashMap<Object, List<Location>> locations = new IdentityHashMap<>();
    private final IdentityHashMap<Object, Versions> versions = new IdentityHashMap<>();
    private final List<Set<Read>> reads = new ArrayList<>();
    private final Set<Integer> comparedValueIndices = new TreeSet<>();
    private final Map<Class<?>, List<Field>> fields = new HashMap<>();

    /// The restrictions on the current evaluation, by the index of the tracked value.
    private final Map<Integer, Permission> permissions = new HashMap<>();

    private boolean isComplete = true;

    private record Permission(ReadSet reads, boolean permitsComparison) {}

    /// The location of a nested record: the index of the tracked value and the field path
    /// within it.
    private record Location(int value, Read read) {}

    /// Links the versions of a value before and after a step, and records whether they are
    /// equal.
    private record Versions(int value, Object other, boolean equal) {}

    ReadRecorder() {}

    /// Called before a record component is read.
    public static void read(@Nullable Object record, String component) {
        var recorder = of(record);
        if (record != null && recorder != null) {
            recorder.add(record, component);
        }
    }

    /// Called before an operation that reads an entire record.
    public static void allRead(Object record) {
        var recorder = of(record);
        if (recorder != null) {
            recorder.recordEntireRead(record);
        }
    }

    /// Called before two records are compared.
    ///
    /// @return 1 if they are equal, 0 if they differ, or a negative number if unknown
    public static int compared(Object one, @Nullable Object other) {
        var recorder = of(one);
        return recorder == null ? UNKNOWN : recorder.compare(one, other);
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
        if (caller.getClassLoader() instanceof InstrumentingLoader loader) {
            synchronized (loader.recorder) {
                loader.recorder.isComplete = false;
                abortIf(!loader.recorder.permissions.isEmpty());
            }
        }
    }

    /// Returns false if a read may have been missed. This is permanent, because a static initializer
    /// runs only once.
    synchronized boolean isComplete() {
        return isComplete;
    }

    private static @Nullable ReadRecorder of(@Nullable Object record) {
        return record != null
                        && record.getClass().getClassLoader() instanceof InstrumentingLoader loader
                ? loader.recorder
                : null;
    }

    /// Clears the recorded reads, but keeps tracking the values.
    synchronized void clear() {
        versions.clear();
        reads.forEach(Set::clear);
        comparedValueIndices.clear();
        permissions.clear();
    }

    synchronized void permitOnly(int index, ReadSet permittedReads, boolean permitsComparison) {
        permissions.put(index, new Permission(permittedReads, permitsComparison));
    }

    private static void abortIf(boolean isUnexpected) {
        if (isUnexpected) {
            throw new UnexpectedReadError();
        }
    }

    private void recordRead(int index, Read read) {
        reads.get(index).add(read);
        var permission = permissions.isEmpty() ? null : permissions.get(index);
        abortIf(permission != null && !permission.reads.contains(read));
    }

    /// Clears the recorded reads and stops tracking all values.
    synchronized void forget() {
        clear();
        locations.clear();
    }

    /// Starts tracking a value under the given index.
    synchronized void watch(int index, Object value) {
        while (reads.size() <= index) {
            reads.add(new HashSet<>());
        }
        watch(value, new Location(index, Read.NOTHING));
    }

    private void watch(@Nullable Object value, Location location) {
        if (value == null || !isRecord(value)) {
            return;
        }
        locations.computeIfAbsent(value, _ -> new ArrayList<>(1)).add(location);
        for (var field : fields.computeIfAbsent(value.getClass(), ReadRecorder::fieldsOf)) {
            watch(
                    get(field, value),
                    new Location(location.value, location.read.then(field.getName())));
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
        return value instanceof Record
                && value.getClass().getClassLoader() instanceof InstrumentingLoader;
    }

    /// Links the versions of a value before and after a step, so that comparing them does not
    /// count as reading all their fields.
    ///
    /// @param index the index of `before`
    synchronized void linkVersions(int index, Object before, Object after, boolean equal) {
        versions.put(before, new Versions(index, after, equal));
        versions.put(after, new Versions(index, before, equal));
    }

    private synchronized void add(Object record, String component) {
        for (var location : locations.getOrDefault(record, List.of())) {
            recordRead(location.value, location.read.then(component));
        }
    }

    private synchronized void recordEntireRead(Object record) {
        for (var location : locations.getOrDefault(record, List.of())) {
            recordRead(location.value, location.read.entire());
        }
    }

    private synchronized int compare(Object one, @Nullable Object other) {
        var linkedVersion = versions.get(one);
        if (linkedVersion != null && linkedVersion.other == other) {
            comparedValueIndices.add(linkedVersion.value);
            var permission = permissions.get(linkedVersion.value);
            abortIf(permission != null && !permission.permitsComparison);
            return linkedVersion.equal ? 1 : 0;
        }
        recordEntireRead(one);
        if (other != null) {
            recordEntireRead(other);
        }
        return UNKNOWN;
    }

    /// Returns the reads recorded for a value.
    synchronized Set<Read> readOf(int index) {
        return index < reads.size() ? reads.get(index) : Set.of();
    }

    /// Returns true if the versions of a value before and after a step were compared.
    synchronized boolean wasCompared(int index) {
        return comparedValueIndices.contains(index);
    }
}
