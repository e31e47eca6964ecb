package dev.ironwright.explorer.search;

import dev.ironwright.explorer.direct.ActionCounts;
import dev.ironwright.explorer.direct.DirectPolicy;
import dev.ironwright.explorer.direct.DirectSteps;
import dev.ironwright.explorer.direct.DirectSteps.MalformedOutcomeException;
import dev.ironwright.explorer.direct.DirectValues;
import dev.ironwright.explorer.ids.PlainHash.NotPlainException;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.rows.StepInput;
import dev.ironwright.explorer.store.Chunk;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.model.MistakeException;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/// Evaluates the steps that read a direct slot, and finds all others in the transition tables.
final class DirectSuccessors implements SuccessorFinder {

    private final Tables tables;
    private final DirectPolicy policy;
    private final DirectValues values;
    private final DirectSteps steps;
    private final TableSuccessors tableSuccessors;
    private RowLookup[] lookups = {};

    /// For each lookup, the input of its steps if they are evaluated directly.
    private @Nullable StepInput[] inputs = {};

    DirectSuccessors(
            Tables tables,
            DirectPolicy policy,
            DirectValues values,
            TableSuccessors tableSuccessors,
            List<ActionCounts> counts) {
        this.tables = tables;
        this.policy = policy;
        this.values = values;
        this.tableSuccessors = tableSuccessors;
        steps = new DirectSteps(tables, values, counts);
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public void begin(Chunk chunk) {
        if (lookups != tableSuccessors.lookups()) {
            lookups = tableSuccessors.lookups();
            inputs = new StepInput[lookups.length];
            for (int i = 0; i < lookups.length; i++) {
                var source = lookups[i].source();
                if (IntStream.of(values.slots()).anyMatch(source::reads)) {
                    inputs[i] = Objects.requireNonNull(source.input());
                }
            }
        }
    }

    @Override
    public boolean find(Chunk chunk, int index, int[] state, EnabledMoves into) {
        tables.toIds(state);
        try {
            values.load(chunk, index, state);
        } catch (NotPlainException _) {
            policy.fail();
            return false;
        }
        try {
            find(state, into);
            return true;
        } catch (NotPlainException | MalformedOutcomeException _) {
            evaluateInTables(state);
            policy.fail();
            return false;
        } catch (MistakeException e) {
            if (e.mistake().site().action().isEmpty()) {
                evaluateInTables(state);
            }
            throw e;
        }
    }

    private void find(int[] state, EnabledMoves into) {
        var moves = steps.moves();
        moves.clear();
        for (int i = 0; i < lookups.length; i++) {
            var input = inputs[i];
            var source = lookups[i].source();
            if (input == null) {
                if (!moves.isEmpty()) {
                    into.add(moves.build());
                }
                lookups[i].add(state, into);
            } else if (source.applies(state)) {
                steps.evaluate(input, source.host(), state);
            }
        }
        if (!moves.isEmpty()) {
            into.add(moves.build());
        }
    }

    /// Evaluates the state's actions again through the transition tables. Unlike the fast
    /// path, the tables throw a detailed error if an action's result is invalid.
    private void evaluateInTables(int[] state) {
        var _ = tables.rowsOf(values.interned(state), new Row[tables.rowsAtMost()]);
    }

    @Override
    public StateSink sink(Frontier.Writer writer) {
        var slots = values.slots();
        var packedState = new int[Math.max(tables.width(), tables.packetBits().width())];
        var attachedValues = new Object[slots.length];
        return new StateSink() {
            @Override
            public long add(long fingerprint, long sleepSet, int[] state, int slotsInUse) {
                System.arraycopy(state, 0, packedState, 0, slotsInUse);
                for (int i = 0; i < slots.length; i++) {
                    attachedValues[i] = values.value(slots[i], state[slots[i]]);
                    packedState[slots[i]] = 0;
                }
                long number = writer.add(fingerprint, sleepSet, packedState, slotsInUse);
                writer.attach(slots, attachedValues);
                return number;
            }

            @Override
            public void reachedFrom(long from, int ordinal) {
                writer.reachedFrom(from, ordinal);
            }
        };
    }

    @Override
    public int[] interned(int[] state) {
        return values.interned(state);
    }

    @Override
    public void release() {
        values.release();
    }
}
