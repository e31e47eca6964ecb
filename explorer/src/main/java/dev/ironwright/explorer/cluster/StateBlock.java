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

        /// What the slot at this place is for, the same in every process.
        int column(int place);

        /// The name of what has this id there.
        ImmutableLongArray name(int place, int id);
    }

    /// The dictionary of values for one component of the state vector. Number 0 denotes an
    /// empty value, such as an unused channel.
    private static final class Column {
        final int number;
        final List<ImmutableLongArray> names = new ArrayList<>();
        final Map<ImmutableLongArray, Integer> places = new HashMap<>();

        Column(int number) {
            this.number = number;
            place(ImmutableLongArray.of());
        }

        int place(ImmutableLongArray name) {
            var known = places.putIfAbsent(name, names.size());
            if (known == null) {
                names.add(name);
                return names.size() - 1;
            }
            return known;
        }
    }

    private static final PackedLayout EMPTY = new PackedLayout(new int[0]);

    private final List<Column> columns = new ArrayList<>();
    private final Map<Integer, Integer> placeOfColumn = new HashMap<>();
    private final List<Chunk> chunks = new ArrayList<>();
    private int[] state = new int[16];
    private int size;

    /// The number of states.
    public int size() {
        return size;
    }

    /// The states, by the numbers of this block.
    public List<Chunk> chunks() {
        return chunks;
    }

    /// How many slots the states have.
    public int width() {
        return columns.size();
    }

    /// What the numbers of this block stand for.
    public Names names() {
        return new Names() {
            @Override
            public int column(int place) {
                return columns.get(place).number;
            }

            @Override
            public ImmutableLongArray name(int place, int id) {
                return columns.get(place).names.get(id);
            }
        };
    }

    /// Every name that occurs in a column.
    public List<ImmutableLongArray> namesAt(int place) {
        return columns.get(place).names;
    }

    private int placeOf(int column) {
        return placeOfColumn.computeIfAbsent(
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
        private int[] placeAt = new int[0];

        /// For each slot and id the number in this block and 1, or 0 when it has none yet.
        private int[][] numbers = new int[0][];

        private Adder(Names names) {
            this.names = names;
        }

        /// Adds a state.
        ///
        /// @param from the fingerprint of the state before
        /// @param asleep the hosts whose steps need not be taken from it, as a set of bits
        /// @param used how many slots `ids` has; others are empty
        public void add(long fingerprint, long from, long asleep, int[] ids, int used) {
            if (used > placeAt.length) {
                takeIn(used);
            }
            Arrays.fill(state, 0, columns.size(), 0);
            for (int place = 0; place < used; place++) {
                int id = ids[place];
                var known = numbers[place];
                int number = id < known.length ? known[id] : 0;
                state[placeAt[place]] = (number == 0 ? learn(place, id) : number) - 1;
            }
            put(fingerprint, asleep);
            chunks.getLast().reached(from);
            size++;
        }

        private void takeIn(int used) {
            int before = placeAt.length;
            placeAt = Arrays.copyOf(placeAt, used);
            numbers = Arrays.copyOf(numbers, used);
            for (int place = before; place < used; place++) {
                placeAt[place] = placeOf(names.column(place));
                numbers[place] = new int[4];
            }
        }

        private int learn(int place, int id) {
            var known = numbers[place];
            if (id >= known.length) {
                known = Arrays.copyOf(known, Math.max(2 * known.length, id + 1));
                numbers[place] = known;
            }
            known[id] = columns.get(placeAt[place]).place(names.name(place, id)) + 1;
            return known[id];
        }
    }

    /// Adds states of one process or of one other block.
    public Adder adder(Names names) {
        return new Adder(names);
    }

    private void put(long fingerprint, long asleep) {
        int slots = columns.size();
        if (chunks.isEmpty()) {
            chunks.add(new Chunk(0, EMPTY));
        }
        if (!chunks.getLast().add(fingerprint, asleep, state, slots)) {
            var wider = chunks.getLast().layout().widenedFor(state, slots, asleep);
            if (chunks.getLast().size() == 0) {
                chunks.removeLast();
            }
            chunks.add(new Chunk(0, wider));
            if (!chunks.getLast().add(fingerprint, asleep, state, slots)) {
                throw new IllegalStateException(
                        "a state does not fit the bit layout that was widened for it");
            }
        }
    }

    /// The block as bytes.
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

    /// The block of these bytes.
    ///
    /// @throws dev.ironwright.explorer.store.DamageException when its checksums are wrong
    public static StateBlock read(DataInputStream in) throws IOException {
        var block = new StateBlock();
        int size = in.readInt();
        int columns = in.readInt();
        for (int i = 0; i < columns; i++) {
            var column = block.columns.get(block.placeOf(in.readInt()));
            int names = in.readInt();
            for (int j = 0; j < names; j++) {
                var words = new long[in.readInt()];
                for (int k = 0; k < words.length; k++) {
                    words[k] = in.readLong();
                }
                column.place(ImmutableLongArray.copyOf(words));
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
