package dev.ironwright.explorer.cluster;

import com.google.common.primitives.ImmutableLongArray;

import dev.ironwright.explorer.store.PackedLayout;
import dev.ironwright.explorer.store.StateChunk;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// A batch of states in a format that any process of a cluster can read.
///
/// Value ids are local to a process, so a block has its own dictionary, which maps numbers to
/// *names*: sequences of process-independent hashes. States are bit-packed using these numbers,
/// and stored with their own and their predecessor's fingerprint.
public final class StateBlock {

    /// Maps the slots and value ids of a process, or of another block, to process-independent
    /// identifiers.
    public interface PortableKeyMapping {

        /// Returns the process-independent column of the slot at an index.
        int portableColumnOf(int slotIndex);

        /// Returns the process-independent name of a value id in the slot at an index.
        ImmutableLongArray portableKeyOf(int slotIndex, int valueId);
    }

    /// The dictionary of values for one component of the state vector. Number 0 denotes an
    /// empty value, such as an unused channel.
    private static final class ColumnDictionary {
        final int portableColumn;
        final List<ImmutableLongArray> portableKeys = new ArrayList<>();
        final Map<ImmutableLongArray, Integer> valueCodeByKey = new HashMap<>();

        ColumnDictionary(int portableColumn) {
            this.portableColumn = portableColumn;
            internKey(ImmutableLongArray.of());
        }

        int internKey(ImmutableLongArray portableKey) {
            var existingValueCode = valueCodeByKey.putIfAbsent(portableKey, portableKeys.size());
            if (existingValueCode == null) {
                portableKeys.add(portableKey);
                return portableKeys.size() - 1;
            }
            return existingValueCode;
        }
    }

    private static final PackedLayout EMPTY_LAYOUT = new PackedLayout(new int[0]);

    private final List<ColumnDictionary> columnDictionaries = new ArrayList<>();
    private final Map<Integer, Integer> slotByPortableColumn = new HashMap<>();
    private final List<StateChunk> chunks = new ArrayList<>();
    private int[] stateBuffer = new int[16];
    private int stateCount;

    /// Returns the number of states.
    public int size() {
        return stateCount;
    }

    /// Returns the states, encoded with this block's dictionary.
    public List<StateChunk> chunks() {
        return chunks;
    }

    /// Returns the number of slots in each state.
    public int slotCount() {
        return columnDictionaries.size();
    }

    /// Returns the mapping from this block's numbers to process-independent names.
    public PortableKeyMapping keyMapping() {
        return new PortableKeyMapping() {
            @Override
            public int portableColumnOf(int slotIndex) {
                return columnDictionaries.get(slotIndex).portableColumn;
            }

            @Override
            public ImmutableLongArray portableKeyOf(int slotIndex, int valueId) {
                return columnDictionaries.get(slotIndex).portableKeys.get(valueId);
            }
        };
    }

    /// Returns all names that occur in the column at an index.
    public List<ImmutableLongArray> portableKeysAt(int slotIndex) {
        return columnDictionaries.get(slotIndex).portableKeys;
    }

    private int findOrAddColumn(int portableColumn) {
        return slotByPortableColumn.computeIfAbsent(
                portableColumn,
                _ -> {
                    columnDictionaries.add(new ColumnDictionary(portableColumn));
                    if (columnDictionaries.size() > stateBuffer.length) {
                        stateBuffer = Arrays.copyOf(stateBuffer, 2 * stateBuffer.length);
                    }
                    return columnDictionaries.size() - 1;
                });
    }

    /// Adds states from one process or block to this block, caching the translation of their
    /// ids.
    public final class StateAdder {

        private final PortableKeyMapping keyMapping;
        private int[] blockSlotBySourceSlot = new int[0];

        /// This block's number plus 1 for each slot and id, or 0 if none is assigned yet.
        private int[][] valueCodesBySlot = new int[0][];

        private StateAdder(PortableKeyMapping keyMapping) {
            this.keyMapping = keyMapping;
        }

        /// Adds a state.
        ///
        /// @param predecessorFingerprint the fingerprint of its predecessor
        ///
        /// @param sleepSet its sleep set: a bit for each host whose steps need not be explored
        ///
        /// @param slotsInUse the number of slots in `valueIds`; the remaining slots are empty
        public void add(
                long fingerprint,
                long predecessorFingerprint,
                long sleepSet,
                int[] valueIds,
                int slotsInUse) {
            if (slotsInUse > blockSlotBySourceSlot.length) {
                addSlots(slotsInUse);
            }
            Arrays.fill(stateBuffer, 0, columnDictionaries.size(), 0);
            for (int slotIndex = 0; slotIndex < slotsInUse; slotIndex++) {
                int valueId = valueIds[slotIndex];
                var cachedValueCodes = valueCodesBySlot[slotIndex];
                int valueCodePlusOne =
                        valueId < cachedValueCodes.length ? cachedValueCodes[valueId] : 0;
                stateBuffer[blockSlotBySourceSlot[slotIndex]] =
                        (valueCodePlusOne == 0
                                        ? assignValueCode(slotIndex, valueId)
                                        : valueCodePlusOne)
                                - 1;
            }
            appendBufferedState(fingerprint, sleepSet);
            chunks.getLast().setLastPredecessor(predecessorFingerprint);
            stateCount++;
        }

        private void addSlots(int slotsInUse) {
            int oldLength = blockSlotBySourceSlot.length;
            blockSlotBySourceSlot = Arrays.copyOf(blockSlotBySourceSlot, slotsInUse);
            valueCodesBySlot = Arrays.copyOf(valueCodesBySlot, slotsInUse);
            for (int slotIndex = oldLength; slotIndex < slotsInUse; slotIndex++) {
                blockSlotBySourceSlot[slotIndex] =
                        findOrAddColumn(keyMapping.portableColumnOf(slotIndex));
                valueCodesBySlot[slotIndex] = new int[4];
            }
        }

        private int assignValueCode(int slotIndex, int valueId) {
            var cachedValueCodes = valueCodesBySlot[slotIndex];
            if (valueId >= cachedValueCodes.length) {
                cachedValueCodes =
                        Arrays.copyOf(
                                cachedValueCodes,
                                Math.max(2 * cachedValueCodes.length, valueId + 1));
                valueCodesBySlot[slotIndex] = cachedValueCodes;
            }
            cachedValueCodes[valueId] =
                    columnDictionaries
                                    .get(blockSlotBySourceSlot[slotIndex])
                                    .internKey(keyMapping.portableKeyOf(slotIndex, valueId))
                            + 1;
            return cachedValueCodes[valueId];
        }
    }

    /// Returns an adder for the states of one process or of one other block.
    public StateAdder newStateAdder(PortableKeyMapping keyMapping) {
        return new StateAdder(keyMapping);
    }

    private void appendBufferedState(long fingerprint, long sleepSet) {
        int slotCount = columnDictionaries.size();
        if (chunks.isEmpty()) {
            chunks.add(new StateChunk(0, EMPTY_LAYOUT));
        }
        if (!chunks.getLast().tryAddState(fingerprint, sleepSet, stateBuffer, slotCount)) {
            var widerLayout =
                    chunks.getLast().layout().widenedFor(stateBuffer, slotCount, sleepSet);
            if (chunks.getLast().size() == 0) {
                chunks.removeLast();
            }
            chunks.add(new StateChunk(0, widerLayout));
            if (!chunks.getLast().tryAddState(fingerprint, sleepSet, stateBuffer, slotCount)) {
                throw new IllegalStateException(
                        "a state does not fit the bit layout that was widened for it");
            }
        }
    }

    /// Serializes this block.
    public byte[] toBytes() {
        var bytes = new ByteArrayOutputStream();
        try (var out = new DataOutputStream(bytes)) {
            out.writeInt(stateCount);
            out.writeInt(columnDictionaries.size());
            for (var column : columnDictionaries) {
                out.writeInt(column.portableColumn);
                out.writeInt(column.portableKeys.size());
                for (var portableKey : column.portableKeys) {
                    out.writeInt(portableKey.length());
                    for (int i = 0; i < portableKey.length(); i++) {
                        out.writeLong(portableKey.get(i));
                    }
                }
            }
            out.writeInt(chunks.size());
            for (var chunk : chunks) {
                var chunkBytes = chunk.toBytes();
                out.writeInt(chunkBytes.length);
                out.write(chunkBytes);
            }
        } catch (IOException e) {
            throw new AssertionError(e);
        }
        return bytes.toByteArray();
    }

    /// Reads a serialized block.
    ///
    /// @throws dev.ironwright.explorer.store.CorruptStateDataException if a checksum does not match
    public static StateBlock read(DataInputStream in) throws IOException {
        var block = new StateBlock();
        int stateCount = in.readInt();
        int columnCount = in.readInt();
        for (int i = 0; i < columnCount; i++) {
            var column = block.columnDictionaries.get(block.findOrAddColumn(in.readInt()));
            int keyCount = in.readInt();
            for (int j = 0; j < keyCount; j++) {
                var hashes = new long[in.readInt()];
                for (int k = 0; k < hashes.length; k++) {
                    hashes[k] = in.readLong();
                }
                column.internKey(ImmutableLongArray.copyOf(hashes));
            }
        }
        int chunkCount = in.readInt();
        for (int i = 0; i < chunkCount; i++) {
            block.chunks.add(StateChunk.fromBytes(in.readNBytes(in.readInt())));
        }
        block.stateCount = stateCount;
        return block;
    }
}
