package dev.ironwright.explorer.internal.distributed;

import com.google.common.primitives.ImmutableLongArray;

import dev.ironwright.explorer.cluster.LevelTask;
import dev.ironwright.explorer.cluster.PartitionData;
import dev.ironwright.explorer.cluster.PortableStateTranslator;
import dev.ironwright.explorer.cluster.StateBlock;
import dev.ironwright.explorer.cluster.StateOrigin;
import dev.ironwright.explorer.tables.Tables;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Buffers outgoing states of a distributed search in one block per destination partition,
/// which is chosen by fingerprint.
///
/// Each state is prefixed with a slot that holds its [StateOrigin].
public final class StateOutbox {

    /// The number of states at which a block is sent.
    private static final int STATES_PER_BLOCK = 1 << 14;

    private final Tables transitionTables;
    private final PortableStateTranslator stateTranslator;
    private final LevelTask task;
    private final Consumer<StateBlock> beforeSend;
    private final @Nullable StateBlock[] blocksByPartition;
    private final StateBlock.StateAdder[] addersByPartition;
    private final int[] taggedState;
    private final List<ImmutableLongArray> originTags = new ArrayList<>();
    private final Map<ImmutableLongArray, Integer> idsByOriginTag = new HashMap<>();
    private final List<PartitionData> completedBlocks = new ArrayList<>();

    /// @param beforeSend called before each block is sent
    StateOutbox(
            Tables transitionTables,
            PortableStateTranslator stateTranslator,
            LevelTask task,
            Consumer<StateBlock> beforeSend) {
        this.transitionTables = transitionTables;
        this.stateTranslator = stateTranslator;
        this.task = task;
        this.beforeSend = beforeSend;
        blocksByPartition = new StateBlock[task.partitions()];
        addersByPartition = new StateBlock.StateAdder[task.partitions()];
        taggedState = new int[transitionTables.width() + 1];
        int actionCount = transitionTables.instance().model().actions().size();
        for (int actionIndex = -1; actionIndex < actionCount; actionIndex++) {
            var _ = internOriginTag(StateOrigin.tagForAction(actionIndex));
        }
    }

    private int internOriginTag(ImmutableLongArray originTag) {
        return idsByOriginTag.computeIfAbsent(
                originTag,
                _ -> {
                    originTags.add(originTag);
                    return originTags.size() - 1;
                });
    }

    private final class TaggedKeyMapping implements StateBlock.PortableKeyMapping {

        @Override
        public int portableColumnOf(int slotIndex) {
            return slotIndex == 0
                    ? stateTranslator.columnCount()
                    : stateTranslator.columnOfSlot(slotIndex - 1);
        }

        @Override
        public ImmutableLongArray portableKeyOf(int slotIndex, int valueId) {
            return slotIndex == 0
                    ? originTags.get(valueId)
                    : stateTranslator.portableKeyOf(slotIndex - 1, valueId);
        }
    }

    /// Queues a successor.
    ///
    /// @param predecessorFingerprint the fingerprint of its predecessor
    /// @param actionIndex the index of the action that produced it, or -1
    public void addSuccessor(
            long fingerprint,
            long predecessorFingerprint,
            long sleepSet,
            int actionIndex,
            int[] state) {
        bufferState(fingerprint, predecessorFingerprint, sleepSet, actionIndex + 1, state);
    }

    /// Queues a pruned state, which is only counted.
    void addPrunedState(long fingerprint, long violatedConstraintBits, int[] state) {
        bufferState(
                fingerprint,
                0,
                0,
                internOriginTag(StateOrigin.tagForPrunedState(violatedConstraintBits)),
                state);
    }

    private void bufferState(
            long fingerprint,
            long predecessorFingerprint,
            long sleepSet,
            int originTagId,
            int[] state) {
        int targetPartition = task.partitionOf(fingerprint);
        var block = blocksByPartition[targetPartition];
        if (block == null) {
            block = new StateBlock();
            blocksByPartition[targetPartition] = block;
            addersByPartition[targetPartition] = block.newStateAdder(new TaggedKeyMapping());
        }
        int slotCount = transitionTables.slots();
        taggedState[0] = originTagId;
        System.arraycopy(state, 0, taggedState, 1, slotCount);
        addersByPartition[targetPartition].add(
                fingerprint, predecessorFingerprint, sleepSet, taggedState, slotCount + 1);
        if (block.size() == STATES_PER_BLOCK) {
            flushPartition(targetPartition);
        }
    }

    private void flushPartition(int partitionIndex) {
        var block = blocksByPartition[partitionIndex];
        if (block != null) {
            beforeSend.accept(block);
            completedBlocks.add(new PartitionData(partitionIndex, true, block.toBytes()));
            blocksByPartition[partitionIndex] = null;
        }
    }

    /// Flushes all partial blocks.
    public void flushAll() {
        for (int partitionIndex = 0; partitionIndex < blocksByPartition.length; partitionIndex++) {
            flushPartition(partitionIndex);
        }
    }

    /// Removes and returns the completed blocks.
    public List<PartitionData> drainCompletedBlocks() {
        var readyBlocks = List.copyOf(completedBlocks);
        completedBlocks.clear();
        return readyBlocks;
    }
}
