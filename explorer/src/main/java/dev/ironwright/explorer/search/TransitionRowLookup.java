package dev.ironwright.explorer.search;

import dev.ironwright.explorer.rows.PacketSet;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.rows.RowSource;
import dev.ironwright.explorer.rows.StepInput;
import dev.ironwright.explorer.tables.ReceiverKeys;
import dev.ironwright.explorer.tables.Tables;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;

/// One worker's access to the rows of a [RowSource]. Rows that are used repeatedly are found in a
/// [TransitionRowCache].
final class TransitionRowLookup {

    private final Tables transitionTables;
    private final RowSource rowSource;
    private final CoverageCounters coverageCounters;
    private final boolean usesRowCache;
    private final int firstKeySlot;

    /// Provides the first key instead of that slot, for receiving steps with shared variables.
    private final @Nullable ReceiverKeys receiverKeys;

    private final int secondKeySlot;
    private final StepInput.@Nullable PacketDelivery perPacketDelivery;
    private final StepInput.@Nullable InboxInterner inboxInterner;
    private final @Nullable InboxKeyExtractor inboxKeyExtractor;
    private final TransitionRowCache cacheByValueIds = new TransitionRowCache();
    private final TransitionRowCache cacheByInboxKey = new TransitionRowCache();

    /// @param hasRowPerPacket whether deliveries have a row for each packet
    TransitionRowLookup(
            Tables transitionTables,
            RowSource rowSource,
            CoverageCounters coverageCounters,
            boolean hasRowPerPacket) {
        this.transitionTables = transitionTables;
        this.rowSource = rowSource;
        this.coverageCounters = coverageCounters;
        perPacketDelivery =
                hasRowPerPacket && rowSource.input() instanceof StepInput.PacketDelivery it
                        ? it
                        : null;
        inboxInterner =
                rowSource.input() instanceof StepInput.ReadsInbox it ? it.inboxInterner() : null;
        inboxKeyExtractor =
                inboxInterner == null
                        ? null
                        : new InboxKeyExtractor(transitionTables, rowSource.host(), inboxInterner);
        usesRowCache =
                transitionTables.optimizations().enabled()
                        && (perPacketDelivery != null
                                || inboxInterner != null
                                || rowSource.slots() <= 2);
        firstKeySlot = rowSource.slot(0);
        var allReceiverKeys = transitionTables.rowTable().receiverKeys();
        receiverKeys =
                (perPacketDelivery != null || inboxInterner != null)
                                && allReceiverKeys.readsShared(firstKeySlot)
                        ? allReceiverKeys
                        : null;
        secondKeySlot = rowSource.slots() > 1 ? rowSource.slot(1) : -1;
    }

    RowSource rowSource() {
        return rowSource;
    }

    /// Returns the deliveries of the source, if they have a row for each packet.
    StepInput.@Nullable PacketDelivery perPacketDelivery() {
        return perPacketDelivery;
    }

    boolean readsInbox() {
        return inboxInterner != null;
    }

    /// Adds the transitions of the source in a state, and counts the visits to their rows.
    void addTransitions(int[] state, EnabledTransitions enabledTransitions) {
        if (!usesRowCache) {
            addRowTransitions(rowSource.row(state), enabledTransitions);
        } else if (rowSource.applies(state)) {
            if (perPacketDelivery != null) {
                for (int messageId :
                        perPacketDelivery.channel().deliverable(state[secondKeySlot])) {
                    addViaCache(cacheByValueIds, state, messageId, enabledTransitions);
                }
            } else {
                addViaCache(
                        cacheByValueIds,
                        state,
                        inboxInterner != null
                                ? inboxInterner.inboxIdIn(state)
                                : secondKeySlot < 0 ? 0 : state[secondKeySlot],
                        enabledTransitions);
            }
        }
    }

    /// Must be called before [#addInboxTransitions] for states with packets that are new to this
    /// object.
    ///
    /// @return false if that method needs the ids of the channels
    boolean refreshInboxKeys() {
        if (inboxKeyExtractor != null && inboxKeyExtractor.indexNewPackets()) {
            cacheByInboxKey.clear();
        }
        return inboxKeyExtractor == null || !inboxKeyExtractor.exceedsKeyWidth();
    }

    /// Like [#add(int[], EnabledTransitions)], for an inbox on a duplicating network without faults.
    void addInboxTransitions(
            int[] state, PacketSet packetsInFlight, EnabledTransitions enabledTransitions) {
        if (Objects.requireNonNull(inboxKeyExtractor).exceedsKeyWidth()) {
            addTransitions(state, enabledTransitions);
        } else {
            addViaCache(
                    cacheByInboxKey,
                    state,
                    inboxKeyExtractor.inboxKey(packetsInFlight),
                    enabledTransitions);
        }
    }

    /// Appends the rows of the source in a state, without counting visits.
    void collectRows(int[] state, List<Row> transitionRows) {
        if (perPacketDelivery == null) {
            var transitionRow = rowSource.row(state);
            if (transitionRow != null) {
                transitionRows.add(transitionRow);
            }
        } else if (rowSource.applies(state)) {
            for (int messageId : perPacketDelivery.channel().deliverable(state[secondKeySlot])) {
                transitionRows.add(
                        perPacketDelivery
                                .deliveryRowFinder()
                                .transitionRowFor(firstKeyIn(state), messageId));
            }
        }
    }

    private int firstKeyIn(int[] state) {
        return receiverKeys == null ? state[firstKeySlot] : receiverKeys.keyIn(state, firstKeySlot);
    }

    private void addViaCache(
            TransitionRowCache rowCache,
            int[] state,
            int secondKey,
            EnabledTransitions enabledTransitions) {
        int cacheEntry = rowCache.get(firstKeyIn(state), secondKey);
        if (cacheEntry == TransitionRowCache.ABSENT_ENTRY) {
            addOnCacheMiss(rowCache, state, secondKey, enabledTransitions);
        } else {
            coverageCounters.countRowVisit(rowCache.rowIdOf(cacheEntry));
            if (cacheEntry > 0) {
                enabledTransitions.addGroup(rowCache.transitionsOf(cacheEntry));
            }
        }
    }

    /// Fetches a state's transitions from the tables shared by all workers, after a miss in
    /// this worker's own cache, and adds them to `enabledTransitions`.
    ///
    /// The worker caches them only on their second use, because the shared tables may evict
    /// entries that were used once. Entries keyed by a bit mask of packets are cached at once,
    /// because there are few of them.
    @SuppressWarnings("ReferenceEquality")
    private void addOnCacheMiss(
            TransitionRowCache rowCache,
            int[] state,
            int secondKey,
            EnabledTransitions enabledTransitions) {
        var transitionRow =
                perPacketDelivery != null
                        ? perPacketDelivery
                                .deliveryRowFinder()
                                .transitionRowFor(firstKeyIn(state), secondKey)
                        : rowSource.row(withChannelContentIds(state));
        addRowTransitions(transitionRow, enabledTransitions);
        if (transitionRow != null && (transitionRow.wasMet() || rowCache == cacheByInboxKey)) {
            transitionRow.meet();
            var _ = rowCache.put(firstKeyIn(state), secondKey, transitionRow);
        }
    }

    private int[] withChannelContentIds(int[] state) {
        if (inboxInterner == null || !transitionTables.packetBits().isBits(state)) {
            return state;
        }
        var convertedState = state.clone();
        transitionTables.toIds(convertedState);
        return convertedState;
    }

    private void addRowTransitions(
            @Nullable Row transitionRow, EnabledTransitions enabledTransitions) {
        if (transitionRow != null) {
            coverageCounters.countRowVisit(transitionRow.id);
            if (transitionRow.size > 0) {
                enabledTransitions.addGroup(transitionRow.alone());
            }
        }
    }
}
