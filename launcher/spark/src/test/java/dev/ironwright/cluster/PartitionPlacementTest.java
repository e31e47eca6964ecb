package dev.ironwright.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

@Tag("extended")
class PartitionPlacementTest {

    private static final SparkExecutor SMALL = new SparkExecutor("0", "a", 1);
    private static final SparkExecutor LARGE = new SparkExecutor("1", "b", 3);
    private static final SparkExecutor LATE = new SparkExecutor("2", "b", 4);

    private final List<SparkExecutor> liveExecutors = new ArrayList<>(List.of(SMALL, LARGE));
    private final PartitionPlacement placement =
            new PartitionPlacement(8, () -> List.copyOf(liveExecutors));

    private List<SparkExecutor> owners() {
        return IntStream.range(0, 8).mapToObj(it -> placement.ownerOf(it).orElseThrow()).toList();
    }

    private List<Integer> loads() {
        return liveExecutors.stream()
                .map(executor -> Collections.frequency(owners(), executor))
                .toList();
    }

    private long changedSince(List<SparkExecutor> before) {
        return IntStream.range(0, 8).filter(it -> !owners().get(it).equals(before.get(it))).count();
    }

    @Test
    void partitionsAreAssignedInProportionToExecutorCores() {
        assertEquals(List.of(2, 6), loads());
    }

    @Test
    void executorJoiningOrLeavingMovesOnlyItsOwnPartitions() {
        var before = owners();
        liveExecutors.add(LATE);
        assertEquals(List.of(1, 3, 4), loads());
        assertEquals(4, changedSince(before));
        before = owners();
        liveExecutors.remove(SMALL);
        assertFalse(owners().contains(SMALL));
        assertEquals(1, changedSince(before));
        liveExecutors.clear();
        assertEquals(Optional.empty(), placement.ownerOf(0));
    }

    @Test
    void partitionMergedOnAnotherExecutorIsReassignedToThatExecutor() {
        int partition = owners().indexOf(SMALL);
        placement.recordMergeExecutor(partition, SMALL.id());
        placement.recordMergeExecutor(partition, LARGE.id());
        assertEquals(LARGE, owners().get(partition));
        assertEquals(1, placement.partitionMoveCount());
    }
}
