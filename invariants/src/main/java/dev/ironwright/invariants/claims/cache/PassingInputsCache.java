package dev.ironwright.invariants.claims.cache;

import dev.ironwright.explorer.ids.StableHash;
import dev.ironwright.invariants.claims.ObservedPart;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicReferenceArray;

/// Recent inputs with which several claim groups have all passed, so that one lookup precedes
/// theirs. It is direct-mapped and compares all ids. Thread-safe without a lock.
final class PassingInputsCache {
    private static final int CAPACITY = 1 << 12;

    private final ObservedPart[] parts;
    private final AtomicReferenceArray<int @Nullable []> entries =
            new AtomicReferenceArray<>(CAPACITY);

    /// @param parts all parts that the groups read
    PassingInputsCache(ObservedPart[] parts) {
        this.parts = parts;
    }

    int[] inputsIn(int[] before, int[] state) {
        var inputs = new int[parts.length];
        for (int i = 0; i < inputs.length; i++) {
            inputs[i] = parts[i].valueId(before, state);
        }
        return inputs;
    }

    boolean contains(int[] inputs) {
        return Arrays.equals(inputs, entries.getAcquire(bucketOf(inputs)));
    }

    void add(int[] inputs) {
        entries.setRelease(bucketOf(inputs), inputs);
    }

    private static int bucketOf(int[] inputs) {
        long hash = 0;
        for (int id : inputs) {
            hash = 1_000_003 * hash + id;
        }
        return (int) StableHash.mix(hash) & CAPACITY - 1;
    }
}
