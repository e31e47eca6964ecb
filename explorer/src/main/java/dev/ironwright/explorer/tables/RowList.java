package dev.ironwright.explorer.tables;

import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.rows.LocalCell;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.rows.RowMap;
import dev.ironwright.explorer.rows.RowUse;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/// Stores all transition-table rows by id, and evicts rows that are not reused.
///
/// If a state component differs in almost every state, caching its transitions only wastes
/// memory. An evicted row retains its id and coverage data, and is rebuilt on demand.
final class RowList {

    /// The number of new rows between eviction passes.
    static final int MANY = 1 << 14;

    /// Eviction happens only if at most one in this many recent rows was reused.
    private static final int REUSED_ONE_IN = 8;

    private final Cells cells;
    private final int evictionInterval;
    private final List<Recent> recentRows = new ArrayList<>();
    private final Map<RowUse, RowUse> usesOfEvicted = new HashMap<>();
    private RowUse[] evictedRowUses = new RowUse[0];
    private volatile Row[] rows = new Row[64];
    private int count;

    /// The cells of each row, kept only if they are evaluated again on every lookup.
    private final @Nullable Map<Integer, List<LocalCell>> cellsToRepeat;

    /// A recently added transition-table row and its map key, kept as a candidate for eviction.
    private record Recent(Row row, List<LocalCell> cells, RowMap map, int a, int b) {}

    /// @param evictionInterval the number of new rows between eviction passes
    RowList(Cells stepCache, int evictionInterval) {
        this.cells = stepCache;
        this.evictionInterval = evictionInterval;
        cellsToRepeat = stepCache.areCached() ? null : new ConcurrentHashMap<>();
    }

    /// Returns the row for these ids, or null if it is absent or evicted.
    @Nullable Row lookup(RowMap map, int a, int b) {
        var row = map.get(a, b);
        if (row == null) {
            int id = map.id(a, b);
            row = id == PairMap.ABSENT ? null : rows[id];
        }
        if (row != null) {
            row.meet();
            if (cellsToRepeat != null) {
                cells.repeat(Objects.requireNonNull(cellsToRepeat.get(row.id)));
            }
        }
        return row;
    }

    /// Builds a row and adds it to a map, or returns the row that the map already has. The
    /// caller must hold the lock on the tables.
    Row put(RowMap map, int a, int b, Row.Builder builder) {
        assert cells.holdsLock();
        int existingId = map.id(a, b);
        if (existingId != PairMap.ABSENT) {
            var existingRow = rows[existingId];
            return existingRow == null ? restore(map, a, b, builder, existingId) : existingRow;
        }
        if (count == rows.length) {
            rows = Arrays.copyOf(rows, 2 * count);
        }
        var row = builder.build(count);
        if (cellsToRepeat != null) {
            cellsToRepeat.put(row.id, builder.cells());
        }
        rows[count++] = row;
        map.put(a, b, row);
        if (cells.mayEvict()) {
            recentRows.add(new Recent(row, builder.cells(), map, a, b));
            if (recentRows.size() == evictionInterval) {
                evictUnused();
            }
        }
        return row;
    }

    private Row restore(RowMap map, int a, int b, Row.Builder builder, int id) {
        assert isEvicted(id);
        builder.cells().forEach(cells::restoreEvicted);
        var row = builder.again().build(id);
        rows[id] = row;
        map.put(a, b, row);
        return row;
    }

    @SuppressWarnings("NullAway") // null marks an evicted row
    private void evictUnused() {
        assert cells.holdsLock();
        long reusedCount = recentRows.stream().filter(each -> each.row.wasMet()).count();
        if (REUSED_ONE_IN * reusedCount <= recentRows.size()) {
            evictedRowUses = Arrays.copyOf(evictedRowUses, rows.length);
            for (var recentRow : recentRows) {
                if (!recentRow.row.wasMet()) {
                    var rowUse = recentRow.row.use();
                    evictedRowUses[recentRow.row.id] =
                            usesOfEvicted.computeIfAbsent(rowUse, it -> it);
                    rows[recentRow.row.id] = null;
                    recentRow.map.forget(recentRow.a, recentRow.b);
                    recentRow.cells.forEach(cells::evict);
                }
            }
        }
        recentRows.clear();
    }

    boolean isEvicted(int id) {
        return rows[id] == null;
    }

    int size() {
        return count;
    }

    /// Returns the coverage that each use of a row contributes.
    RowUse use(int id) {
        assert cells.holdsLock();
        var row = rows[id];
        return row == null ? evictedRowUses[id] : row.use();
    }
}
