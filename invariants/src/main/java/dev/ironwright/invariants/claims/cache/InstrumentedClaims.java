package dev.ironwright.invariants.claims.cache;

import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.ClaimEvaluator;
import dev.ironwright.invariants.reading.ReadSet;
import dev.ironwright.invariants.reading.ReadTracker;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.history.Linearizable;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Instrumented copies of a model's claims that record the fields they read.
final class InstrumentedClaims {

    private final Tables transitionTables;
    private final ReadTracker readTracker;
    private final Map<ClaimEvaluator, ClaimEvaluator> instrumentedEvaluators = new HashMap<>();
    private final Map<ProjectionKey, SlotProjection> projections = new HashMap<>();

    private record ProjectionKey(int slot, ReadSet readSet) {}

    InstrumentedClaims(Tables transitionTables) {
        this.transitionTables = transitionTables;
        readTracker = new ReadTracker(transitionTables.instance().model().type());
    }

    /// Returns the projection of a slot's values onto the given fields.
    SlotProjection projection(int slot, ReadSet readSet) {
        assert Thread.holdsLock(transitionTables);
        return projections.computeIfAbsent(
                new ProjectionKey(slot, readSet),
                it -> new SlotProjection(transitionTables, it.slot, it.readSet));
    }

    ReadTracker readTracker() {
        return readTracker;
    }

    /// Returns an evaluator for the instrumented copy of the same claim.
    ClaimEvaluator instrumentedCopyOf(ClaimEvaluator evaluator) {
        assert Thread.holdsLock(transitionTables);
        return instrumentedEvaluators.computeIfAbsent(evaluator, this::createInstrumentedCopy);
    }

    private ClaimEvaluator createInstrumentedCopy(ClaimEvaluator evaluator) {
        var claimType = evaluator.claimType();
        if (claimType.is(Linearizable.class)) {
            throw new IllegalArgumentException(
                    "read tracking does not support the linearizability claim " + claimType.name());
        }
        var instrumentedClass =
                readTracker.instrumentedCopyOf(claimType.record()).asSubclass(Claim.class);
        var quantifierDomains =
                evaluator.domains().stream().<List<?>>map(readTracker::untrackedCopies).toList();
        var components = claimType.components().stream().map(this::forInstrumentedCopy).toList();
        return new ClaimEvaluator(
                transitionTables,
                new ClaimType(instrumentedClass, components, claimType.witness()),
                quantifierDomains);
    }

    /// The switch is exhaustive, because a copy that ranges over no tuple reads no field, and the
    /// cache would then take all states for the same.
    private Component forInstrumentedCopy(Component component) {
        return switch (component) {
            // The evaluator selects these packets by their class, and gets copied messages.
            case Component.QueuedPackets(var message) ->
                    new Component.QueuedPackets(readTracker.typeOfCopies(message));
            // The values of these are selected before they are copied.
            case Component.Hosts _,
                    Component.Packets _,
                    Component.AllHosts _,
                    Component.AllPackets _,
                    Component.AllCopies _,
                    Component.Abstraction _,
                    Component.Inboxes _,
                    Component.Changes _,
                    Component.SharedVariables _,
                    Component.GhostVariables _,
                    Component.TheEnvironment _,
                    Component.TheBounds _,
                    Component.Values _ ->
                    component;
        };
    }
}
