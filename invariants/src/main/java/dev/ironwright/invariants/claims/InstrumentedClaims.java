package dev.ironwright.invariants.claims;

import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.reading.ReadSet;
import dev.ironwright.invariants.reading.ReadTracker;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.history.Linearizable;
import dev.ironwright.protocols.model.ClaimType;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Instrumented copies of a model's claims that record the fields they read. Callers must hold
/// the lock on the tables.
final class InstrumentedClaims {

    private final Tables tables;
    private final ReadTracker readings;
    private final Map<ClaimEvaluator, ClaimEvaluator> copies = new HashMap<>();
    private final Map<Seen, SlotProjection> seen = new HashMap<>();

    private record Seen(int slot, ReadSet read) {}

    InstrumentedClaims(Tables tables) {
        this.tables = tables;
        readings = new ReadTracker(tables.instance().model().type());
    }

    /// Returns the projection of a slot's values onto the given fields.
    SlotProjection seen(int slot, ReadSet read) {
        return seen.computeIfAbsent(
                new Seen(slot, read), it -> new SlotProjection(tables, it.slot, it.read));
    }

    ReadTracker readings() {
        return readings;
    }

    /// Returns an evaluator for the instrumented copy of the same claim.
    ClaimEvaluator copyOf(ClaimEvaluator evaluator) {
        return copies.computeIfAbsent(evaluator, this::copy);
    }

    private ClaimEvaluator copy(ClaimEvaluator evaluator) {
        var type = evaluator.type();
        if (type.is(Linearizable.class)) {
            throw new IllegalArgumentException(
                    "read tracking does not support the linearizability claim " + type.name());
        }
        var record = readings.copyOf(type.record()).asSubclass(Claim.class);
        var domains = evaluator.domains().stream().<List<?>>map(readings::copies).toList();
        return new ClaimEvaluator(
                tables, new ClaimType(record, type.components(), type.witness()), domains);
    }
}
