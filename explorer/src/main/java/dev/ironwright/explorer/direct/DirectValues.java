package dev.ironwright.explorer.direct;

import dev.ironwright.explorer.equivalence.StateEquivalence;
import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.ids.PlainHash;
import dev.ironwright.explorer.ids.PlainHash.Components;
import dev.ironwright.explorer.ids.PlainHash.NotPlainException;
import dev.ironwright.explorer.ids.StableHash;
import dev.ironwright.explorer.rows.DirectMoves;
import dev.ironwright.explorer.store.Chunk;
import dev.ironwright.explorer.tables.SlotValues;
import dev.ironwright.explorer.tables.Tables;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.Objects;

/// One worker's values for the *direct slots*, whose values are not interned. In a state vector,
/// such a slot holds a temporary id that is valid until [#release].
public final class DirectValues implements SlotValues {

    private final Tables tables;
    private final DirectPolicy policy;
    private final int[] slots;
    private final PlainHash hash;

    /// For each direct slot, the components of its value in the state that is being expanded.
    private final @Nullable Components[] current;

    /// For each other slot, the ids of recent values; null once it has a value that is not plain.
    private final @Nullable RecentIds[] recentIds;

    private Object[] values = new Object[256];
    private long[] valueHashes = new long[256];
    private int size;

    /// A direct-mapped cache from the words of plain values to their ids.
    private static final class RecentIds {
        static final int SIZE = 1 << 8;

        final long[] valueHashes = new long[SIZE];

        /// Each id plus 1.
        final int[] ids = new int[SIZE];
    }

    /// @param slots the direct slots, in ascending order
    public DirectValues(Tables tables, DirectPolicy policy, int[] slots) {
        assert Arrays.equals(slots, Arrays.stream(slots).sorted().toArray());
        this.tables = tables;
        this.policy = policy;
        this.slots = slots;
        hash = new PlainHash(StateEquivalence.of(tables.instance().model()));
        current = new Components[tables.ghostSlot() + 1];
        recentIds = new RecentIds[current.length];
        Arrays.setAll(recentIds, _ -> new RecentIds());
        for (int slot : slots) {
            current[slot] = new Components();
        }
    }

    /// Returns the direct slots. The array must not be modified.
    public int[] slots() {
        return slots;
    }

    @Override
    public boolean isDirect(int slot) {
        return slot < current.length && current[slot] != null;
    }

    @Override
    public Object value(int slot, int id) {
        return isDirect(slot) ? values[id] : tables.value(slot, id);
    }

    /// Completes an unpacked state, whichever slots were direct when it was stored.
    public void load(Chunk chunk, int index, int[] state) {
        var storedValues = chunk.values();
        int next = 0;
        for (int i = 0; storedValues != null && i < storedValues.slots(); i++) {
            int slot = storedValues.slot(i);
            for (; next < slots.length && slots[next] < slot; next++) {
                load(slots[next], tables.value(slots[next], state[slots[next]]), state);
            }
            if (isDirect(slot)) {
                load(slots[next++], storedValues.value(index, i), state);
            } else {
                state[slot] = intern(tables, slot, storedValues.value(index, i));
            }
        }
        for (; next < slots.length; next++) {
            load(slots[next], tables.value(slots[next], state[slots[next]]), state);
        }
    }

    private void load(int slot, Object value, int[] state) {
        long valueHash =
                tables.values(slot)
                        .wordOfHash(hash.remember(value, Objects.requireNonNull(current[slot])));
        policy.sample(slot, valueHash);
        state[slot] = add(value, valueHash);
    }

    /// Returns the id of a value, and locks the tables only if it is new.
    public static int intern(Tables tables, int slot, Object value) {
        int cached = tables.values(slot).find(value);
        if (cached != PairMap.ABSENT) {
            return cached;
        }
        synchronized (tables) {
            return tables.values(slot).id(value);
        }
    }

    /// Adds to the current move a write of a value to a slot of the state that is being expanded.
    ///
    /// @throws NotPlainException if the slot is direct and the value is not plain
    @SuppressWarnings("ReferenceEquality")
    void write(int[] state, int slot, Object value, DirectMoves.Builder into) {
        int before = state[slot];
        if (value == value(slot, before)) {
            return;
        }
        var interner = tables.values(slot);
        var components = current[slot];
        if (components == null) {
            int id = id(slot, value);
            if (id != before) {
                into.write(slot, id, interner.word(id) - interner.word(before));
            }
        } else {
            long valueHash = interner.wordOfHash(hash.ofSimilar(value, components));
            if (valueHash != valueHashes[before]) {
                into.write(slot, add(value, valueHash), valueHash - valueHashes[before]);
            }
        }
    }

    private int id(int slot, Object value) {
        var cached = recentIds[slot];
        if (cached != null) {
            try {

                long valueHash = hash.of(value);
                int index = (int) valueHash & RecentIds.SIZE - 1;
                if (cached.valueHashes[index] != valueHash || cached.ids[index] == 0) {
                    cached.ids[index] = intern(tables, slot, value) + 1;
                    cached.valueHashes[index] = valueHash;
                }
                return cached.ids[index] - 1;
            } catch (NotPlainException _) {
                recentIds[slot] = null;
            }
        }
        return intern(tables, slot, value);
    }

    private int add(Object value, long valueHash) {
        if (size == values.length) {
            values = Arrays.copyOf(values, 2 * size);
            valueHashes = Arrays.copyOf(valueHashes, 2 * size);
        }
        values[size] = value;
        valueHashes[size] = valueHash;
        return size++;
    }

    /// Returns true if the value in a slot still has the hash that it had when it was loaded.
    boolean isUnchanged(int slot, int id) {
        var interner = tables.values(slot);
        return isDirect(slot)
                ? interner.wordOfHash(StableHash.of(values[id])) == valueHashes[id]
                : interner.unchanged(id);
    }

    /// Returns a copy of a state in which all values are interned.
    public int[] interned(int[] state) {
        var copy = state.clone();
        for (int slot : slots) {
            copy[slot] = intern(tables, slot, values[state[slot]]);
        }
        return copy;
    }

    /// Invalidates all temporary ids.
    public void release() {
        size = 0;
    }
}
