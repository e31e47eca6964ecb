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

    private final InstrumentingLoader model;
    private final ValueCopier values;
    private final IdentityHashMap<Object, Object> copies = new IdentityHashMap<>();
    private final List<IdentityHashMap<Object, Object>> watched = new ArrayList<>();
    private int watchedCopies;

    /// @param model the class of the protocol
    public ReadTracker(Class<?> model) {
        this.model = new InstrumentingLoader(model);
        values = new ValueCopier(this.model);
    }

    /// Returns the instrumented copy of a class.
    public Class<?> copyOf(Class<?> type) {
        return model.copyOf(type);
    }

    /// Converts a value for use by instrumented code, without tracking its reads.
    public Object copy(Object value) {
        return copies.computeIfAbsent(value, values::copy);
    }

    /// Applies [#copy] to each value.
    public List<?> copies(List<?> all) {
        return all.stream().map(this::copy).toList();
    }

    /// Clears the recorded reads before an evaluation.
    public void begin() {
        model.recorder.clear();
        if (copies.size() + watchedCopies > MAX_COPIES) {
            copies.clear();
            watched.clear();
            watchedCopies = 0;
            model.recorder.forget();
        }
    }

    /// Returns a copy whose reads are recorded.
    ///
    /// @param index a small index that identifies the value
    public Object watch(int index, Object value) {
        while (watched.size() <= index) {
            watched.add(new IdentityHashMap<>());
        }
        return watched.get(index)
                .computeIfAbsent(
                        value,
                        it -> {
                            var copy = values.copy(it);
                            model.recorder.watch(index, copy);
                            watchedCopies++;
                            return copy;
                        });
    }

    /// Declares two tracked copies to be the versions of one value before and after a step.
    public void watchChange(int index, Object before, Object after, boolean equal) {
        model.recorder.linkVersions(index, before, after, equal);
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
                var _ = result instanceof Enum<?> ? result : values.copy(result);
            }
        }
    }

    /// Returns false if the code has done something whose result the recorded reads do not
    /// determine, such as an identity comparison.
    public boolean isComplete() {
        return model.recorder.isComplete();
    }

    /// Returns the read set of code that has accessed no fields.
    public ReadSet nothing() {
        return new ReadSet(model, List.of(Read.NOTHING));
    }

    /// Returns the union of `before` and the reads recorded for a value.
    public ReadSet readOf(int index, ReadSet before) {
        return before.and(model.recorder.readOf(index));
    }

    /// Returns true if the versions of a value before and after a step were compared.
    public boolean wasCompared(int index) {
        return model.recorder.wasCompared(index);
    }
}
