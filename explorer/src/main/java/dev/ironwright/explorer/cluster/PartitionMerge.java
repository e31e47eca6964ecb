package dev.ironwright.explorer.cluster;

import dev.ironwright.explorer.store.HeapFingerprintSet;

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
    private static final int STATES_PER_BLOCK = 1 << 16;

    private final LevelTask task;
    private final int partitionIndex;
    private final HeapFingerprintSet earlierFingerprints;
    private final HeapFingerprintSet nextLevelFingerprints;
    private final ValueCoding valueCoding;
    private final long[] newStatesByAction;
    private final long[] prunedByConstraint;
    private final List<Expanded> expansionResults = new ArrayList<>();
    private long newStateCount;

    /// The visited fingerprints of one partition.
    ///
    /// @param earlierFingerprints the fingerprints up to the level being expanded
    /// @param nextLevelFingerprints receives the fingerprints of the next level
    public record VisitedSets(
            HeapFingerprintSet earlierFingerprints, HeapFingerprintSet nextLevelFingerprints) {}

    public PartitionMerge(
            LevelTask task,
            int partitionIndex,
            VisitedSets visitedSets,
            ValueCoding valueCoding,
            int actionCount,
            int constraintCount) {
        this.task = task;
        this.partitionIndex = partitionIndex;
        earlierFingerprints = visitedSets.earlierFingerprints;
        nextLevelFingerprints = visitedSets.nextLevelFingerprints;
        this.valueCoding = valueCoding;
        newStatesByAction = new long[actionCount + 1];
        prunedByConstraint = new long[constraintCount];
    }

    /// Writes the files of the partition in the next level.
    public Merged mergeAndWriteFiles(Iterator<PartitionData> incomingData) {
        var otherFilesBytes = new long[1];
        long fileSizeBytes =
                task.files()
                        .writeLeftOut(
                                task.level() + 1,
                                partitionIndex,
                                prunedStatesOut ->
                                        otherFilesBytes[0] =
                                                writePredecessorFile(
                                                        incomingData, prunedStatesOut));
        return new Merged(
                newStateCount,
                Arrays.stream(newStatesByAction).boxed().toList(),
                Arrays.stream(prunedByConstraint).boxed().toList(),
                fileSizeBytes + otherFilesBytes[0],
                expansionResults);
    }

    private long writePredecessorFile(
            Iterator<PartitionData> incomingData, DataOutputStream prunedStatesOut) {
        var otherFilesBytes = new long[1];
        long fileSizeBytes =
                task.files()
                        .writeFound(
                                task.level() + 1,
                                partitionIndex,
                                predecessorsOut ->
                                        otherFilesBytes[0] =
                                                writeStatesFile(
                                                        incomingData,
                                                        prunedStatesOut,
                                                        predecessorsOut));
        return fileSizeBytes + otherFilesBytes[0];
    }

    private long writeStatesFile(
            Iterator<PartitionData> incomingData,
            DataOutputStream prunedStatesOut,
            DataOutputStream predecessorsOut) {
        return task.files()
                .writeStates(
                        task.level() + 1,
                        partitionIndex,
                        statesOut ->
                                mergeIncomingData(
                                        incomingData,
                                        new OutputStreams(
                                                statesOut, predecessorsOut, prunedStatesOut)));
    }

    private record OutputStreams(
            DataOutputStream statesOut,
            DataOutputStream predecessorsOut,
            DataOutputStream prunedStatesOut) {}

    private void mergeIncomingData(
            Iterator<PartitionData> incomingData, OutputStreams outputStreams) throws IOException {
        var newStates = new StateBlock();
        while (incomingData.hasNext()) {
            var partitionData = incomingData.next();
            if (partitionData.containsStates()) {
                addUnvisitedStates(
                        deserializeBlock(partitionData.serializedContent()),
                        newStates,
                        outputStreams);
                if (newStates.size() >= STATES_PER_BLOCK) {
                    outputStreams.statesOut.write(newStates.toBytes());
                    newStates = new StateBlock();
                }
            } else {
                expansionResults.add(
                        valueCoding.deserialize(partitionData.serializedContent(), Expanded.class));
            }
        }
        if (newStates.size() > 0) {
            outputStreams.statesOut.write(newStates.toBytes());
        }
    }

    private static StateBlock deserializeBlock(byte[] serializedBlock) {
        try (var in = new DataInputStream(new ByteArrayInputStream(serializedBlock))) {
            return StateBlock.read(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void addUnvisitedStates(
            StateBlock incomingBlock, StateBlock targetBlock, OutputStreams outputStreams)
            throws IOException {
        var stateAdder = targetBlock.newStateAdder(incomingBlock.keyMapping());
        var state = new int[incomingBlock.slotCount()];
        for (var chunk : incomingBlock.chunks()) {
            for (int i = 0; i < chunk.size(); i++) {
                long fingerprint = chunk.fingerprint(i);
                if (!earlierFingerprints.contains(fingerprint)
                        && nextLevelFingerprints.add(fingerprint)) {
                    chunk.unpackState(i, state, state.length);
                    var originTag = incomingBlock.keyMapping().portableKeyOf(0, state[0]);
                    if (StateOrigin.isPruned(originTag)) {
                        countPrunedState(StateOrigin.violatedConstraintBits(originTag));
                        outputStreams.prunedStatesOut.writeLong(fingerprint);
                    } else {
                        newStateCount++;
                        newStatesByAction[StateOrigin.actionIndexPlusOne(originTag)]++;
                        outputStreams.predecessorsOut.writeLong(fingerprint);
                        outputStreams.predecessorsOut.writeLong(chunk.encodedPredecessorOf(i));
                        stateAdder.add(
                                fingerprint,
                                chunk.encodedPredecessorOf(i),
                                chunk.sleepSetOf(i),
                                state,
                                state.length);
                    }
                }
            }
        }
    }

    private void countPrunedState(long violatedConstraintBits) {
        for (int i = 0; i < prunedByConstraint.length; i++) {
            prunedByConstraint[i] += violatedConstraintBits >>> i & 1;
        }
    }
}
