package dev.ironwright.explorer.symbolic;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Assigns consecutive ids to distinct sequences of ints. The empty sequence has id 0.
final class IntSequenceInterner {
    private final List<int[]> sequencesById = new ArrayList<>();
    private final Map<SequenceKey, Integer> idsBySequence = new HashMap<>();

    @SuppressWarnings("ArrayRecordComponent")
    private record SequenceKey(int[] elements) {
        @Override
        public boolean equals(Object other) {
            return other instanceof SequenceKey key && Arrays.equals(elements, key.elements);
        }

        /// The usual polynomial hash often collides for small ids.
        @Override
        public int hashCode() {
            long hash = elements.length;
            for (int element : elements) {
                hash = (Long.rotateLeft(hash, 23) + element) * 0x9E3779B97F4A7C15L;
            }
            return (int) (hash >>> Integer.SIZE);
        }
    }

    IntSequenceInterner() {
        var _ = intern();
    }

    /// Returns the id of a sequence, which must not be modified afterwards.
    int intern(int... elements) {
        var existingId = idsBySequence.putIfAbsent(new SequenceKey(elements), sequencesById.size());
        if (existingId != null) {
            return existingId;
        }
        sequencesById.add(elements);
        return sequencesById.size() - 1;
    }

    /// Returns the sequence with this id, which must not be modified.
    int[] get(int id) {
        return sequencesById.get(id);
    }

    int size() {
        return sequencesById.size();
    }
}
