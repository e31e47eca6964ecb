package dev.ironwright.invariants.reading;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;

/// Tells what code of a model reads of the values it is given.
///
/// The code runs in copies of the model's classes, on copies of the values. What that cannot be done
/// for throws, and then nothing is known.
public final class Readings {

    /// So many copies are kept for the next time.
    private static final int MOST = 1 << 13;

    private final ModelCopy model;
    private final CopiedValues values;
    private final IdentityHashMap<Object, Object> copies = new IdentityHashMap<>();
    private final List<IdentityHashMap<Object, Object>> watched = new ArrayList<>();
    private int watchedCopies;

    /// @param model the class of the protocol
    public Readings(Class<?> model) {
        this.model = new ModelCopy(model);
        values = new CopiedValues(this.model);
    }

    /// The class whose code tells what it reads.
    public Class<?> copyOf(Class<?> type) {
        return model.copyOf(type);
    }

    /// The same value for that code.
    public Object copy(Object value) {
        return copies.computeIfAbsent(value, values::copy);
    }

    /// The same values for that code.
    public List<?> copies(List<?> all) {
        return all.stream().map(this::copy).toList();
    }

    /// Forgets what was read so far.
    public void begin() {
        model.notes.clear();
        if (copies.size() + watchedCopies > MOST) {
            copies.clear();
            watched.clear();
            watchedCopies = 0;
            model.notes.forget();
        }
    }

    /// A copy of which it is noted from now on what is read.
    ///
    /// @param number what the value is known by, a small one
    public Object watch(int number, Object value) {
        while (watched.size() <= number) {
            watched.add(new IdentityHashMap<>());
        }
        return watched.get(number)
                .computeIfAbsent(
                        value,
                        it -> {
                            var copy = values.copy(it);
                            model.notes.watch(number, copy);
                            watchedCopies++;
                            return copy;
                        });
    }

    /// Says that one watched copy became the other in a step, perhaps an equal one.
    public void watchChange(int number, Object before, Object after, boolean equal) {
        model.notes.twins(number, before, after, equal);
    }

    /// Returns false if the code has done something whose result the recorded reads do not
    /// determine, such as an identity comparison.
    public boolean isComplete() {
        return model.notes.isComplete();
    }

    /// What code has read that was given a value and did not look at it.
    public PartsRead nothing() {
        return new PartsRead(model, List.of(Read.NOTHING));
    }

    /// What was read of a watched value, now and before.
    public PartsRead readOf(int number, PartsRead before) {
        return before.and(model.notes.readOf(number));
    }

    /// True when a value was compared with what became of it.
    public boolean wasCompared(int number) {
        return model.notes.wasCompared(number);
    }
}
