package dev.ironwright.explorer.direct;

import dev.ironwright.explorer.direct.UncachedStepEvaluator.MalformedOutcomeException;
import dev.ironwright.explorer.ids.FastValueHasher.UnhashableValueException;
import dev.ironwright.explorer.rows.Event;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.rows.RowSource;
import dev.ironwright.explorer.rows.UncachedTransitions;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.model.MistakeException;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/// The transitions of one fully interned state, with their events, in the order of [Tables#rowsOf].
/// Steps that read a direct slot are evaluated without building rows. Not thread-safe.
public final class StateTransitions {
    private final Tables tables;
    private final SlotInterningPolicy policy;
    private final @Nullable DirectEvaluation direct;
    private final Row[] rowBuffer;
    private int[] state = {};

    /// The row of each transition, or null if it was evaluated directly.
    private @Nullable Row[] rows = new Row[32];

    /// The index of each transition in its row, or among the evaluated ones.
    private int[] indexes = new int[32];

    private int size;

    private final class DirectEvaluation {
        final UninternedSlotValues values;
        final UncachedStepEvaluator evaluator;
        final List<Event> events;
        UncachedTransitions transitions;
        List<RowSource> sources = List.of();
        @Nullable DirectSource[] directSources = {};
        int knownSlotCount;

        DirectEvaluation(int[] directSlots) {
            values = new UninternedSlotValues(tables, policy, directSlots);
            var counters = ActionOutcomeCounters.forAllActions(tables.instance());
            evaluator = new UncachedStepEvaluator(tables, values, counters, null);
            events = evaluator.describeTransitions();
            transitions = evaluator.transitionsBuilder().build();
        }

        void addTransitions() {
            if (knownSlotCount != tables.slots()) {
                knownSlotCount = tables.slots();
                sources = tables.rowSources();
                directSources = new DirectSource[sources.size()];
                for (int i = 0; i < directSources.length; i++) {
                    directSources[i] = evaluator.directSourceOf(sources.get(i));
                }
            }
            events.clear();
            evaluator.transitionsBuilder().clear();
            values.releaseTemporaryIds();
            var directState = state.clone();
            values.loadInternedState(directState);
            for (int i = 0; i < directSources.length; i++) {
                var source = directSources[i];
                if (source == null) {
                    addRow(sources.get(i).row(state));
                } else if (source.rows().applies(state)) {
                    int first = events.size();
                    evaluator.evaluateActions(source, directState);
                    for (int index = first; index < events.size(); index++) {
                        add(null, index);
                    }
                }
            }
            transitions = evaluator.transitionsBuilder().build();
        }
    }

    /// @param directSlots the policy's choice, which may be empty
    public StateTransitions(Tables tables, SlotInterningPolicy policy, int[] directSlots) {
        this.tables = tables;
        this.policy = policy;
        rowBuffer = new Row[tables.rowsAtMost()];
        direct = directSlots.length == 0 ? null : new DirectEvaluation(directSlots);
    }

    /// Finds the transitions of a state, including those that stutter, and returns their number.
    /// The state must not be modified while they are in use.
    ///
    /// @throws MistakeException if an action fails
    public int load(int[] internedState) {
        state = internedState;
        size = 0;
        if (direct == null || policy.mayHaveMergedStates()) {
            return loadRows();
        }
        try {
            direct.addTransitions();
            return size;
        } catch (UnhashableValueException | MalformedOutcomeException _) {
            policy.markPossibleStateMerge();
            return loadRows();
        }
    }

    private int loadRows() {
        size = 0;
        int rowCount = tables.rowsOf(state, rowBuffer);
        for (int i = 0; i < rowCount; i++) {
            addRow(rowBuffer[i]);
        }
        return size;
    }

    private void addRow(@Nullable Row row) {
        for (int i = 0; row != null && i < row.size(); i++) {
            add(row, i);
        }
    }

    private void add(@Nullable Row row, int index) {
        if (size == rows.length) {
            rows = Arrays.copyOf(rows, 2 * size);
            indexes = Arrays.copyOf(indexes, 2 * size);
        }
        rows[size] = row;
        indexes[size++] = index;
    }

    /// Returns what a transition adds to the fingerprint, which is 0 if it stutters.
    public long fingerprintDelta(int i) {
        var row = rows[i];
        return row != null
                ? tables.change(state, row, indexes[i])
                : Objects.requireNonNull(direct).transitions.change(indexes[i]);
    }

    /// Returns the event of a transition. It has an id only if it comes from the tables.
    public Event event(int i) {
        var row = rows[i];
        return row != null
                ? row.event(indexes[i])
                : Objects.requireNonNull(direct).events.get(indexes[i]);
    }

    /// Fills in the state after a transition, and interns its values.
    public void apply(int i, Arrival successor) {
        var row = rows[i];
        if (row != null) {
            tables.apply(state, row, indexes[i], successor);
            return;
        }
        var evaluated = Objects.requireNonNull(direct).transitions;
        var interned = new UncachedTransitions.Builder();
        interned.beginTransition(evaluated.action(indexes[i]));
        for (int write = 0; write < evaluated.writeCount(indexes[i]); write++) {
            int slot = evaluated.writtenSlot(indexes[i], write);
            int id = evaluated.writtenValueId(indexes[i], write);
            interned.addSlotWrite(
                    slot,
                    direct.values.isDirect(slot) ? direct.values.internedIdOf(slot, id) : id,
                    0);
        }
        tables.apply(state, interned.build(), 0, successor);
    }
}
