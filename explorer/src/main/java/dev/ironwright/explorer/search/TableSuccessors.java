package dev.ironwright.explorer.search;

import dev.ironwright.explorer.direct.DirectValues;
import dev.ironwright.explorer.rows.PacketSet;
import dev.ironwright.explorer.store.Chunk;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.Capacity;

import org.jspecify.annotations.Nullable;

import java.util.Objects;

/// Finds transitions in the transition tables.
final class TableSuccessors implements SuccessorFinder {

    /// The minimum chunk size that justifies building a [RowIndex].
    private static final int MIN_INDEXED_CHUNK = 64;

    private final Tables tables;
    private final RowCounts rowCounts;
    private final boolean byPacket;
    private RowLookup[] lookups = {};
    private int slots = -1;
    private @Nullable RowIndex index;
    private final DeliveryMasks deliveries;
    private final PacketSet inFlight = new PacketSet();
    private boolean usesRowIndex;

    /// Whether chunks may contain states in bit form.
    private boolean mayHaveBits;

    /// Whether the states of the current chunk are expanded in bit form.
    private boolean asBits;

    /// @param byPacket whether deliveries are looked up per packet instead of per channel content
    TableSuccessors(Tables tables, RowCounts rowCounts, boolean byPacket) {
        this.tables = tables;
        this.rowCounts = rowCounts;
        this.byPacket = byPacket && tables.optimizations().enabled();
        deliveries = new DeliveryMasks(tables, rowCounts);
    }

    /// Returns a lookup for each source of rows, in transition order. The array is replaced when
    /// a channel is added.
    RowLookup[] lookups() {
        if (slots != tables.slots()) {
            slots = tables.slots();
            index = null;

            lookups =
                    tables.rowSources().stream()
                            .map(source -> new RowLookup(tables, source, rowCounts, byPacket))
                            .toArray(RowLookup[]::new);
        }
        return lookups;
    }

    @Override
    public void begin(Chunk chunk) {
        var rowLookups = lookups();
        var masks = hasPacketBits() ? deliveries : null;
        var reusableIndex = index != null && index.supports(chunk.layout(), masks) ? index : null;
        usesRowIndex =
                chunk.values() == null
                        && (reusableIndex != null
                                || mayHaveBits
                                || chunk.size()
                                        >= tables.optimizations().threshold(MIN_INDEXED_CHUNK, 1));
        if (usesRowIndex) {
            index =
                    reusableIndex != null
                            ? reusableIndex
                            : new RowIndex(
                                    tables,
                                    rowLookups,
                                    chunk.layout(),
                                    rowCounts,
                                    masks,
                                    mayHaveBits);
        }
        asBits = usesRowIndex && Objects.requireNonNull(index).refresh();
    }

    /// Expands states in bit form from now on, while that is possible.
    void allowBits() {
        mayHaveBits = true;
        index = null;
    }

    /// Returns true if the packets in flight, as bits, determine all deliveries and inboxes.
    boolean hasPacketBits() {
        var setup = tables.instance().setup();
        return byPacket
                && !setup.network().consumes()
                && !tables.hasEnvironment()
                && Capacity.of(setup).isEmpty()
                && tables.packetNumbers().allHaveBits();
    }

    @Override
    public boolean find(Chunk chunk, int stateIndex, int[] state, EnabledMoves into) {
        if (!asBits) {
            tables.toIds(state);
        } else if (!tables.packetBits().isBits(state)) {
            tables.packetBits().load(state, inFlight);
            tables.packetBits().toBits(state, inFlight);
        }
        if (usesRowIndex) {
            Objects.requireNonNull(index).find(chunk, stateIndex, state, into);
            if (asBits && !tables.packetNumbers().allHaveBits()) {
                tables.toIds(state); // A transition may send a packet that has no bit.
            }
            return true;
        }
        var storedValues = chunk.values();
        for (int i = 0; storedValues != null && i < storedValues.slots(); i++) {
            state[storedValues.slot(i)] =
                    DirectValues.intern(
                            tables, storedValues.slot(i), storedValues.value(stateIndex, i));
        }
        find(state, into);
        return true;
    }

    /// Finds the transitions of a state that is not packed.
    void find(int[] state, EnabledMoves into) {
        for (var lookup : lookups()) {
            lookup.add(state, into);
        }
    }
}
