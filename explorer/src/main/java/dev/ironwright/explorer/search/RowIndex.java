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
        final Word[] others;

        /// Indexed by key. Empty if the key is too wide, in which case there is only one
        /// source.
        final @Nullable Counted[] bundles;

        /// @param bits the width of the key, or -1 if it is too wide
        Part(List<RowLookup> sources, List<Word> words, int bits) {
            this.sources = sources.toArray(RowLookup[]::new);
            word = words.isEmpty() ? 0 : words.getFirst().wordIndex;
            mask = words.isEmpty() ? 0 : words.getFirst().mask;
            others = words.stream().skip(1).toArray(Word[]::new);
            bundles = new Counted[bits < 0 ? 0 : 1 << bits];
        }

        int key(Chunk chunk, int index) {
            int key = (int) Long.compress(chunk.word(index, word), mask);
            for (var each : others) {
                key |=
                        (int) Long.compress(chunk.word(index, each.wordIndex), each.mask)
                                << each.shift;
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
        var wide = Stream.of(sources).filter(this::isWide).toList();
        usesMasks =
                deliveries != null
                        && wide.stream().anyMatch(it -> it.delivery() != null || it.readsInbox());
        parts = parts(sources);
    }

    /// Returns true if this index is valid for the layout and the representation of packets.
    boolean supports(PackedLayout other, @Nullable DeliveryMasks masks) {
        return layout.alike(other) && Objects.equals(masks, deliveries);
    }

    /// Must be called before each chunk, whose states may have new packets.
    ///
    /// @return true if [#find] accepts states in bit form
    boolean refresh() {
        boolean needsIds = !forBits || deliveries == null;
        if (usesMasks) {
            Objects.requireNonNull(deliveries).refresh();
            for (var part : parts) {
                needsIds |= part.bundles.length == 0 && !part.sources[0].refreshInbox();
            }
        }
        return !needsIds;
    }

    /// Groups consecutive row sources into parts whose combined key fits the maximum width. If
    /// packet masks are used, all deliveries form one part, represented by their first source.
    private Part[] parts(RowLookup[] sources) {
        var all = new ArrayList<Part>();
        var group = new ArrayList<RowLookup>();
        var keySlots = new BitSet();
        boolean afterDelivery = false;
        for (var source : sources) {
            var delivery = usesMasks ? source.delivery() : null;
            boolean wide = delivery != null || isWide(source);
            if (wide || bits(keySlots) + additionalBits(source, keySlots) > maxKeyBits) {
                addPart(group, keySlots, all);
            }
            if (delivery != null) {
                Objects.requireNonNull(deliveries).register(delivery);
            }
            if (!wide) {
                group.add(source);
                slots(source).forEach(keySlots::set);
            } else if (delivery == null || !afterDelivery) {
                all.add(new Part(List.of(source), List.of(), -1));
            }
            afterDelivery = delivery != null;
        }
        addPart(group, keySlots, all);
        return all.toArray(Part[]::new);
    }

    /// Adds a part for the collected sources, if there are any, and then clears `sources` and
    /// `keySlots` for the next part.
    private void addPart(List<RowLookup> sources, BitSet keySlots, List<Part> into) {
        if (!sources.isEmpty()) {
            into.add(new Part(sources, words(keySlots), bits(keySlots)));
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

    /// Returns the number of key bits that a source needs in addition to the given slots.
    private int additionalBits(RowLookup source, BitSet keySlots) {
        return slots(source).filter(slot -> !keySlots.get(slot)).map(layout::bits).sum();
    }

    private static IntStream slots(RowLookup lookup) {
        var source = lookup.source();
        return IntStream.range(0, source.slots()).map(source::slot).distinct();
    }

    private List<Word> words(BitSet keySlots) {
        var masks = new TreeMap<Integer, Long>();
        keySlots.stream()
                .filter(slot -> layout.bits(slot) > 0)
                .forEach(
                        slot -> masks.merge(layout.word(slot), layout.mask(slot), (a, b) -> a | b));
        var words = new ArrayList<Word>();
        int shift = 0;
        for (var each : masks.entrySet()) {
            words.add(new Word(each.getKey(), each.getValue(), shift));
            shift += Long.bitCount(each.getValue());
        }
        return words;
    }

    /// Finds the rows of a packed state that are not empty, in the order of [Tables#rowsOf].
    ///
    /// @param state the same state, unpacked
    void find(Chunk chunk, int index, int[] state, EnabledMoves into) {
        if (usesMasks) {
            tables.packetBits().load(state, inFlight);
        }
        for (var part : parts) {
            if (part.bundles.length == 0) {
                findWide(part.sources[0], state, into);
            } else {
                var bundle = bundle(part, part.key(chunk, index), state);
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

    private Counted bundle(Part part, int key, int[] state) {
        var cached = part.bundles[key];
        return cached == null ? newBundle(part, key, state) : cached;
    }

    private Counted newBundle(Part part, int key, int[] state) {
        var all = new ArrayList<Row>();
        for (var source : part.sources) {
            source.collect(state, all);
        }
        var bundle = rowCounts.newBundle(all);
        part.bundles[key] = bundle;
        return bundle;
    }

    /// Transition-table rows that are looked up together, with the id of their shared visit
    /// counter.
    record Counted(int id, Bundle rows) {}
}
