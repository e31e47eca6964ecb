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
    private static final int MAX_CACHED_COPIES = 1 << 13;

    private final InstrumentingLoader instrumentingLoader;
    private final ValueCopier valueCopier;
    private final IdentityHashMap<Object, Object> untrackedCopies = new IdentityHashMap<>();
    private final List<IdentityHashMap<Object, Object>> trackedCopiesByIndex = new ArrayList<>();
    private int trackedCopyCount;

    /// @param protocolClass the class of the protocol
    public ReadTracker(Class<?> protocolClass) {
        this.instrumentingLoader = new InstrumentingLoader(protocolClass);
        valueCopier = new ValueCopier(this.instrumentingLoader);
    }

    /// Returns the instrumented copy of a class.
    public Class<?> instrumentedCopyOf(Class<?> type) {
        return instrumentingLoader.instrumentedCopyOf(type);
    }

    /// Returns the type that the copies of a type's values have. A library's type is its own.
    public Class<?> typeOfCopies(Class<?> type) {
        return instrumentingLoader.isInstrumented(type) ? instrumentedCopyOf(type) : type;
    }

    /// Converts a value for use by instrumented code, without tracking its reads.
    public Object untrackedCopy(Object value) {
        return untrackedCopies.computeIfAbsent(value, valueCopier::copy);
    }

    /// Applies [#untrackedCopy] to each value.
    public List<?> untrackedCopies(List<?> originalValues) {
        return originalValues.stream().map(this::untrackedCopy).toList();
    }

    /// Clears the recorded reads before an evaluation.
    public void beginEvaluation() {
        instrumentingLoader.recorder.clearReads();
        if (untrackedCopies.size() + trackedCopyCount > MAX_CACHED_COPIES) {
            untrackedCopies.clear();
            trackedCopiesByIndex.clear();
            trackedCopyCount = 0;
            instrumentingLoader.recorder.stopTrackingAll();
        }
    }

    /// Restricts the reads of a tracked value until the next [#beginEvaluation]. Any other read
    /// is recorded, and then throws [UnexpectedReadError], as does an operation that cannot be
    /// tracked.
    ///
    /// @param permitsComparison whether the versions before and after a step may be compared
    public void permitOnly(int index, ReadSet reads, boolean permitsComparison) {
        instrumentingLoader.recorder.permitOnly(index, reads, permitsComparison);
    }

    /// Returns a copy whose reads are recorded.
    ///
    /// @param valueIndex a small index that identifies the value
    public Object trackedCopy(int valueIndex, Object value) {
        while (trackedCopiesByIndex.size() <= valueIndex) {
            trackedCopiesByIndex.add(new IdentityHashMap<>());
        }
        return trackedCopiesByIndex
                .get(valueIndex)
                .computeIfAbsent(
                        value,
                        it -> {
                            var trackedCopy = valueCopier.copy(it);
                            instrumentingLoader.recorder.track(valueIndex, trackedCopy);
                            trackedCopyCount++;
                            return trackedCopy;
                        });
    }

    /// Declares two tracked copies to be the versions of one value before and after a step.
    public void linkVersions(
            int valueIndex, Object valueBefore, Object valueAfter, boolean areVersionsEqual) {
        instrumentingLoader.recorder.linkVersions(
                valueIndex, valueBefore, valueAfter, areVersionsEqual);
    }

    /// Records a read of all tracked records that a result of instrumented code contains.
    public void recordEntireRead(@Nullable Object returnedValue) {
        switch (returnedValue) {
            case Record record -> {
                ReadRecorder.allRead(record);
                Records.components(record.getClass())
                        .forEach(component -> recordEntireRead(Records.get(component, record)));
            }
            case Optional<?> optional -> optional.ifPresent(this::recordEntireRead);
            case Collection<?> elements -> elements.forEach(this::recordEntireRead);
            case Map<?, ?> map -> {
                recordEntireRead(map.keySet());
                recordEntireRead(map.values());
            }
            case null -> {}
            // Rejects the types that could hide a record.
            default -> {
                var _ =
                        returnedValue instanceof Enum<?>
                                ? returnedValue
                                : valueCopier.copy(returnedValue);
            }
        }
    }

    /// Returns false if the code has done something whose result the recorded reads do not
    /// determine, such as an identity comparison.
    public boolean areReadsComplete() {
        return instrumentingLoader.recorder.areReadsComplete();
    }

    /// Returns the read set of code that has accessed no fields.
    public ReadSet emptyReadSet() {
        return new ReadSet(instrumentingLoader, List.of(FieldRead.CLASS_ONLY));
    }

    /// Returns the union of `earlierReads` and the reads recorded for a value.
    public ReadSet accumulatedReads(int valueIndex, ReadSet earlierReads) {
        return earlierReads.union(instrumentingLoader.recorder.readsOf(valueIndex));
    }

    /// Returns true if the versions of a value before and after a step were compared.
    public boolean wereVersionsCompared(int valueIndex) {
        return instrumentingLoader.recorder.wereVersionsCompared(valueIndex);
    }
}
