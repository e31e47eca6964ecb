package dev.ironwright.explorer.search;

import dev.ironwright.explorer.rows.Bundle;
import dev.ironwright.explorer.rows.PacketSet;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.store.PackedLayout;
import dev.ironwright.explorer.store.StateChunk;
import dev.ironwright.explorer.tables.Tables;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Looks up the enabled transitions of a bit-packed state.
///
/// Most transition-table rows that apply to a state are empty. This index groups rows that
/// depend on only a few bits of the state, so that one array access finds all non-empty rows of
/// a group. An instance belongs to one worker and one bit layout.
final class PackedTransitionIndex {

    /// The maximum key width, chosen so that the lookup arrays stay in the CPU cache.
    private static final int MAX_KEY_BITS = 14;

    /// The width with which small models also have sources that are too wide.
    private static final int EAGER_MODE_KEY_BITS = 4;

    private final PackedLayout stateLayout;
    private final CoverageCounters coverageCounters;
    private final Tables transitionTables;
    private final int maxKeyBits;
    private final boolean allowsPacketBitsets;
    private final @Nullable DeliveryMasks deliveryMasks;
    private final PacketSet packetsInFlight = new PacketSet();
    private final LookupGroup[] lookupGroups;
    private final Map<KeyShape, @Nullable CountedRowGroup[]> entriesByShape = new HashMap<>();

    /// True if some deliveries or inboxes are looked up by the bits of the packets.
    private final boolean usesPacketMasks;

    /// A group of transition-table rows that are looked up with one key extracted from the
    /// packed state.
    private static final class LookupGroup {
        final TransitionRowLookup[] rowLookups;

        /// The key bits: a mask for the first word, then those of any other words.
        final int firstKeyWordIndex;

        final long firstKeyWordMask;
        final KeySegment[] otherKeySegments;

        /// Indexed by key. Empty if the key is too wide, in which case there is only one
        /// source.
        final @Nullable CountedRowGroup[] rowGroupsByKey;

        /// @param rowGroupsByKey may come from an earlier index whose keys mean the same
        LookupGroup(
                List<TransitionRowLookup> rowLookups,
                List<KeySegment> keySegments,
                @Nullable CountedRowGroup[] rowGroupsByKey) {
            this.rowLookups = rowLookups.toArray(TransitionRowLookup[]::new);
            firstKeyWordIndex = keySegments.isEmpty() ? 0 : keySegments.getFirst().wordIndex;
            firstKeyWordMask = keySegments.isEmpty() ? 0 : keySegments.getFirst().keyBitMask;
            otherKeySegments = keySegments.stream().skip(1).toArray(KeySegment[]::new);
            this.rowGroupsByKey = rowGroupsByKey;
        }

        int extractKey(StateChunk chunk, int stateIndex) {
            int lookupKey =
                    (int)
                            Long.compress(
                                    chunk.packedWord(stateIndex, firstKeyWordIndex),
                                    firstKeyWordMask);
            for (var keySegment : otherKeySegments) {
                lookupKey |=
                        (int)
                                        Long.compress(
                                                chunk.packedWord(stateIndex, keySegment.wordIndex),
                                                keySegment.keyBitMask)
                                << keySegment.shiftInKey;
            }
            return lookupKey;
        }
    }

    /// The bits of one 64-bit word of a packed state that belong to a lookup key, and their
    /// offset in the key.
    private record KeySegment(int wordIndex, long keyBitMask, int shiftInKey) {}

    /// What the keys of a group mean, wherever its slots are in a packed state.
    ///
    /// @param slots from the least significant bits of a key to the most significant ones
    private record KeyShape(
            List<TransitionRowLookup> rowLookups, List<Integer> slots, List<Integer> widths) {}

    /// How the packets in flight are represented.
    ///
    /// @param deliveryMasks null if packets cannot be represented as bits
    /// @param allowsPacketBitsets whether states can be in bit form, so that no key may contain
    ///     a channel
    record PacketForm(@Nullable DeliveryMasks deliveryMasks, boolean allowsPacketBitsets) {}

    /// @param previous the index that this one replaces. A new layout usually widens only one slot,
    ///     so most groups keep their entries.
    PackedTransitionIndex(
            Tables transitionTables,
            TransitionRowLookup[] rowLookups,
            PackedLayout stateLayout,
            CoverageCounters coverageCounters,
            PacketForm packetForm,
            @Nullable PackedTransitionIndex previous) {
        this.transitionTables = transitionTables;
        this.stateLayout = stateLayout;
        this.coverageCounters = coverageCounters;
        deliveryMasks = packetForm.deliveryMasks;
        allowsPacketBitsets = packetForm.allowsPacketBitsets;
        maxKeyBits =
                transitionTables.optimizations().isEager() ? EAGER_MODE_KEY_BITS : MAX_KEY_BITS;
        var wideKeyLookups = Stream.of(rowLookups).filter(this::hasTooWideKey).toList();
        usesPacketMasks =
                deliveryMasks != null
                        && wideKeyLookups.stream()
                                .anyMatch(it -> it.perPacketDelivery() != null || it.readsInbox());
        if (previous != null) {
            entriesByShape.putAll(previous.entriesByShape);
        }
        lookupGroups = groupLookups(rowLookups);
        var usedEntries = Stream.of(lookupGroups).map(it -> it.rowGroupsByKey).toList();
        entriesByShape.values().retainAll(usedEntries);
    }

    /// Returns true if this index is valid for the layout and the representation of packets.
    boolean isValidFor(PackedLayout otherLayout, @Nullable DeliveryMasks otherDeliveryMasks) {
        return stateLayout.hasSameWidths(otherLayout)
                && Objects.equals(otherDeliveryMasks, deliveryMasks);
    }

    /// Must be called before each chunk, whose states may have new packets.
    ///
    /// @return true if [#findEnabledTransitions] accepts states in bit form
    boolean refreshForChunk() {
        boolean needsChannelContentIds = !allowsPacketBitsets || deliveryMasks == null;
        if (usesPacketMasks) {
            Objects.requireNonNull(deliveryMasks).indexNewPackets();
            for (var lookupGroup : lookupGroups) {
                needsChannelContentIds |=
                        lookupGroup.rowGroupsByKey.length == 0
                                && !lookupGroup.rowLookups[0].refreshInboxKeys();
            }
        }
        return !needsChannelContentIds;
    }

    /// Divides the transition lookups into groups, each of which shares one cache. A group's
    /// cache key consists of the state bits that its lookups read, so consecutive lookups are
    /// grouped only while those bits fit in `maxKeyBits`. If packets are stored as bit masks,
    /// all packet deliveries form one group.
    private LookupGroup[] groupLookups(TransitionRowLookup[] rowLookups) {
        var groups = new ArrayList<LookupGroup>();
        var currentGroupLookups = new ArrayList<TransitionRowLookup>();
        var keySlots = new BitSet();
        boolean followsDeliveryLookup = false;
        for (var rowLookup : rowLookups) {
            var delivery = usesPacketMasks ? rowLookup.perPacketDelivery() : null;
            boolean needsOwnGroup = delivery != null || hasTooWideKey(rowLookup);
            if (needsOwnGroup
                    || keyBitCountOf(keySlots) + additionalKeyBits(rowLookup, keySlots)
                            > maxKeyBits) {
                finishLookupGroup(currentGroupLookups, keySlots, groups);
            }
            if (delivery != null) {
                Objects.requireNonNull(deliveryMasks).registerChannel(delivery);
            }
            if (!needsOwnGroup) {
                currentGroupLookups.add(rowLookup);
                inputSlotsOf(rowLookup).forEach(keySlots::set);
            } else if (delivery == null || !followsDeliveryLookup) {
                groups.add(new LookupGroup(List.of(rowLookup), List.of(), new CountedRowGroup[0]));
            }
            followsDeliveryLookup = delivery != null;
        }
        finishLookupGroup(currentGroupLookups, keySlots, groups);
        return groups.toArray(LookupGroup[]::new);
    }

    /// Finishes the current group of transition lookups: adds it to `groups` unless it is empty,
    /// and clears `rowLookups` and `keySlots` for the next group.
    private void finishLookupGroup(
            List<TransitionRowLookup> rowLookups, BitSet keySlots, List<LookupGroup> groups) {
        if (!rowLookups.isEmpty()) {
            var entries =
                    entriesByShape.computeIfAbsent(
                            shapeOf(rowLookups, keySlots),
                            _ -> new CountedRowGroup[1 << keyBitCountOf(keySlots)]);
            groups.add(new LookupGroup(rowLookups, keySegmentsOf(keySlots), entries));
        }
        rowLookups.clear();
        keySlots.clear();
    }

    private KeyShape shapeOf(List<TransitionRowLookup> rowLookups, BitSet keySlots) {
        var byPosition =
                Comparator.comparingInt(stateLayout::wordIndexOf)
                        .thenComparingInt(
                                slot -> Long.numberOfTrailingZeros(stateLayout.maskInWord(slot)));
        var slots =
                keySlots.stream()
                        .filter(slot -> stateLayout.slotWidth(slot) > 0)
                        .boxed()
                        .sorted(byPosition)
                        .toList();
        var widths = slots.stream().map(stateLayout::slotWidth).toList();
        return new KeyShape(List.copyOf(rowLookups), slots, widths);
    }

    private boolean hasTooWideKey(TransitionRowLookup rowLookup) {
        return allowsPacketBitsets
                        && (rowLookup.perPacketDelivery() != null || rowLookup.readsInbox())
                || additionalKeyBits(rowLookup, new BitSet()) > maxKeyBits;
    }

    private int keyBitCountOf(BitSet keySlots) {
        return keySlots.stream().map(stateLayout::slotWidth).sum();
    }

    /// Returns how many bits the cache key would grow by if it also covered the state-vector
    /// entries that `rowLookup` reads.
    ///
    /// @param keySlots the entries that the key already covers
    private int additionalKeyBits(TransitionRowLookup rowLookup, BitSet keySlots) {
        return inputSlotsOf(rowLookup)
                .filter(slot -> !keySlots.get(slot))
                .map(stateLayout::slotWidth)
                .sum();
    }

    private static IntStream inputSlotsOf(TransitionRowLookup lookup) {
        var rowSource = lookup.rowSource();
        return IntStream.range(0, rowSource.slots()).map(rowSource::slot).distinct();
    }

    private List<KeySegment> keySegmentsOf(BitSet keySlots) {
        var maskByWordIndex = new TreeMap<Integer, Long>();
        keySlots.stream()
                .filter(slot -> stateLayout.slotWidth(slot) > 0)
                .forEach(slot ->
                        maskByWordIndex.merge(
                                stateLayout.wordIndexOf(slot),
                                stateLayout.maskInWord(slot),
                                (a, b) -> a | b));
        var keySegments = new ArrayList<KeySegment>();
        int shiftInKey = 0;
        for (var wordMaskEntry : maskByWordIndex.entrySet()) {
            keySegments.add(
                    new KeySegment(wordMaskEntry.getKey(), wordMaskEntry.getValue(), shiftInKey));
            shiftInKey += Long.bitCount(wordMaskEntry.getValue());
        }
        return keySegments;
    }

    /// Finds the rows of a packed state that are not empty, in the order of [Tables#rowsOf].
    ///
    /// @param state the same state, unpacked
    void findEnabledTransitions(
            StateChunk chunk, int stateIndex, int[] state, EnabledTransitions enabledTransitions) {
        if (usesPacketMasks) {
            transitionTables.packetBits().load(state, packetsInFlight);
        }
        for (var lookupGroup : lookupGroups) {
            if (lookupGroup.rowGroupsByKey.length == 0) {
                findWithoutIndex(lookupGroup.rowLookups[0], state, enabledTransitions);
            } else {
                var rowGroup =
                        rowGroupFor(lookupGroup, lookupGroup.extractKey(chunk, stateIndex), state);
                rowGroup.visitCount++;
                if (rowGroup.transitions.size() > 0) {
                    enabledTransitions.addGroup(rowGroup.transitions);
                }
            }
        }
    }

    private void findWithoutIndex(
            TransitionRowLookup rowLookup, int[] state, EnabledTransitions enabledTransitions) {
        if (usesPacketMasks && rowLookup.perPacketDelivery() != null) {
            Objects.requireNonNull(deliveryMasks)
                    .collectEnabledDeliveries(state, packetsInFlight, enabledTransitions);
        } else if (usesPacketMasks && rowLookup.readsInbox()) {
            rowLookup.addInboxTransitions(state, packetsInFlight, enabledTransitions);
        } else {
            rowLookup.addTransitions(state, enabledTransitions);
        }
    }

    private CountedRowGroup rowGroupFor(LookupGroup lookupGroup, int lookupKey, int[] state) {
        var cachedRowGroup = lookupGroup.rowGroupsByKey[lookupKey];
        return cachedRowGroup == null ? newRowGroup(lookupGroup, lookupKey, state) : cachedRowGroup;
    }

    private CountedRowGroup newRowGroup(LookupGroup lookupGroup, int lookupKey, int[] state) {
        var transitionRows = new ArrayList<Row>();
        for (var rowLookup : lookupGroup.rowLookups) {
            rowLookup.collectRows(state, transitionRows);
        }
        var rowGroup = coverageCounters.registerRowGroup(transitionRows);
        lookupGroup.rowGroupsByKey[lookupKey] = rowGroup;
        return rowGroup;
    }

    /// Transition-table rows that are looked up together, with their shared visit counter.
    static final class CountedRowGroup {
        final Bundle transitions;
        long visitCount;

        CountedRowGroup(Bundle transitions) {
            this.transitions = transitions;
        }
    }
}
