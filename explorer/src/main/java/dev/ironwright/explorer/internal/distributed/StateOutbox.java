package dev.ironwright.explorer.internal.distributed;

import com.google.common.primitives.ImmutableLongArray;

import dev.ironwright.explorer.cluster.LevelTask;
import dev.ironwright.explorer.cluster.PartitionData;
import dev.ironwright.explorer.cluster.StableStates;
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
    private static final int BLOCK_STATES = 1 << 14;

    private final Tables tables;
    private final StableStates stableStates;
    private final LevelTask task;
    private final Consumer<StateBlock> onSending;
    private final @Nullable StateBlock[] blocks;
    private final StateBlock.Adder[] adders;
    private final int[] taggedState;
    private final List<ImmutableLongArray> origins = new ArrayList<>();
    private final Map<ImmutableLongArray, Integer> originIds = new HashMap<>();
    private final List<PartitionData> completedBlocks = new ArrayList<>();

    /// @param onSending called before each block is sent
    StateOutbox(
            Tables tables,
            StableStates stableStates,
            LevelTask task,
            Consumer<StateBlock> onSending) {
        this.tables = tables;
        this.stableStates = stableStates;
        this.task = task;
        this.onSending = onSending;
        blocks = new StateBlock[task.partitions()];
        adders = new StateBlock.Adder[task.partitions()];
        taggedState = new int[tables.width() + 1];
        int actions = tables.instance().model().actions().size();
        for (int action = -1; action < actions; action++) {
            var _ = originId(StateOrigin.found(action));
        }
    }

    private int originId(ImmutableLongArray origin) {
        return originIds.computeIfAbsent(
                origin,
                _ -> {
                    origins.add(origin);
                    return origins.size() - 1;
                });
    }

    private final class Names implements StateBlock.Names {

        @Override
        public int column(int index) {
            return index == 0 ? stableStates.columns() : stableStates.column(index - 1);
        }

        @Override
        public ImmutableLongArray name(int index, int id) {
            return index == 0 ? origins.get(id) : stableStates.name(index - 1, id);
        }
    }

    /// Queues a successor.
    ///
    /// @param predecessor the fingerprint of its predecessor
    /// @param action the index of the action that produced it, or -1
    public void add(long fingerprint, long predecessor, long sleepSet, int action, int[] state) {
        put(fingerprint, predecessor, sleepSet, action + 1, state);
    }

    /// Queues a pruned state, which is only counted.
    void addPruned(long fingerprint, long constraints, int[] state) {
        put(fingerprint, 0, 0, originId(StateOrigin.leftOut(constraints)), state);
    }

    private void put(long fingerprint, long predecessor, long sleepSet, int origin, int[] state) {
        int to = task.partitionOf(fingerprint);
        var block = blocks[to];
        if (block == null) {
            block = new StateBlock();
            blocks[to] = block;
            adders[to] = block.adder(new Names());
        }
        int slots = tables.slots();
        taggedState[0] = origin;
        System.arraycopy(state, 0, taggedState, 1, slots);
        adders[to].add(fingerprint, predecessor, sleepSet, taggedState, slots + 1);
        if (block.size() == BLOCK_STATES) {
            send(to);
        }
    }

    private void send(int partition) {
        var block = blocks[partition];
        if (block != null) {
            onSending.accept(block);
            completedBlocks.add(new PartitionData(partition, true, block.toBytes()));
            blocks[partition] = null;
        }
    }

    /// Flushes all partial blocks.
    public void close() {
        for (int partition = 0; partition < blocks.length; partition++) {
            send(partition);
        }
    }

    /// Removes and returns the completed blocks.
    public List<PartitionData> take() {
        var readyBlocks = List.copyOf(completedBlocks);
        completedBlocks.clear();
        return readyBlocks;
    }
}
