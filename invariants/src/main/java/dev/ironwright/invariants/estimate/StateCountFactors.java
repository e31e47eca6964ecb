package dev.ironwright.invariants.estimate;

import dev.ironwright.explorer.ids.StableHash;
import dev.ironwright.explorer.internal.simulation.DistinctCounter;
import dev.ironwright.explorer.tables.Tables;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReferenceArray;

/// Estimates the factor by which each field and message type multiplies the number of states,
/// by counting the states that remain distinct when it is ignored.
public final class StateCountFactors {

    /// The sample of each counter, which estimates larger counts with an error of about 1%.
    private static final int SAMPLE_SIZE = 16_000;

    private final Tables transitionTables;
    private final AtomicReferenceArray<FieldOmittingHasher> hashersBySlot;
    private final Map<String, Integer> fieldIndices = new LinkedHashMap<>();
    private final DistinctCounter allStatesSketch = new DistinctCounter(SAMPLE_SIZE);
    private volatile List<DistinctCounter> sketchesWithoutField = List.of();

    public StateCountFactors(Tables transitionTables) {
        this.transitionTables = transitionTables;
        hashersBySlot = new AtomicReferenceArray<>(transitionTables.width());
    }

    /// Counts a newly found state.
    public void countState(int[] state) {
        var valueHashes = new FieldOmittingHasher.ValueHash[transitionTables.slots()];
        long stateHash = 0;
        for (int slot = 0; slot < valueHashes.length; slot++) {
            valueHashes[slot] = hasherOf(slot).hashOf(state[slot]);
            stateHash += valueHashes[slot].hash();
        }
        var sketches = sketchesWithoutField;
        var omissionDeltas = new long[sketches.size()];
        for (var valueHash : valueHashes) {
            for (int i = 0; i < valueHash.fieldIndices().length(); i++) {
                omissionDeltas[valueHash.fieldIndices().get(i)] +=
                        valueHash.omissionDeltas().get(i);
            }
        }
        for (int fieldIndex = 0; fieldIndex < omissionDeltas.length; fieldIndex++) {
            sketches.get(fieldIndex)
                    .addConcurrently(StableHash.mix(stateHash + omissionDeltas[fieldIndex]));
        }
        allStatesSketch.addConcurrently(StableHash.mix(stateHash));
    }

    private FieldOmittingHasher hasherOf(int slot) {
        var cachedHasher = hashersBySlot.get(slot);
        if (cachedHasher != null) {
            return cachedHasher;
        }
        hashersBySlot.compareAndSet(
                slot, null, new FieldOmittingHasher(transitionTables, slot, this::fieldIndexOf));
        return hashersBySlot.get(slot);
    }

    /// Returns the index of the counter that counts distinct states while ignoring
    /// the named field or message type. A missing counter is created as a copy of the counter
    /// of all states, because the field did not occur in any earlier state.
    private int fieldIndexOf(String fieldName) {
        synchronized (fieldIndices) {
            var cachedIndex = fieldIndices.get(fieldName);
            if (cachedIndex != null) {
                return cachedIndex;
            }
            var extendedSketches = new ArrayList<>(sketchesWithoutField);
            extendedSketches.add(allStatesSketch.copy());
            sketchesWithoutField = List.copyOf(extendedSketches);
            fieldIndices.put(fieldName, extendedSketches.size() - 1);
            return extendedSketches.size() - 1;
        }
    }

    /// Returns the factor, at least 1, by which each part multiplies the number of states.
    public Map<String, Double> factorsByField() {
        var factorsByField = new TreeMap<String, Double>();
        synchronized (fieldIndices) {
            double distinctStateCount = (double) allStatesSketch.count();
            fieldIndices.forEach((fieldName, fieldIndex) -> {
                double factor =
                        distinctStateCount
                                / Math.max(1, sketchesWithoutField.get(fieldIndex).count());
                factorsByField.put(fieldName, Math.max(1, factor));
            });
        }
        return factorsByField;
    }
}
