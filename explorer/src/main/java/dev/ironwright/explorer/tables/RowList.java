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

/// All rows by their dense ids, whatever they are found by.
///
/// Where a part of the state is another one in nearly every state, so are the rows about it. Those that
/// were not met again are then forgotten with their cells, all but what they count for, and built anew
/// when they are asked for after all.
final class RowList {

    /// So many rows are kept before any is forgotten.
    static final int MANY = 1 << 14;

    /// Rows are forgotten where no more than one of so many was met again.
    private static final int FEW = 8;

    private final Cells cells;
    private final int many;
    private final List<Recent> recent = new ArrayList<>();
    private final Map<RowUse, RowUse> usesOfForgotten = new HashMap<>();
    private RowUse[] forgotten = new RowUse[0];
    private volatile Row[] rows = new Row[64];
    private int count;

    /// The cells of each row, kept only if they are evaluated again on every lookup.
    private final @Nullable Map<Integer, List<LocalCell>> repeated;

    /// A row that was put lately, and what it is found by.
    private record Recent(Row row, List<LocalCell> cells, RowMap map, int a, int b) {}

    /// @param many how many rows are kept before any is forgotten
    RowList(Cells cells, int many) {
        this.cells = cells;
        this.many = many;
        repeated = cells.areCached() ? null : new ConcurrentHashMap<>();
    }

    /// The row of these ids in a map, when it is there.
    @Nullable Row found(RowMap map, int a, int b) {
        var row = map.get(a, b);
        if (row == null) {
            int id = map.id(a, b);
            row = id == PairMap.ABSENT ? null : rows[id];
        }
        if (row != null) {
            row.meet();
            if (repeated != null) {
                cells.repeat(Objects.requireNonNull(repeated.get(row.id)));
            }
        }
        return row;
    }

    /// Puts a row into a map, unless one is there already. Callers hold the lock of the tables.
    Row put(RowMap map, int a, int b, Row.Builder builder) {
        int known = map.id(a, b);
        if (known != PairMap.ABSENT) {
            var there = rows[known];
            return there == null ? putBack(map, a, b, builder, known) : there;
        }
        if (count == rows.length) {
            rows = Arrays.copyOf(rows, 2 * count);
        }
        var row = builder.build(count);
        if (repeated != null) {
            repeated.put(row.id, builder.cells());
        }
        rows[count++] = row;
        map.put(a, b, row);
        if (cells.mayBeForgotten()) {
            recent.add(new Recent(row, builder.cells(), map, a, b));
            if (recent.size() == many) {
                forgetWhatWasNotMet();
            }
        }
        return row;
    }

    private Row putBack(RowMap map, int a, int b, Row.Builder builder, int id) {
        builder.cells().forEach(cells::recall);
        var row = builder.again().build(id);
        rows[id] = row;
        map.put(a, b, row);
        return row;
    }

    @SuppressWarnings("NullAway") // who finds no row here builds it
    private void forgetWhatWasNotMet() {
        long met = recent.stream().filter(each -> each.row.wasMet()).count();
        if (FEW * met <= recent.size()) {
            forgotten = Arrays.copyOf(forgotten, rows.length);
            for (var each : recent) {
                if (!each.row.wasMet()) {
                    var use = each.row.use();
                    forgotten[each.row.id] = usesOfForgotten.computeIfAbsent(use, it -> it);
                    rows[each.row.id] = null;
                    each.map.forget(each.a, each.b);
                    each.cells.forEach(cells::forget);
                }
            }
        }
        recent.clear();
    }

    /// True when a row was there and is no longer.
    boolean isForgotten(int id) {
        return rows[id] == null;
    }

    int size() {
        return count;
    }

    /// What each use of a row counts for.
    RowUse use(int id) {
        var row = rows[id];
        return row == null ? forgotten[id] : row.use();
    }
}
