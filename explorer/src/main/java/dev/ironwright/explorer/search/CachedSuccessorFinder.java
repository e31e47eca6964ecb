package dev.ironwright.explorer.search;

import dev.ironwright.explorer.direct.UninternedSlotValues;
import dev.ironwright.explorer.rows.PacketSet;
import dev.ironwright.explorer.search.PackedTransitionIndex.PacketForm;
import dev.ironwright.explorer.store.StateChunk;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.Capacity;

import org.jspecify.annotations.Nullable;

import java.util.Objects;

/// Finds transitions in the transition tables.
final class CachedSuccessorFinder implements SuccessorFinder {

    /// The minimum chunk size that justifies building a [PackedTransitionIndex].
    private static final int MIN_CHUNK_SIZE_TO_INDEX = 64;

    private final Tables transitionTables;
    private final CoverageCounters coverageCounters;
    private final boolean hasRowPerPacket;
    private TransitionRowLookup[] rowLookups = {};
    private int knownSlotCount = -1;
    private int knownEvictionCount;
    private @Nullable PackedTransitionIndex transitionIndexTable;
    private final DeliveryMasks deliveryMasks;
    private final PacketSet packetsInFlight = new PacketSet();
    private boolean usesTransitionIndex;

    /// Whether chunks may contain states in bit form.
    private boolean mayHavePacketBitsets;

    /// Whether the states of the current chunk are expanded in bit form.
    private boolean expandsAsPacketBitsets;

    /// @param hasRowPerPacket whether deliveries are looked up per packet instead of per channel
    ///     content
    CachedSuccessorFinder(
            Tables transitionTables, CoverageCounters coverageCounters, boolean hasRowPerPacket) {
        this.transitionTables = transitionTables;
        this.coverageCounters = coverageCounters;
        this.hasRowPerPacket = hasRowPerPacket && transitionTables.optimizations().enabled();
        deliveryMasks = new DeliveryMasks(transitionTables, coverageCounters);
    }

    /// Returns a lookup for each source of rows, in transition order. The array is replaced when
    /// a channel is added.
    TransitionRowLookup[] rowLookups() {
        if (knownSlotCount != transitionTables.slots()) {
            knownSlotCount = transitionTables.slots();
            transitionIndexTable = null;

            rowLookups =
                    transitionTables.rowSources().stream()
                            .map(rowSource ->
                                    new TransitionRowLookup(
                                            transitionTables,
                                            rowSource,
                                            coverageCounters,
                                            hasRowPerPacket))
                            .toArray(TransitionRowLookup[]::new);
        }
        return rowLookups;
    }

    /// Empties this worker's caches if the tables have evicted all rows. Call it between chunks.
    void releaseEvictedRows() {
        int evictionCount = transitionTables.rowTable().fullEvictionCount();
        if (knownEvictionCount != evictionCount) {
            knownEvictionCount = evictionCount;
            coverageCounters.releaseRowGroups();
            deliveryMasks.clear();
            transitionIndexTable = null;
            rowLookups = new TransitionRowLookup[0];
            knownSlotCount = -1;
        }
    }

    @Override
    public void beginChunk(StateChunk chunk) {
        releaseEvictedRows();
        var currentLookups = rowLookups();
        var usableDeliveryMasks = supportsPacketBitsets() ? deliveryMasks : null;
        var reusableIndex =
                transitionIndexTable != null
                                && transitionIndexTable.isValidFor(
                                        chunk.layout(), usableDeliveryMasks)
                        ? transitionIndexTable
                        : null;
        usesTransitionIndex =
                chunk.uninternedValues() == null
                        && (reusableIndex != null
                                || mayHavePacketBitsets
                                || chunk.size()
                                        >= transitionTables
                                                .optimizations()
                                                .threshold(MIN_CHUNK_SIZE_TO_INDEX, 1));
        if (usesTransitionIndex) {
            transitionIndexTable =
                    reusableIndex != null
                            ? reusableIndex
                            : new PackedTransitionIndex(
                                    transitionTables,
                                    currentLookups,
                                    chunk.layout(),
                                    coverageCounters,
                                    new PacketForm(usableDeliveryMasks, mayHavePacketBitsets),
                                    transitionIndexTable);
        }
        expandsAsPacketBitsets =
                usesTransitionIndex
                        && Objects.requireNonNull(transitionIndexTable).refreshForChunk();
    }

    /// Expands states in bit form from now on, while that is possible.
    void allowPacketBitsets() {
        mayHavePacketBitsets = true;
        transitionIndexTable = null;
    }

    /// Returns true if the packets in flight, as bits, determine all deliveries and inboxes.
    boolean supportsPacketBitsets() {
        var setup = transitionTables.instance().setup();
        return hasRowPerPacket
                && !setup.network().consumes()
                && !transitionTables.hasEnvironment()
                && Capacity.of(setup).isEmpty()
                && transitionTables.packetNumbers().allHaveBits();
    }

    @Override
    public boolean findTransitions(
            StateChunk chunk, int stateIndex, int[] state, EnabledTransitions enabledTransitions) {
        if (!expandsAsPacketBitsets) {
            transitionTables.toIds(state);
        } else if (!transitionTables.packetBits().isBits(state)) {
            transitionTables.packetBits().load(state, packetsInFlight);
            transitionTables.packetBits().toBits(state, packetsInFlight);
        }
        if (usesTransitionIndex) {
            Objects.requireNonNull(transitionIndexTable)
                    .findEnabledTransitions(chunk, stateIndex, state, enabledTransitions);
            if (expandsAsPacketBitsets && !transitionTables.packetNumbers().allHaveBits()) {
                transitionTables.toIds(state); // A transition may send a packet that has no bit.
            }
            return true;
        }
        var storedValues = chunk.uninternedValues();
        for (int i = 0; storedValues != null && i < storedValues.slotCount(); i++) {
            state[storedValues.slotAt(i)] =
                    UninternedSlotValues.intern(
                            transitionTables,
                            storedValues.slotAt(i),
                            storedValues.valueAt(stateIndex, i));
        }
        findUnpackedTransitions(state, enabledTransitions);
        return true;
    }

    /// Finds the transitions of a state that is not packed.
    void findUnpackedTransitions(int[] state, EnabledTransitions enabledTransitions) {
        for (var rowLookup : rowLookups()) {
            rowLookup.addTransitions(state, enabledTransitions);
        }
    }
}
