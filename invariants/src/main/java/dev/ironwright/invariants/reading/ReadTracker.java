package dev.ironwright.invariants.reading;

import dev.ironwright.protocols.model.Records;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Determines which fields of its arguments model code reads, by running instrumented copies of
/// the model's classes on copies of the values.
///
/// Methods throw an exception if a class or value cannot be copied. The reads are then unknown.
public final class ReadTracker {

    /// The maximum number of cached copies.
    private static final int MAX_COPIES = 1 << 13;

    private final InstrumentingLoader modelLoader;
    private final ValueCopier valueCopier;
    private final IdentityHashMap<Object, Object> copies = new IdentityHashMap<>();
    private final List<IdentityHashMap<Object, Object>> trackedCopiesByIndex = new ArrayList<>();
    private int trackedCopyCount;

    /// @param modelLoader the class of the protocol
    public ReadTracker(Class<?> modelLoader) {
        this.modelLoader = new InstrumentingLoader(modelLoader);
        valueCopier = new ValueCopier(this.modelLoader);
    }

    /// Returns the instrumented copy of a class.
    public Class<?> copyOf(Class<?> type) {
        return modelLoader.copyOf(type);
    }

    /// Converts a value for use by instrumented code, without tracking its reads.
    public Object copy(Object value) {
        return copies.computeIfAbsent(value, valueCopier::copy);
    }

    /// Applies [#copy] to each value.
    public List<?> copies(List<?> originals) {
        return originals.stream().map(this::copy).toList();
    }

    /// Clears the recorded reads before an evaluation.
    public void begin() {
        modelLoader.recorder.clear();
        if (copies.size() + trackedCopyCount > MAX_COPIES) {
            copies.clear();
            trackedCopiesByIndex.clear();
            trackedCopyCount = 0;
            modelLoader.recorder.forget();
        }
    }

    /// Restricts the reads of a tracked value until the next [#begin]. Any other read is recorded,
    /// and then throws [UnexpectedReadError], as does an operation that cannot be tracked.
    ///
    /// @param permitsComparison whether the versions before and after a step may be compared
    public void permitOnly(int index, ReadSet reads, boolean permitsComparison) {
        modelLoader.recorder.permitOnly(index, reads, permitsComparison);
    }

    /// Returns a copy whose reads are recorded.
    ///
    /// @param index a small index that identifies the value
    public Object watch(int index, Object value) {
        while (trackedCopiesByIndex.size() <= index) {
            trackedCopiesByIndex.add(new IdentityHashMap<>());
        }
        return trackedCopiesByIndex
                .get(index)
                .computeIfAbsent(
                        value,
                        it -> {
                            var copy = valueCopier.copy(it);
                            modelLoader.recorder.watch(index, copy);
                            trackedCopyCount++;
                            return copy;
                        });
    }

    /// Declares two tracked copies to be the versions of one value before and after a step.
    public void watchChange(int index, Object before, Object after, boolean equal) {
        modelLoader.recorder.linkVersions(index, before, after, equal);
    }

    /// Records a read of all tracked records that a result of instrumented code contains.
    public void readEntirely(@Nullable Object result) {
        switch (result) {
            case Record record -> {
                ReadRecorder.allRead(record);
                Records.components(record.getClass())
                        .forEach(component -> readEntirely(Records.get(component, record)));
            }
            case Optional<?> optional -> optional.ifPresent(this::readEntirely);
            case Collection<?> elements -> elements.forEach(this::readEntirely);
            case Map<?, ?> map -> {
                readEntirely(map.keySet());
                readEntirely(map.values());
            }
            case null -> {}
            // Rejects the types that could hide a record.
            default -> {
                var _ = result instanceof Enum<?> ? result : valueCopier.copy(result);
            }
        }
    }

    /// Returns false if the code has done something whose result the recorded reads do not
    /// determine, such as an identity comparison.
    public boolean isComplete() {
        return modelLoader.recorder.isComplete();
    }

    /// Returns the read set of code that has accessed no fields.
    public ReadSet nothing() {
        return new ReadSet(modelLoader, List.of(Read.NOTHING));
    }

    /// Returns the union of `before` and the reads recorded for a value.
    public ReadSet readOf(int index, ReadSet before) {
        return before.and(modelLoader.recorder.readOf(index));
    }

    /// Returns true if the versions of a value before and after a step were compared.
    public boolean wasCompared(int index) {
        return modelLoader.recorder.wasCompared(index);
    }
}
