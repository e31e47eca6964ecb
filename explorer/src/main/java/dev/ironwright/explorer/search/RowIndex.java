package dev.ironwright.explorer.search;

import dev.ironwright.explorer.rows.Bundle;
import dev.ironwright.explorer.rows.PacketSet;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.store.Chunk;
import dev.ironwright.explorer.store.PackedLayout;
import dev.ironwright.explorer.tables.Tables;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Looks up the enabled transitions of a bit-packed state.
///
/// Most transition-table rows that apply to a state are empty. This index groups rows that
/// depend on only a few bits of the state, so that one array access finds all non-empty rows of
/// a group. An instance belongs to one worker and one bit layout.
final class RowIndex {

    /// The maximum key width, chosen so that the lookup arrays stay in the CPU cache.
    private static final int MAX_KEY_BITS = 14;

    /// The width with which small models also have sources that are too wide.
    private static final int MIN_KEY_BITS = 4;

    private final PackedLayout layout;
    private final RowCounts rowCounts;
    private final Tables tables;
    private final int maxKeyBits;
    private final boolean forBits;
    private final @Nullable DeliveryMasks deliveries;
    private final PacketSet inFlight = new PacketSet();
    private final Part[] parts;

    /// True if some deliveries or inboxes are looked up by the bits of the packets.
    private final boolean usesMasks;

    /// A group of transition-table rows that are looked up with one key extracted from the
    /// packed state.
    private static final class Part {
        final RowLookup[] sources;

        /// The key bits: a mask for the first word, then those of any other words.
        final int word;

        final long mask;
        final Word[] otherWords;

        /// Indexed by key. Empty if the key is too wide, in which case there is only one
        /// source.
        final @Nullable Counted[] bundles;

        /// @param bits the width of the key, or -1 if it is too wide
        Part(List<RowLookup> sources, List<Word> keyWords, int bits) {
            this.sources = sources.toArray(RowLookup[]::new);
            word = keyWords.isEmpty() ? 0 : keyWords.getFirst().wordIndex;
            mask = keyWords.isEmpty() ? 0 : keyWords.getFirst().mask;
            otherWords = keyWords.stream().skip(1).toArray(Word[]::new);
            bundles = new Counted[bits < 0 ? 0 : 1 << bits];
        }

        int key(Chunk chunk, int index) {
            int key = (int) Long.compress(chunk.word(index, word), mask);
            for (var keyWord : otherWords) {
                key |=
                        (int) Long.compress(chunk.word(index, keyWord.wordIndex), keyWord.mask)
                                << keyWord.shift;
            }
            return key;
        }
    }

    /// The bits of one 64-bit word of a packed state that belong to a lookup key, and their
    /// offset in the key.
    private record Word(int wordIndex, long mask, int shift) {}

    /// @param deliveries null if packets cannot be represented as bits
    /// @param forBits whether states can be in bit form, so that no key may contain a channel
    RowIndex(
            Tables tables,
            RowLookup[] sources,
            PackedLayout layout,
            RowCounts rowCounts,
            @Nullable DeliveryMasks deliveries,
            boolean forBits) {
        this.tables = tables;
        this.layout = layout;
        this.rowCounts = rowCounts;
        this.deliveries = deliveries;
        this.forBits = forBits;
        maxKeyBits = tables.optimizations().isEager() ? MIN_KEY_BITS : MAX_KEY_BITS;
        var wideSources = Stream.of(sources).filter(this::isWide).toList();
        usesMasks =
                deliveries != null
                        && wideSources.stream()
                                .anyMatch(it -> it.delivery() != null || it.readsInbox());
        parts = parts(sources);
    }

    /// Returns true if this index is valid for the layout and the representation of packets.
    boolean supports(PackedLayout otherLayout, @Nullable DeliveryMasks masks) {
        return layout.hasSameWidths(otherLayout) && Objects.equals(masks, deliveries);
    }

    /// Must be called before each chunk, whose states may have new packets.
    ///
    /// @return true if [#find] accepts states in bit form
    boolean refresh() {
        boolean needsIds = !forBits || deliveries == null;
        if (usesMasks) {
            Objects.requireNonNull(deliveries).refresh();
            for (var lookupGroup : parts) {
                needsIds |=
                        lookupGroup.bundles.length == 0 && !lookupGroup.sources[0].refreshInbox();
            }
        }
        return !needsIds;
    }

    /// Splits the transition lookups into groups that each share one cache. Consecutive
    /// lookups are grouped while the state bits that they read fit in `maxKeyBits`. If packet
    /// bit masks are used, all packet deliveries form a single group.
    private Part[] parts(RowLookup[] sources) {
        var partList = new ArrayList<Part>();
        var group = new ArrayList<RowLookup>();
        var keySlots = new BitSet();
        boolean afterDelivery = false;
        for (var source : sources) {
            var delivery = usesMasks ? source.delivery() : null;
            boolean needsOwnPart = delivery != null || isWide(source);
            if (needsOwnPart || bits(keySlots) + additionalBits(source, keySlots) > maxKeyBits) {
                addPart(group, keySlots, partList);
            }
            if (delivery != null) {
                Objects.requireNonNull(deliveries).register(delivery);
            }
            if (!needsOwnPart) {
                group.add(source);
                slots(source).forEach(keySlots::set);
            } else if (delivery == null || !afterDelivery) {
                partList.add(new Part(List.of(source), List.of(), -1));
            }
            afterDelivery = delivery != null;
        }
        addPart(group, keySlots, partList);
        return partList.toArray(Part[]::new);
    }

    /// Finishes the current group of transition lookups: adds it to `into` unless it is empty,
    /// and clears `sources` and `keySlots` for the next group.
    private void addPart(List<RowLookup> sources, BitSet keySlots, List<Part> into) {
        if (!sources.isEmpty()) {
            into.add(new Part(sources, keyWords(keySlots), bits(keySlots)));
        }
        sources.clear();
        keySlots.clear();
    }

    private boolean isWide(RowLookup source) {
        return forBits && (source.delivery() != null || source.readsInbox())
                || additionalBits(source, new BitSet()) > maxKeyBits;
    }

    private int bits(BitSet keySlots) {
        return keySlots.stream().map(layout::bits).sum();
    }

    /// Returns how many bits the cache key would grow by if it also covered the state-vector
    /// entries that `source` reads.
    ///
    /// @param keySlots the entries that the key already covers
    private int additionalBits(RowLookup source, BitSet keySlots) {
        return slots(source).filter(slot -> !keySlots.get(slot)).map(layout::bits).sum();
    }

    private static IntStream slots(RowLookup lookup) {
        var source = lookup.source();
        return IntStream.range(0, source.slots()).map(source::slot).distinct();
    }

    private List<Word> keyWords(BitSet keySlots) {
        var masks = new TreeMap<Integer, Long>();
        keySlots.stream()
                .filter(slot -> layout.bits(slot) > 0)
                .forEach(
                        slot -> masks.merge(layout.word(slot), layout.mask(slot), (a, b) -> a | b));
        var keyWords = new ArrayList<Word>();
        int shift = 0;
        for (var entry : masks.entrySet()) {
            keyWords.add(new Word(entry.getKey(), entry.getValue(), shift));
            shift += Long.bitCount(entry.getValue());
        }
        return keyWords;
    }

    /// Finds the rows of a packed state that are not empty, in the order of [Tables#rowsOf].
    ///
    /// @param state the same state, unpacked
    void find(Chunk chunk, int index, int[] state, EnabledMoves into) {
        if (usesMasks) {
            tables.packetBits().load(state, inFlight);
        }
        for (var lookupGroup : parts) {
            if (lookupGroup.bundles.length == 0) {
                findWide(lookupGroup.sources[0], state, into);
            } else {
                var bundle = bundle(lookupGroup, lookupGroup.key(chunk, index), state);
                rowCounts.visit(bundle);
                if (bundle.rows.size() > 0) {
                    into.add(bundle.rows);
                }
            }
        }
    }

    private void findWide(RowLookup source, int[] state, EnabledMoves into) {
        if (usesMasks && source.delivery() != null) {
            Objects.requireNonNull(deliveries).add(state, inFlight, into);
        } else if (usesMasks && source.readsInbox()) {
            source.addForInbox(state, inFlight, into);
        } else {
            source.add(state, into);
        }
    }

    private Counted bundle(Part lookupGroup, int key, int[] state) {
        var cached = lookupGroup.bundles[key];
        return cached == null ? newBundle(lookupGroup, key, state) : cached;
    }

    private Counted newBundle(Part lookupGroup, int key, int[] state) {
        var nonEmptyRows = new ArrayList<Row>();
        for (var source : lookupGroup.sources) {
            source.collect(state, nonEmptyRows);
        }
        var bundle = rowCounts.newBundle(nonEmptyRows);
        lookupGroup.bundles[key] = bundle;
        return bundle;
    }

    /// Transition-table rows that are looked up together, with the id of their shared visit
    /// counter.
    record Counted(int id, Bundle rows) {}
}
