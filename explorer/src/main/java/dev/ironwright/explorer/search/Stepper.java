package dev.ironwright.explorer.search;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.analysis.Explanations;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.explorer.tables.Values;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.List;

/// Computes the successors of individual states, for replay, simulation and interactive
/// exploration.
///
/// Uses the same transition tables as exhaustive search, but accepts and returns model values.
/// Not thread-safe, and model code runs without a timeout.
public final class Stepper {

    private final Tables tables;
    private final Values values;
    private final Row[] rows;

    public Stepper(Instance instance) {
        tables = new Tables(instance);
        values = new Values(tables);
        rows = new Row[tables.rowsAtMost()];
    }

    /// Returns the distinct initial states, in a deterministic order.
    public List<GlobalState> initial() {
        return tables.initial().stream()
                .map(ImmutableIntArray::copyOf)
                .distinct()
                .map(state -> values.of(state.toArray()))
                .toList();
    }

    /// Returns every transition that is enabled in this state, in a deterministic order.
    ///
    /// @throws dev.ironwright.protocols.model.MistakeException when a step of the model fails
    public List<Trace.Transition> successors(GlobalState state) {
        var ids = values.idsOf(state);
        int rowCount = tables.rowsOf(ids, rows);
        var successors = new ArrayList<Trace.Transition>();
        for (int rowIndex = 0; rowIndex < rowCount; rowIndex++) {
            for (int transition = 0; transition < rows[rowIndex].size(); transition++) {
                var after = new Arrival(tables.width());
                tables.apply(ids, rows[rowIndex], transition, after);
                successors.add(
                        new Trace.Transition(
                                rows[rowIndex].event(transition).step(), values.of(after.state())));
            }
        }
        return successors;
    }

    /// Returns every action that is disabled in this state, with the reason.
    public List<Disabled> disabled(GlobalState state) {
        return new Explanations(tables).disabled(values.idsOf(state));
    }
}
