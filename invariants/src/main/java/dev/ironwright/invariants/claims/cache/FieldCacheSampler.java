package dev.ironwright.invariants.claims.cache;

import dev.ironwright.explorer.tables.Arrival;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/// Evaluates the original claims on a sample of the steps that the field cache has passed, with or
/// without assertions. The cache relies on instrumented copies, which may have read other fields.
final class FieldCacheSampler {

    private static final int SAMPLES_PER_DOUBLING = 32;
    private static final int MIN_SAMPLE_GAP = 64;
    private static final int GROUPS_PER_SAMPLE = 4;

    private final AtomicInteger nextGroupIndex = new AtomicInteger();

    /// Returns false if the step is sampled and an original claim fails after it.
    boolean confirmsStep(Arrival successor, int[] stateBefore, ClaimGroup[] groups) {
        // Each doubling of a thread's step count adds the same number of samples.
        long stepCount = successor.stepCount();
        return stepCount % MIN_SAMPLE_GAP != 0
                || stepCount % Math.max(1, Long.highestOneBit(stepCount) / SAMPLES_PER_DOUBLING)
                        != 0
                || nextGroupsHold(stateBefore, successor.state(), groups);
    }

    private boolean nextGroupsHold(int[] stateBefore, int[] stateVector, ClaimGroup[] groups) {
        var trackedGroups = Stream.of(groups).filter(ClaimGroup::isKeyedByReads).toList();
        for (int i = 0; i < Math.min(GROUPS_PER_SAMPLE, trackedGroups.size()); i++) {
            int groupIndex = Math.floorMod(nextGroupIndex.getAndIncrement(), trackedGroups.size());
            if (!trackedGroups.get(groupIndex).holdsInOriginalClaims(stateBefore, stateVector)) {
                return false;
            }
        }
        return true;
    }
}
