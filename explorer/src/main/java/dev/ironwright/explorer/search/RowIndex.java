package dev.ironwright.explorer.search;

import dev.ironwright.explorer.rows.Bundle;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.rows.RowSource;
import dev.ironwright.explorer.store.Chunk;
import dev.ironwright.explorer.store.PackedLayout;
import dev.ironwright.explorer.tables.Tables;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// Looks up the enabled transitions of a bit-packed state.
///
/// Most transition-table rows that apply to a state are empty. This index groups rows that
/// depend on only a few bits of the state, so that one array access finds all non-empty rows of
/// a group. An instance belongs to one worker and one bit layout.
final class RowIndex {

    /// The maximum key width, chosen so that the lookup arrays stay in the CPU cache.
    private static final int MAX_KEY_BITS = 14;

    private final PackedLayout layout;
    private final int slots;
    private final RowCounts rowCounts;
    private final Part[] parts;
    private final Bundle[] found;
    private final int[] ordinals;

    private int count;
    private int enabled;

    /// A group of transition-table rows that are looked up with one key extracted from the
    /// packed state.
    private static final class Part {
        final RowSource[] sources;

        /// The key bits: a mask for the first word, then those of any other words.
        final int word;

        final long mask;
        final Word[] others;

        /// Indexed by key. Empty if the key is too wide, in which case there is only one
        /// source.
        final @Nullable Counted[] bundles;

        Part(List<RowSource> sources, List<Word> words, int bits) {
            this.sources = sources.toArray(RowSource[]::new);
            word = words.isEmpty() ? 0 : words.getFirst().place;
            mask = words.isEmpty() ? 0 : words.getFirst().mask;
            others = words.stream().skip(1).toArray(Word[]::new);
            bundles = new Counted[bits > MAX_KEY_BITS ? 0 : 1 << bits];
        }

        int key(Chunk chunk, int index) {
            int key = (int) Long.compress(chunk.word(index, word), mask);
            for (var each : others) {
                key |= (int) Long.compress(chunk.word(index, each.place), each.mask) << each.shift;
            }
            return key;
        }
    }

    /// The bits of one 64-bit word of a packed state that belong to a lookup key, and their
    /// offset in the key.
    private record Word(int place, long mask, int shift) {}

    RowIndex(Tables tables, PackedLayout layout, RowCounts rowCounts) {
        this.layout = layout;
        this.rowCounts = rowCounts;
        slots = tables.slots();
        var sources = tables.rowSources();
        found = new Bundle[sources.size()];
        ordinals = new int[sources.size()];
        parts = parts(sources);
    }

    /// Returns true if this index is valid for the layout and the current number of slots.
    boolean supports(PackedLayout other, Tables tables) {
        return layout.alike(other) && slots == tables.slots();
    }

    private Part[] parts(List<RowSource> sources) {
        var all = new ArrayList<Part>();
        var together = new ArrayList<RowSource>();
        var keySlots = new BitSet();
        int bits = 0;
        for (var source : sources) {
            int more = moreBits(source, keySlots);
            if (bits + more > MAX_KEY_BITS && !together.isEmpty()) {
                all.add(new Part(together, words(keySlots), bits));
                together.clear();
                keySlots.clear();
                bits = 0;
                more = moreBits(source, keySlots);
            }
            together.add(source);
            slots(source).forEach(keySlots::set);
            bits += more;
        }
        if (!together.isEmpty()) {
            all.add(new Part(together, words(keySlots), bits));
        }
        return all.toArray(Part[]::new);
    }

    /// Returns the number of key bits that a source needs in addition to the given slots.
    private int moreBits(RowSource source, BitSet keySlots) {
        return slots(source).filter(slot -> !keySlots.get(slot)).map(layout::bits).sum();
    }

    private static IntStream slots(RowSource source) {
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
    void find(Chunk chunk, int index, int[] state) {
        count = 0;
        enabled = 0;
        for (var part : parts) {
            if (part.bundles.length == 0) {
                add(part.sources[0].row(state));
            } else {
                add(bundle(part, part.key(chunk, index), state));
            }
        }
    }

    /// Finds the rows of a state that is not packed.
    void find(int[] state) {
        count = 0;
        enabled = 0;
        for (var part : parts) {
            for (var source : part.sources) {
                add(source.row(state));
            }
        }
    }

    /// Returns the number of bundles found.
    int count() {
        return count;
    }

    Bundle bundle(int i) {
        return found[i];
    }

    /// Returns the index of a bundle's first transition among those of the state.
    int ordinal(int i) {
        return ordinals[i];
    }

    /// Returns the total number of transitions found.
    int enabled() {
        return enabled;
    }

    /// True if some transition is not a fault.
    boolean progresses() {
        for (int i = 0; i < count; i++) {
            if (found[i].progresses()) {
                return true;
            }
        }
        return false;
    }

    private void add(Counted bundle) {
        rowCounts.visit(bundle);
        add(bundle.rows);
    }

    private void add(@Nullable Row row) {
        if (row != null) {
            rowCounts.visit(row);
            add(row.alone());
        }
    }

    private void add(Bundle bundle) {
        if (bundle.size() > 0) {
            found[count] = bundle;
            ordinals[count++] = enabled;
            enabled += bundle.size();
        }
    }

    private Counted bundle(Part part, int key, int[] state) {
        var known = part.bundles[key];
        return known == null ? newBundle(part, key, state) : known;
    }

    private Counted newBundle(Part part, int key, int[] state) {
        var all = new ArrayList<Row>();
        for (var source : part.sources) {
            var row = source.row(state);
            if (row != null) {
                all.add(row);
            }
        }
        var bundle = rowCounts.newBundle(all);
        part.bundles[key] = bundle;
        return bundle;
    }

    /// Transition-table rows that are looked up together, with the id of their shared visit
    /// counter.
    record Counted(int id, List<Row> all, Bundle rows) {

        Counted(int id, List<Row> all) {
            this(id, List.copyOf(all), new Bundle(all));
        }
    }
}
