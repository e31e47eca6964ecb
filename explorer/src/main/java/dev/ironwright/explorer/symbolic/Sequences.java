package dev.ironwright.explorer.symbolic;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Assigns consecutive ids to distinct sequences of ints. The empty sequence has id 0.
final class Sequences {
    private final List<int[]> sequencesById = new ArrayList<>();
    private final Map<Key, Integer> ids = new HashMap<>();

    @SuppressWarnings("ArrayRecordComponent")
    private record Key(int[] elements) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Key key && Arrays.equals(elements, key.elements);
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

    Sequences() {
        var _ = id();
    }

    /// Returns the id of a sequence, which must not be modified afterwards.
    int id(int... elements) {
        var existingId = ids.putIfAbsent(new Key(elements), sequencesById.size());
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
