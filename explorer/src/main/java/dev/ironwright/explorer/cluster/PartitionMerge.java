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

    /// The number of states at which a block is written.
    private static final int BLOCK_STATES = 1 << 16;

    private final LevelTask task;
    private final int partition;
    private final HeapSet earlierLevels;
    private final HeapSet nextLevel;
    private final ValueCoding coding;
    private final long[] byAction;
    private final long[] leftOut;
    private final List<Expanded> expansionResults = new ArrayList<>();
    private long newStateCount;

    /// The visited fingerprints of one partition.
    ///
    /// @param earlierLevels the fingerprints up to the level being expanded
    /// @param nextLevel receives the fingerprints of the next level
    public record VisitedSets(HeapSet earlierLevels, HeapSet nextLevel) {}

    public PartitionMerge(
            LevelTask task,
            int partition,
            VisitedSets visitedSets,
            ValueCoding coding,
            int actions,
            int constraints) {
        this.task = task;
        this.partition = partition;
        earlierLevels = visitedSets.earlierLevels;
        nextLevel = visitedSets.nextLevel;
        this.coding = coding;
        byAction = new long[actions + 1];
        leftOut = new long[constraints];
    }

    /// Writes the files of the partition in the next level.
    public Merged write(Iterator<PartitionData> incomingData) {
        var nestedBytes = new long[1];
        long bytes =
                task.files()
                        .writeLeftOut(
                                task.level() + 1,
                                partition,
                                prunedOut -> nestedBytes[0] = write(incomingData, prunedOut));
        return new Merged(
                newStateCount,
                Arrays.stream(byAction).boxed().toList(),
                Arrays.stream(leftOut).boxed().toList(),
                bytes + nestedBytes[0],
                expansionResults);
    }

    private long write(Iterator<PartitionData> incomingData, DataOutputStream prunedOut) {
        var nestedBytes = new long[1];
        long bytes =
                task.files()
                        .writeFound(
                                task.level() + 1,
                                partition,
                                pairs -> nestedBytes[0] = write(incomingData, prunedOut, pairs));
        return bytes + nestedBytes[0];
    }

    private long write(
            Iterator<PartitionData> incomingData,
            DataOutputStream prunedOut,
            DataOutputStream pairs) {
        return task.files()
                .writeStates(
                        task.level() + 1,
                        partition,
                        states -> merge(incomingData, new Outputs(states, pairs, prunedOut)));
    }

    private record Outputs(
            DataOutputStream states, DataOutputStream pairs, DataOutputStream leftOut) {}

    private void merge(Iterator<PartitionData> incomingData, Outputs out) throws IOException {
        var newStates = new StateBlock();
        while (incomingData.hasNext()) {
            var data = incomingData.next();
            if (data.states()) {
                add(read(data.content()), newStates, out);
                if (newStates.size() >= BLOCK_STATES) {
                    out.states.write(newStates.toBytes());
                    newStates = new StateBlock();
                }
            } else {
                expansionResults.add(coding.read(data.content(), Expanded.class));
            }
        }
        if (newStates.size() > 0) {
            out.states.write(newStates.toBytes());
        }
    }

    private static StateBlock read(byte[] content) {
        try (var in = new DataInputStream(new ByteArrayInputStream(content))) {
            return StateBlock.read(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void add(StateBlock block, StateBlock target, Outputs out) throws IOException {
        var adder = target.adder(block.names());
        var state = new int[block.width()];
        for (var chunk : block.chunks()) {
            for (int i = 0; i < chunk.size(); i++) {
                long fingerprint = chunk.fingerprint(i);
                if (!earlierLevels.contains(fingerprint) && nextLevel.add(fingerprint)) {
                    chunk.get(i, state, state.length);
                    var origin = block.names().name(0, state[0]);
                    if (StateOrigin.isPruned(origin)) {
                        countPruned(StateOrigin.constraints(origin));
                        out.leftOut.writeLong(fingerprint);
                    } else {
                        newStateCount++;
                        byAction[StateOrigin.action(origin)]++;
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

    private void countPruned(long constraints) {
        for (int i = 0; i < leftOut.length; i++) {
            leftOut[i] += constraints >>> i & 1;
        }
    }
}
