package dev.ironwright.explorer.internal.distributed;

import dev.ironwright.explorer.cluster.StableStates;
import dev.ironwright.explorer.cluster.StateBlock;
import dev.ironwright.explorer.store.Chunk;
import dev.ironwright.explorer.store.PackedLayout;
import dev.ironwright.explorer.tables.Tables;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Translates a block of states received from another process into the value ids of this
/// process.
final class LocalStates {

    private final Tables tables;
    private final StateBlock block;

    /// Map the block's slots and value numbers to local slots and ids.
    private final int[] slots;

    private final int[][] ids;

    /// The caller must hold the lock on the tables.
    LocalStates(StableStates stableStates, Tables tables, StateBlock block) {
        assert Thread.holdsLock(tables);
        this.tables = tables;
        this.block = block;
        slots = new int[block.width()];
        ids = new int[block.width()][];
        for (int index = 1; index < slots.length; index++) {
            int slot = stableStates.slot(block.names().column(index));
            slots[index] = slot;
            var names = block.namesAt(index);
            ids[index] = new int[names.size()];
            // Number 0 and id 0 both denote an empty slot.
            for (int number = 1; number < names.size(); number++) {
                ids[index][number] = stableStates.id(slot, names.get(number));
            }
        }
    }

    /// Packs all states with the given layout, widening it as needed.
    List<Chunk> chunks(PackedLayout initialLayout) {
        var packedChunks = new ArrayList<Chunk>();
        var numbers = new int[block.width()];
        var state = new int[tables.width()];
        int slotsInUse = tables.slots();
        var current = new Chunk(0, initialLayout);
        for (var chunk : block.chunks()) {
            for (int i = 0; i < chunk.size(); i++) {
                chunk.get(i, numbers, numbers.length);
                Arrays.fill(state, 0, slotsInUse, 0);
                for (int index = 1; index < numbers.length; index++) {
                    state[slots[index]] = ids[index][numbers[index]];
                }
                long fingerprint = chunk.fingerprint(i);
                long sleepSet = chunk.asleep(i);
                if (!current.add(fingerprint, sleepSet, state, slotsInUse)) {
                    if (current.size() > 0) {
                        packedChunks.add(current);
                    }
                    current =
                            new Chunk(0, current.layout().widenedFor(state, slotsInUse, sleepSet));
                    if (!current.add(fingerprint, sleepSet, state, slotsInUse)) {
                        throw new IllegalStateException(
                                "a state does not fit the bit layout that was widened for it");
                    }
                }
            }
        }
        if (current.size() > 0) {
            packedChunks.add(current);
        }
        return packedChunks;
    }
}
