package dev.ironwright.explorer.internal.distributed;

import dev.ironwright.explorer.cluster.PortableStateTranslator;
import dev.ironwright.explorer.cluster.StateBlock;
import dev.ironwright.explorer.store.PackedLayout;
import dev.ironwright.explorer.store.StateChunk;
import dev.ironwright.explorer.tables.Tables;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Translates a block of states received from another process into the value ids of this
/// process.
final class StateBlockTranslator {

    private final Tables transitionTables;
    private final StateBlock block;

    /// Map the block's slots and value numbers to local slots and ids.
    private final int[] localSlotByBlockSlot;

    private final int[][] localIdsByBlockSlot;

    /// The caller must hold the lock on the tables.
    StateBlockTranslator(
            PortableStateTranslator stateTranslator, Tables transitionTables, StateBlock block) {
        assert Thread.holdsLock(transitionTables);
        this.transitionTables = transitionTables;
        this.block = block;
        localSlotByBlockSlot = new int[block.slotCount()];
        localIdsByBlockSlot = new int[block.slotCount()][];
        for (int blockSlot = 1; blockSlot < localSlotByBlockSlot.length; blockSlot++) {
            int localSlot =
                    stateTranslator.slotOfColumn(block.keyMapping().portableColumnOf(blockSlot));
            localSlotByBlockSlot[blockSlot] = localSlot;
            var portableKeys = block.portableKeysAt(blockSlot);
            localIdsByBlockSlot[blockSlot] = new int[portableKeys.size()];
            // Number 0 and id 0 both denote an empty slot.
            for (int valueCode = 1; valueCode < portableKeys.size(); valueCode++) {
                localIdsByBlockSlot[blockSlot][valueCode] =
                        stateTranslator.localValueId(localSlot, portableKeys.get(valueCode));
            }
        }
    }

    /// Packs all states with the given layout, widening it as needed.
    List<StateChunk> toLocalChunks(PackedLayout initialLayout) {
        var packedChunks = new ArrayList<StateChunk>();
        var valueCodes = new int[block.slotCount()];
        var state = new int[transitionTables.width()];
        int slotsInUse = transitionTables.slots();
        var currentChunk = new StateChunk(0, initialLayout);
        for (var chunk : block.chunks()) {
            for (int i = 0; i < chunk.size(); i++) {
                chunk.unpackState(i, valueCodes, valueCodes.length);
                Arrays.fill(state, 0, slotsInUse, 0);
                for (int blockSlot = 1; blockSlot < valueCodes.length; blockSlot++) {
                    state[localSlotByBlockSlot[blockSlot]] =
                            localIdsByBlockSlot[blockSlot][valueCodes[blockSlot]];
                }
                long fingerprint = chunk.fingerprint(i);
                long sleepSet = chunk.sleepSetOf(i);
                if (!currentChunk.tryAddState(fingerprint, sleepSet, state, slotsInUse)) {
                    if (currentChunk.size() > 0) {
                        packedChunks.add(currentChunk);
                    }
                    currentChunk =
                            new StateChunk(
                                    0,
                                    currentChunk.layout().widenedFor(state, slotsInUse, sleepSet));
                    if (!currentChunk.tryAddState(fingerprint, sleepSet, state, slotsInUse)) {
                        throw new IllegalStateException(
                                "a state does not fit the bit layout that was widened for it");
                    }
                }
            }
        }
        if (currentChunk.size() > 0) {
            packedChunks.add(currentChunk);
        }
        return packedChunks;
    }
}
