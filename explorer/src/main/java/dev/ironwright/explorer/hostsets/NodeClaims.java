package dev.ironwright.explorer.hostsets;

import dev.ironwright.explorer.search.ClaimQuery;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.tables.InboxReader;
import dev.ironwright.explorer.tables.Tables;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The checks of all invariants, step claims and goals, with the projections that they share.
final class NodeClaims {

    final Tables tables;
    final Parts parts;
    final Budget budget;

    /// The checks in the order of their kinds, and then of the model's claims.
    final List<ClaimCheck> checks = new ArrayList<>();

    private final Map<List<ClaimQuery.Input>, PartProjection> projections =
            new ConcurrentHashMap<>();
    private final Map<Class<?>, InboxReader> readers = new ConcurrentHashMap<>();

    NodeClaims(Tables tables, Monitor monitor, Parts parts, Budget budget) {
        this.tables = tables;
        this.parts = parts;
        this.budget = budget;
        for (var kind :
                List.of(ClaimQuery.Kind.INVARIANT, ClaimQuery.Kind.STEP, ClaimQuery.Kind.GOAL)) {
            monitor.queries(kind).forEach(it -> checks.add(new ClaimCheck(kind, it, this)));
        }
    }

    PartProjection projectionOf(int part, List<ClaimQuery.Input> inputs) {
        return projections.computeIfAbsent(inputs, it -> new PartProjection(tables, part, it));
    }

    InboxReader readerOf(Class<?> messageType) {
        return readers.computeIfAbsent(messageType, it -> new InboxReader(tables, -1, it));
    }
}
