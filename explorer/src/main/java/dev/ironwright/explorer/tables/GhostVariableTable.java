package dev.ironwright.explorer.tables;

import com.google.common.base.Equivalence;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.ids.Interner;
import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.rows.Event;
import dev.ironwright.explorer.steps.ModelInvoker;
import dev.ironwright.protocols.Change;
import dev.ironwright.protocols.Ghost;
import dev.ironwright.protocols.Ghosts;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// Interns the values of the ghost (history) variables, and caches their update for each step.
final class GhostVariableTable {

    private final Object tablesLock;
    private final boolean isCachingEnabled;
    private final ModelInvoker invoker;
    private final Optional<Ghost<?>> initialGhost;
    private final boolean readsHostState;
    private final Interner ghostInterner;
    private final PairMap nextGhostIds = new PairMap();
    private final Journal journal;
    private final Map<Integer, Event> eventsById = new HashMap<>();
    private UpdateListener updateListener = (_, _) -> {};

    /// @param initialGhost the initial ghost variables, if any
    GhostVariableTable(
            Tables transitionTables,
            ModelInvoker invoker,
            Optional<Ghost<?>> initialGhost,
            Journal journal) {
        tablesLock = transitionTables;
        isCachingEnabled = transitionTables.optimizations().enabled();
        this.journal = journal;
        this.invoker = invoker;
        this.initialGhost = initialGhost;
        readsHostState = Ghosts.readHostState(transitionTables.instance().setup());
        ghostInterner = new Interner("ghost", transitionTables.equivalence());
    }

    /// Interns a value of the ghost variables. The caller must hold the lock on the tables.
    int intern(Object ghostValue) {
        assert Thread.holdsLock(tablesLock);
        return ghostInterner.id(ghostValue);
    }

    Object value(int ghostId) {
        return ghostInterner.value(ghostId);
    }

    /// Indexes a row's events, which the journal refers to by id.
    void indexEvents(Event[] rowEvents) {
        assert Thread.holdsLock(tablesLock);
        for (var event : rowEvents) {
            eventsById.put(event.id(), event);
        }
    }

    /// Returns the event with this id. The caller must hold the lock on the tables.
    Event event(int eventId) {
        assert Thread.holdsLock(tablesLock);
        return Objects.requireNonNull(eventsById.get(eventId));
    }

    /// Returns the acting host's next state if a ghost reads it. Otherwise an event omits it, so
    /// that it does not retain a copy of an interned state.
    Optional<Object> observedResult(Outcome.Move<?> move) {
        return readsHostState ? Optional.of(move.next()) : Optional.empty();
    }

    Interner interner() {
        return ghostInterner;
    }

    long hashOf(int ghostId) {
        return ghostInterner.word(ghostId);
    }

    /// Returns the fingerprint delta that an event causes through the ghost variables.
    long fingerprintDelta(int ghostId, Event event) {
        return hashOf(ghostIdAfter(ghostId, event)) - hashOf(ghostId);
    }

    /// Returns the id of the ghost variables after an event.
    int ghostIdAfter(int ghostId, Event event) {
        int cachedId = nextGhostIds.get(ghostId, event.id());
        return cachedId == PairMap.ABSENT || !isCachingEnabled
                ? computeGhostIdAfter(ghostId, event)
                : cachedId;
    }

    /// A listener called when a step is first applied to a given value of the ghost variables.
    @FunctionalInterface
    interface UpdateListener {
        void onGhostUpdate(int ghostId, Event event);
    }

    void setUpdateListener(UpdateListener listener) {
        updateListener = listener;
    }

    private int computeGhostIdAfter(int ghostId, Event event) {
        synchronized (tablesLock) {
            int cachedId = nextGhostIds.get(ghostId, event.id());
            if (cachedId != PairMap.ABSENT && isCachingEnabled) {
                return cachedId;
            }
            int nextGhostId =
                    switch (event.step()) {
                        case Step.Taken actionStep -> ghostIdAfter(ghostId, actionStep, event);
                        case Step.Shared _, Step.Environmental _ -> ghostId;
                    };
            if (cachedId == PairMap.ABSENT) {
                nextGhostIds.put(ghostId, event.id(), nextGhostId);
                journal.record(
                        Journal.EntryKind.GHOST,
                        ghostId,
                        event.id(),
                        0,
                        ghostInterner.word(nextGhostId));
                updateListener.onGhostUpdate(ghostId, event);
            }
            return nextGhostId;
        }
    }

    private int ghostIdAfter(int ghostId, Step.Taken actionStep, Event event) {
        if (initialGhost.isEmpty()) {
            return ghostId;
        }
        var before = event.moved().orElseThrow();
        var host =
                new Change<>(
                        actionStep.host(),
                        before,
                        readsHostState ? event.next().orElseThrow() : before);
        var ghost = ghostInterner.value(ghostId);
        try {
            var next = invoker.observe(initialGhost.get(), ghost, actionStep, host);
            return Equivalence.identity().equivalent(next, ghost)
                    ? ghostId
                    : ghostInterner.id(next);
        } catch (MistakeException e) {
            var errorSite =
                    e.mistake().site().member().isEmpty()
                            ? Mistake.Site.of(Ghosts.in(ghost).getFirst().getClass(), "after")
                            : e.mistake().site();
            throw new MistakeException(
                    new Mistake(
                            e.mistake().kind(),
                            errorSite,
                            e.mistake().what(),
                            e.mistake().usualCause()),
                    e);
        }
    }
}
