package dev.ironwright.explorer.internal.algorithm;

import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.direct.SlotInterningPolicy;
import dev.ironwright.explorer.rows.Channel;
import dev.ironwright.explorer.search.SearchContext;
import dev.ironwright.explorer.search.SearchWorker;

import java.util.List;
import java.util.stream.Stream;

/// Switches the workers of a breadth-first search between the transition tables, packet bitsets
/// and direct evaluation. The workers must be paused for each switch.
final class SuccessorPathSelector {

    /// The number of channel contents from which states store their packets as bits.
    private static final int PACKET_BITSET_THRESHOLD = 1 << 9;

    private final SearchContext context;
    private final StateReduction reduction;
    private final List<SearchWorker> workers;
    private final SlotInterningPolicy interningPolicy;
    private boolean mayUsePacketBitsets;

    SuccessorPathSelector(
            SearchContext context, StateReduction reduction, List<SearchWorker> workers) {
        this.context = context;
        this.reduction = reduction;
        this.workers = workers;
        boolean hasCheckpoints = context.plan().storage().checkpoints().isPresent();
        mayUsePacketBitsets = !reduction.needsInternedValues() && !hasCheckpoints;
        interningPolicy =
                new SlotInterningPolicy(
                        context.transitionTables(),
                        reduction.allowsDirectSlots()
                                && !hasCheckpoints
                                && context.claimMonitor().supportsDirect()
                                && context.plan().optimizations() != Optimizations.TABLES,
                        reduction::groupOfSlot);
    }

    SlotInterningPolicy interningPolicy() {
        return interningPolicy;
    }

    void enableBitsetsIfUseful() {
        var transitionTables = context.transitionTables();
        if (mayUsePacketBitsets
                && workers.getFirst().supportsPacketBitsets()
                && Stream.of(transitionTables.channels()).mapToInt(Channel::size).sum()
                        >= transitionTables.optimizations().threshold(PACKET_BITSET_THRESHOLD, 4)
                && context.claimMonitor().supportsBits()) {
            mayUsePacketBitsets = false;
            workers.forEach(SearchWorker::allowPacketBitsets);
        }
    }

    /// Returns true if the workers should pause for [#changeDirectSlots].
    boolean isSlotChangeDue(long stateCount, boolean isWithinLevel) {
        return (!isWithinLevel || reduction.allowsSlotChangeWithinLevel())
                && interningPolicy.isDecisionDue(stateCount);
    }

    /// @param depth the depth of the level that is expanded next
    void changeDirectSlots(long stateCount, int depth) {
        interningPolicy
                .applyPendingChange(stateCount)
                .ifPresent(slots -> {
                    reduction.onSlotChange(depth);
                    workers.forEach(worker -> worker.setUninternedSlots(slots, interningPolicy));
                });
    }
}
