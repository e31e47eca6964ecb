package dev.ironwright.explorer.hostsets;

import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/// Caches the [LocalGraph] of each part and context, and holds what they share. Thread-safe.
final class LocalGraphs {

    /// The number of cached states beyond which the graphs are dropped.
    private static final int MAX_CACHED_STATES = 1 << 18;

    final Tables tables;
    final Parts parts;
    final Constraints constraints;
    final Budget budget;

    /// Whether step claims need the moves.
    final boolean keepsMoves;

    private final List<Map<IdVector, LocalGraph>> graphsByPart;
    private final Map<LocalSet, LocalSet> sets = new ConcurrentHashMap<>();
    private final PairMap usedRows = new PairMap();
    private final LongAdder cachedStates = new LongAdder();

    @SuppressWarnings("ThreadLocalUsage") // The threads end with the search.
    private final ThreadLocal<Arrival> successorBuffers;

    LocalGraphs(
            Tables tables,
            Parts parts,
            Constraints constraints,
            Budget budget,
            boolean keepsMoves) {
        this.tables = tables;
        this.parts = parts;
        this.constraints = constraints;
        this.budget = budget;
        this.keepsMoves = keepsMoves;
        graphsByPart =
                Stream.<Map<IdVector, LocalGraph>>generate(ConcurrentHashMap::new)
                        .limit(parts.count())
                        .toList();
        successorBuffers = ThreadLocal.withInitial(() -> new Arrival(tables.width()));
    }

    LocalGraph at(int part, IdVector centre) {
        return graphsByPart
                .get(part)
                .computeIfAbsent(
                        parts.contextOf(part, centre), it -> new LocalGraph(this, part, it));
    }

    LocalSet intern(LocalSet.Builder elements) {
        var set = elements.build();
        var known = sets.get(set);
        return known != null ? known : sets.computeIfAbsent(set, it -> it);
    }

    Arrival successorBuffer() {
        return successorBuffers.get();
    }

    void countState() {
        cachedStates.increment();
    }

    /// Drops the graphs if they have become large. Packets accumulate, so most contexts never
    /// recur.
    void evictIfLarge() {
        if (cachedStates.sum() > tables.optimizations().threshold(MAX_CACHED_STATES, 16)) {
            graphsByPart.forEach(Map::clear);
            cachedStates.reset();
        }
    }

    void markUsed(Row row) {
        if (usedRows.get(row.id, 0) == PairMap.ABSENT) {
            synchronized (usedRows) {
                if (usedRows.get(row.id, 0) == PairMap.ABSENT) {
                    usedRows.put(row.id, 0, 0);
                }
            }
        }
    }

    /// Reports the id of each row that a reached state uses.
    void forEachUsedRow(IntConsumer action) {
        synchronized (usedRows) {
            usedRows.forEach((row, _, _) -> action.accept(row));
        }
    }
}
