package dev.ironwright.explorer.hostsets;

import dev.ironwright.explorer.ids.PairMap;

/// Numbers sequences of ids, one element at a time. The empty sequence has the id 0. Thread-safe.
final class TupleIds {

    private final PairMap ids = new PairMap();

    /// Returns the id of a sequence with one more element.
    int extend(int sequence, int element) {
        int id = ids.get(sequence, element);
        return id != PairMap.ABSENT ? id : add(sequence, element);
    }

    private synchronized int add(int sequence, int element) {
        if (ids.get(sequence, element) == PairMap.ABSENT) {
            ids.put(sequence, element, ids.size() + 1);
        }
        return ids.get(sequence, element);
    }
}
