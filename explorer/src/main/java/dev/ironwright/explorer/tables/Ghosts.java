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
    private final ModelInvoker invoker;
    private final Optional<Ghost<?>> initial;
    private final Interner values;
    private final PairMap after = new PairMap();
    private final Journal journal;
    private final Map<Integer, Event> events = new HashMap<>();
    private Update onUpdate = (_, _) -> {};

    /// @param initial the initial ghost variables, if any
    Ghosts(Tables tables, ModelInvoker invoker, Optional<Ghost<?>> initial, Journal journal) {
        lock = tables;
        cached = tables.optimizations().enabled();
        this.journal = journal;
        this.invoker = invoker;
        this.initial = initial;
        values = new Interner("ghost", StateEquivalence.of(tables.instance().model()));
    }

    /// Interns a value of the ghost variables. The caller must hold the lock on the tables.
    int id(Object value) {
        assert Thread.holdsLock(lock);
        return values.id(value);
    }

    Object value(int id) {
        return values.value(id);
    }

    /// Indexes a row's events, which the journal refers to by id.
    void indexEvents(Event[] rowEvents) {
        assert Thread.holdsLock(lock);
        for (var event : rowEvents) {
            events.put(event.id(), event);
        }
    }

    /// Returns the event with this id. The caller must hold the lock on the tables.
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

    /// Returns the fingerprint delta that an event causes through the ghost variables.
    long change(int ghost, Event event) {
        return word(after(ghost, event)) - word(ghost);
    }

    /// Returns the id of the ghost variables after an event.
    int after(int ghost, Event event) {
        int cachedId = after.get(ghost, event.id());
        return cachedId == PairMap.ABSENT || !cached ? compute(ghost, event) : cachedId;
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
            int cachedId = after.get(ghost, event.id());
            if (cachedId != PairMap.ABSENT && cached) {
                return cachedId;
            }
            int next =
                    switch (event.step()) {
                        case Step.Taken actionStep -> after(ghost, actionStep);
                        case Step.Shared _, Step.Environmental _ -> ghost;
                    };
            if (cachedId == PairMap.ABSENT) {
                after.put(ghost, event.id(), next);
                journal.record(Journal.EntryKind.GHOST, ghost, event.id(), 0, values.word(next));
                onUpdate.of(ghost, event);
            }
            return next;
        }
    }

    private int after(int ghost, Step.Taken actionStep) {
        return initial.isPresent() && invoker.sees(initial.get(), actionStep)
                ? applyStep((Ghost<?>) values.value(ghost), actionStep)
                : ghost;
    }

    private int applyStep(Ghost<?> ghost, Step.Taken actionStep) {
        try {
            return values.id(invoker.observe(ghost, actionStep));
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
