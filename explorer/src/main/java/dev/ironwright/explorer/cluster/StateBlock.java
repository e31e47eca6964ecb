package dev.ironwright.explorer.cluster;

import com.google.common.primitives.ImmutableLongArray;

import dev.ironwright.explorer.store.Chunk;
import dev.ironwright.explorer.store.PackedLayout;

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
    public interface Names {

        /// Returns the process-independent column of the slot at an index.
        int column(int index);

        /// Returns the process-independent name of a value id in the slot at an index.
        ImmutableLongArray name(int index, int id);
    }

    /// The dictionary of values for one component of the state vector. Number 0 denotes an
    /// empty value, such as an unused channel.
    private static final class Column {
        final int number;
        final List<ImmutableLongArray> names = new ArrayList<>();
        final Map<ImmutableLongArray, Integer> numberOfName = new HashMap<>();

        Column(int number) {
            this.number = number;
            numberOf(ImmutableLongArray.of());
        }

        int numberOf(ImmutableLongArray name) {
            var existingNumber = numberOfName.putIfAbsent(name, names.size());
            if (existingNumber == null) {
                names.add(name);
                return names.size() - 1;
            }
            return existingNumber;
        }
    }

    private static final PackedLayout EMPTY = new PackedLayout(new int[0]);

    private final List<Column> columns = new ArrayList<>();
    private final Map<Integer, Integer> indexOfColumn = new HashMap<>();
    private final List<Chunk> chunks = new ArrayList<>();
    private int[] state = new int[16];
    private int size;

    /// Returns the number of states.
    public int size() {
        return size;
    }

    /// Returns the states, encoded with this block's dictionary.
    public List<Chunk> chunks() {
        return chunks;
    }

    /// Returns the number of slots in each state.
    public int width() {
        return columns.size();
    }

    /// Returns the mapping from this block's numbers to process-independent names.
    public Names names() {
        return new Names() {
            @Override
            public int column(int index) {
                return columns.get(index).number;
            }

            @Override
            public ImmutableLongArray name(int index, int id) {
                return columns.get(index).names.get(id);
            }
        };
    }

    /// Returns all names that occur in the column at an index.
    public List<ImmutableLongArray> namesAt(int index) {
        return columns.get(index).names;
    }

    private int indexOf(int column) {
        return indexOfColumn.computeIfAbsent(
                column,
                _ -> {
                    columns.add(new Column(column));
                    if (columns.size() > state.length) {
                        state = Arrays.copyOf(state, 2 * state.length);
                    }
                    return columns.size() - 1;
                });
    }

    /// Adds states from one process or block to this block, caching the translation of their
    /// ids.
    public final class Adder {

        private final Names names;
        private int[] columnOfSlot = new int[0];

        /// This block's number plus 1 for each slot and id, or 0 if none is assigned yet.
        private int[][] numbers = new int[0][];

        private Adder(Names names) {
            this.names = names;
        }

        /// Adds a state.
        ///
        /// @param from the fingerprint of its predecessor
        ///
        /// @param sleepSet its sleep set: a bit for each host whose steps need not be explored
        ///
        /// @param slotsInUse the number of slots in `ids`; the remaining slots are empty
        public void add(long fingerprint, long from, long sleepSet, int[] ids, int slotsInUse) {
            if (slotsInUse > columnOfSlot.length) {
                addSlots(slotsInUse);
            }
            Arrays.fill(state, 0, columns.size(), 0);
            for (int index = 0; index < slotsInUse; index++) {
                int id = ids[index];
                var cachedNumbers = numbers[index];
                int number = id < cachedNumbers.length ? cachedNumbers[id] : 0;
                state[columnOfSlot[index]] = (number == 0 ? learn(index, id) : number) - 1;
            }
            put(fingerprint, sleepSet);
            chunks.getLast().reached(from);
            size++;
        }

        private void addSlots(int slotsInUse) {
            int oldLength = columnOfSlot.length;
            columnOfSlot = Arrays.copyOf(columnOfSlot, slotsInUse);
            numbers = Arrays.copyOf(numbers, slotsInUse);
            for (int index = oldLength; index < slotsInUse; index++) {
                columnOfSlot[index] = indexOf(names.column(index));
                numbers[index] = new int[4];
            }
        }

        private int learn(int index, int id) {
            var cachedNumbers = numbers[index];
            if (id >= cachedNumbers.length) {
                cachedNumbers =
                        Arrays.copyOf(cachedNumbers, Math.max(2 * cachedNumbers.length, id + 1));
                numbers[index] = cachedNumbers;
            }
            cachedNumbers[id] =
                    columns.get(columnOfSlot[index]).numberOf(names.name(index, id)) + 1;
            return cachedNumbers[id];
        }
    }

    /// Returns an adder for the states of one process or of one other block.
    public Adder adder(Names names) {
        return new Adder(names);
    }

    private void put(long fingerprint, long sleepSet) {
        int slots = columns.size();
        if (chunks.isEmpty()) {
            chunks.add(new Chunk(0, EMPTY));
        }
        if (!chunks.getLast().add(fingerprint, sleepSet, state, slots)) {
            var widerLayout = chunks.getLast().layout().widenedFor(state, slots, sleepSet);
            if (chunks.getLast().size() == 0) {
                chunks.removeLast();
            }
            chunks.add(new Chunk(0, widerLayout));
            if (!chunks.getLast().add(fingerprint, sleepSet, state, slots)) {
                throw new IllegalStateException(
                        "a state does not fit the bit layout that was widened for it");
            }
        }
    }

    /// Serializes this block.
    public byte[] toBytes() {
        var bytes = new ByteArrayOutputStream();
        try (var out = new DataOutputStream(bytes)) {
            out.writeInt(size);
            out.writeInt(columns.size());
            for (var column : columns) {
                out.writeInt(column.number);
                out.writeInt(column.names.size());
                for (var name : column.names) {
                    out.writeInt(name.length());
                    for (int i = 0; i < name.length(); i++) {
                        out.writeLong(name.get(i));
                    }
                }
            }
            out.writeInt(chunks.size());
            for (var chunk : chunks) {
                var record = chunk.toBytes();
                out.writeInt(record.length);
                out.write(record);
            }
        } catch (IOException e) {
            throw new AssertionError(e);
        }
        return bytes.toByteArray();
    }

    /// Reads a serialized block.
    ///
    /// @throws dev.ironwright.explorer.store.DamageException if a checksum does not match
    public static StateBlock read(DataInputStream in) throws IOException {
        var block = new StateBlock();
        int size = in.readInt();
        int columns = in.readInt();
        for (int i = 0; i < columns; i++) {
            var column = block.columns.get(block.indexOf(in.readInt()));
            int names = in.readInt();
            for (int j = 0; j < names; j++) {
                var hashes = new long[in.readInt()];
                for (int k = 0; k < hashes.length; k++) {
                    hashes[k] = in.readLong();
                }
                column.numberOf(ImmutableLongArray.copyOf(hashes));
            }
        }
        int chunks = in.readInt();
        for (int i = 0; i < chunks; i++) {
            block.chunks.add(Chunk.of(in.readNBytes(in.readInt())));
        }
        block.size = size;
        return block;
    }
}
