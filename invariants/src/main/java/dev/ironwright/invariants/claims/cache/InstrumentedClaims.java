package dev.ironwright.invariants.claims.cache;

import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.ClaimEvaluator;
import dev.ironwright.invariants.reading.ReadSet;
import dev.ironwright.invariants.reading.ReadTracker;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.history.Linearizable;
import dev.ironwright.protocols.model.ClaimType;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Instrumented copies of a model's claims that record the fields they read.
final class InstrumentedClaims {

    private final Tables tables;
    private final ReadTracker readTracker;
    private final Map<ClaimEvaluator, ClaimEvaluator> copies = new HashMap<>();
    private final Map<ProjectionKey, SlotProjection> projections = new HashMap<>();

    private record ProjectionKey(int slot, ReadSet read) {}

    InstrumentedClaims(Tables tables) {
        this.tables = tables;
        readTracker = new ReadTracker(tables.instance().model().type());
    }

    /// Returns the projection of a slot's values onto the given fields.
    SlotProjection projection(int slot, ReadSet read) {
        assert Thread.holdsLock(tables);
        return projections.computeIfAbsent(
                new ProjectionKey(slot, read), it -> new SlotProjection(tables, it.slot, it.read));
    }

    ReadTracker readTracker() {
        return readTracker;
    }

    /// Returns an evaluator for the instrumented copy of the same claim.
    ClaimEvaluator copyOf(ClaimEvaluator evaluator) {
        assert Thread.holdsLock(tables);
        return copies.computeIfAbsent(evaluator, this::copy);
    }

    private ClaimEvaluator copy(ClaimEvaluator evaluator) {
        var type = evaluator.type();
        if (type.is(Linearizable.class)) {
            throw new IllegalArgumentException(
                    "read tracking does not support the linearizability claim " + type.name());
        }
        var record = readTracker.copyOf(type.record()).asSubclass(Claim.class);
        var domains = evaluator.domains().stream().<List<?>>map(readTracker::copies).toList();
        return new ClaimEvaluator(
                tables, new ClaimType(record, type.components(), type.witness()), domains);
    }
}
