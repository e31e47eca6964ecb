package dev.ironwright.explorer.cluster;

import dev.ironwright.explorer.store.HeapSet;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;

/// Removes duplicates from the successors sent to one partition of a distributed search, and
/// writes the new states to the next level's files.
public final class PartitionMerge {

    /// A block with so many states is written.
    private static final int MANY = 1 << 16;

    private final LevelTask task;
    private final int partition;
    private final HeapSet before;
    private final HeapSet last;
    private final ValueCoding coding;
    private final long[] byAction;
    private final long[] leftOut;
    private final List<Expanded> expanded = new ArrayList<>();
    private long found;

    /// The visited fingerprints of one partition.
    ///
    /// @param before the fingerprints up to the level being expanded
    /// @param last receives the fingerprints of the next level
    public record Known(HeapSet before, HeapSet last) {}

    public PartitionMerge(
            LevelTask task,
            int partition,
            Known known,
            ValueCoding coding,
            int actions,
            int constraints) {
        this.task = task;
        this.partition = partition;
        before = known.before;
        last = known.last;
        this.coding = coding;
        byAction = new long[actions + 1];
        leftOut = new long[constraints];
    }

    /// Writes the files of the partition in the next level.
    public Merged write(Iterator<PartitionData> parcels) {
        var inner = new long[1];
        long bytes =
                task.files()
                        .writeLeftOut(
                                task.level() + 1,
                                partition,
                                left -> inner[0] = write(parcels, left));
        return new Merged(
                found,
                Arrays.stream(byAction).boxed().toList(),
                Arrays.stream(leftOut).boxed().toList(),
                bytes + inner[0],
                expanded);
    }

    private long write(Iterator<PartitionData> parcels, DataOutputStream left) {
        var inner = new long[1];
        long bytes =
                task.files()
                        .writeFound(
                                task.level() + 1,
                                partition,
                                pairs -> inner[0] = write(parcels, left, pairs));
        return bytes + inner[0];
    }

    private long write(
            Iterator<PartitionData> parcels, DataOutputStream left, DataOutputStream pairs) {
        return task.files()
                .writeStates(
                        task.level() + 1,
                        partition,
                        states -> merge(parcels, new Outputs(states, pairs, left)));
    }

    private record Outputs(
            DataOutputStream states, DataOutputStream pairs, DataOutputStream leftOut) {}

    private void merge(Iterator<PartitionData> parcels, Outputs out) throws IOException {
        var fresh = new StateBlock();
        while (parcels.hasNext()) {
            var parcel = parcels.next();
            if (parcel.states()) {
                add(read(parcel.content()), fresh, out);
                if (fresh.size() >= MANY) {
                    out.states.write(fresh.toBytes());
                    fresh = new StateBlock();
                }
            } else {
                expanded.add(coding.read(parcel.content(), Expanded.class));
            }
        }
        if (fresh.size() > 0) {
            out.states.write(fresh.toBytes());
        }
    }

    private static StateBlock read(byte[] content) {
        try (var in = new DataInputStream(new ByteArrayInputStream(content))) {
            return StateBlock.read(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void add(StateBlock block, StateBlock to, Outputs out) throws IOException {
        var adder = to.adder(block.names());
        var state = new int[block.width()];
        for (var chunk : block.chunks()) {
            for (int i = 0; i < chunk.size(); i++) {
                long fingerprint = chunk.fingerprint(i);
                if (!before.contains(fingerprint) && last.add(fingerprint)) {
                    chunk.get(i, state, state.length);
                    var mark = block.names().name(0, state[0]);
                    if (StateOrigin.isLeftOut(mark)) {
                        count(StateOrigin.constraints(mark));
                        out.leftOut.writeLong(fingerprint);
                    } else {
                        found++;
                        byAction[StateOrigin.action(mark)]++;
                        out.pairs.writeLong(fingerprint);
                        out.pairs.writeLong(chunk.predecessor(i));
                        adder.add(
                                fingerprint,
                                chunk.predecessor(i),
                                chunk.asleep(i),
                                state,
                                state.length);
                    }
                }
            }
        }
    }

    private void count(long constraints) {
        for (int i = 0; i < leftOut.length; i++) {
            leftOut[i] += constraints >>> i & 1;
        }
    }
}
