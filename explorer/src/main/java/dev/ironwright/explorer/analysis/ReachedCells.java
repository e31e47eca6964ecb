package dev.ironwright.explorer.analysis;

import dev.ironwright.explorer.direct.ActionCounts;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.model.Cell;

import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;

/// The action evaluations that a search reached. Those that it evaluated directly were only
/// counted, so iterating over all cells then repeats the search with the transition tables.
public final class ReachedCells implements Iterable<Cell> {

    private final Supplier<List<Cell>> cached;
    private final List<ActionCounts> direct;
    private final Supplier<List<Cell>> cellsSupplier;

    /// @param repeatSearch repeats the search without direct evaluation
    public ReachedCells(Tables tables, List<ActionCounts> direct, Runnable repeatSearch) {
        this.direct = List.copyOf(direct);
        if (direct.isEmpty()) {
            cached = tables::cellValues;
            cellsSupplier = cached;
        } else {
            cached = com.google.common.base.Suppliers.memoize(tables::cellValues);
            cellsSupplier =
                    com.google.common.base.Suppliers.memoize(() -> {
                        var _ = cached.get();
                        repeatSearch.run();
                        return tables.cellValues();
                    });
        }
    }

    /// Returns the evaluations that the search cached.
    public List<Cell> cached() {
        return cached.get();
    }

    /// Returns the counters of the direct evaluations, which can repeat an input.
    public List<ActionCounts> direct() {
        return direct;
    }

    @Override
    public Iterator<Cell> iterator() {
        return cellsSupplier.get().iterator();
    }
}
