package dev.ironwright.invariants.conform;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;

/// Records how to revert changes, so that the search can backtrack without copying states.
final class UndoLog {

    private final Deque<Runnable> reversals = new ArrayDeque<>();
    private long discardedCount;

    void add(Runnable reversal) {
        reversals.add(reversal);
    }

    <T> void set(List<T> list, int index, T value) {
        var oldValue = list.set(index, value);
        add(() -> list.set(index, oldValue));
    }

    /// Sets an entry, or removes it if the value is null.
    <K, V> void put(Map<K, V> map, K key, @Nullable V value) {
        var oldValue = value == null ? map.remove(key) : map.put(key, value);
        add(oldValue == null ? () -> map.remove(key) : () -> map.put(key, oldValue));
    }

    long position() {
        return discardedCount + reversals.size();
    }

    void revertTo(long position) {
        assert position >= discardedCount;
        while (position() > position) {
            reversals.removeLast().run();
        }
    }

    /// Makes the changes before a position permanent.
    void discardBefore(long position) {
        for (; discardedCount < position; discardedCount++) {
            reversals.removeFirst();
        }
    }
}
