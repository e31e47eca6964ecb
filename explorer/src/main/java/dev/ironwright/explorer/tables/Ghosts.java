package dev.ironwright.explorer.tables;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.equivalence.StateEquivalence;
import dev.ironwright.explorer.ids.Interner;
import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.rows.Event;
import dev.ironwright.explorer.steps.ModelInvoker;
import dev.ironwright.protocols.Ghost;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// Interns the values of the ghost (history) variables, and caches their update for each step.
final class Ghosts {

    private final Object lock;
    private final boolean cached;
    private final ModelInvoker steps;
    private final Optional<Ghost<?>> first;
    private final Interner values;
    private final PairMap after = new PairMap();
    private final Journal journal;
    private final Map<Integer, Event> events = new HashMap<>();
    private Update onUpdate = (_, _) -> {};

    /// @param first the initial ghost variables, if any
    Ghosts(Tables tables, ModelInvoker steps, Optional<Ghost<?>> first, Journal journal) {
        lock = tables;
        cached = tables.optimizations().enabled();
        this.journal = journal;
        this.steps = steps;
        this.first = first;
        values = new Interner("ghost", StateEquivalence.of(tables.instance().model()));
    }

    /// Callers hold the lock.
    int id(Object value) {
        assert Thread.holdsLock(lock);
        return values.id(value);
    }

    Object value(int id) {
        return values.value(id);
    }

    /// Indexes a row's events, which the journal refers to by id.
    void remember(Event[] ofRow) {
        assert Thread.holdsLock(lock);
        for (var event : ofRow) {
            events.put(event.id(), event);
        }
    }

    /// The event with this id. Callers hold the lock.
    Event event(int id) {
        assert Thread.holdsLock(lock);
        return Objects.requireNonNull(events.get(id));
    }

    Interner values() {
        return values;
    }

    long word(int id) {
        return values.word(id);
    }

    /// The difference in fingerprint that an event makes.
    long change(int ghost, Event event) {
        return word(after(ghost, event)) - word(ghost);
    }

    /// The ghost variables after an event.
    int after(int ghost, Event event) {
        int known = after.get(ghost, event.id());
        return known == PairMap.ABSENT || !cached ? compute(ghost, event) : known;
    }

    /// A listener called when a step is first applied to a given value of the ghost variables.
    @FunctionalInterface
    interface Update {
        void of(int ghost, Event event);
    }

    void onUpdate(Update listener) {
        onUpdate = listener;
    }

    private int compute(int ghost, Event event) {
        synchronized (lock) {
            int known = after.get(ghost, event.id());
            if (known != PairMap.ABSENT && cached) {
                return known;
            }
            int next =
                    switch (event.step()) {
                        case Step.Taken taken -> after(ghost, taken);
                        case Step.Shared _, Step.Environmental _ -> ghost;
                    };
            if (known == PairMap.ABSENT) {
                after.put(ghost, event.id(), next);
                journal.found(Journal.Question.GHOST, ghost, event.id(), 0, values.word(next));
                onUpdate.of(ghost, event);
            }
            return next;
        }
    }

    private int after(int ghost, Step.Taken taken) {
        return first.isPresent() && steps.sees(first.get(), taken)
                ? observed((Ghost<?>) values.value(ghost), taken)
                : ghost;
    }

    private int observed(Ghost<?> ghost, Step.Taken taken) {
        try {
            return values.id(steps.observe(ghost, taken));
        } catch (MistakeException e) {
            var site =
                    e.mistake().site().member().isEmpty()
                            ? Mistake.Site.of(ghost.getClass(), "after")
                            : e.mistake().site();
            throw new MistakeException(
                    new Mistake(
                            e.mistake().kind(), site, e.mistake().what(), e.mistake().usualCause()),
                    e);
        }
    }
}
