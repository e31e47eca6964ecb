package dev.ironwright.explorer.search;

import dev.ironwright.explorer.rows.PacketSet;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.rows.RowSource;
import dev.ironwright.explorer.rows.StepInput;
import dev.ironwright.explorer.tables.Tables;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;

/// One worker's access to the rows of a [RowSource]. Rows that are used repeatedly are found in a
/// [RowCache].
final class RowLookup {

    private final Tables tables;
    private final RowSource source;
    private final RowCounts rowCounts;
    private final boolean cached;
    private final int first;
    private final int second;
    private final StepInput.@Nullable Delivery delivery;
    private final StepInput.@Nullable Inboxes inboxes;
    private final @Nullable InboxMask mask;
    private final RowCache byIds = new RowCache();
    private final RowCache byMask = new RowCache();

    /// @param byPacket whether deliveries have a row for each packet
    RowLookup(Tables tables, RowSource source, RowCounts rowCounts, boolean byPacket) {
        this.tables = tables;
        this.source = source;
        this.rowCounts = rowCounts;
        delivery = byPacket && source.input() instanceof StepInput.Delivery it ? it : null;
        inboxes = source.input() instanceof StepInput.Inbox it ? it.inboxes() : null;
        mask = inboxes == null ? null : new InboxMask(tables, source.host(), inboxes);
        cached =
                tables.optimizations().enabled()
                        && (delivery != null || inboxes != null || source.slots() <= 2);
        first = source.slot(0);
        second = source.slots() > 1 ? source.slot(1) : -1;
    }

    RowSource source() {
        return source;
    }

    /// Returns the deliveries of the source, if they have a row for each packet.
    StepInput.@Nullable Delivery delivery() {
        return delivery;
    }

    boolean readsInbox() {
        return inboxes != null;
    }

    /// Adds the transitions of the source in a state, and counts the visits to their rows.
    void add(int[] state, EnabledMoves into) {
        if (!cached) {
            add(source.row(state), into);
        } else if (source.applies(state)) {
            if (delivery != null) {
                for (int message : delivery.channel().deliverable(state[second])) {
                    add(byIds, state, message, into);
                }
            } else {
                add(
                        byIds,
                        state,
                        inboxes != null ? inboxes.inbox(state) : second < 0 ? 0 : state[second],
                        into);
            }
        }
    }

    /// Must be called before [#addForInbox] for states with packets that are new to this object.
    ///
    /// @return false if that method needs the ids of the channels
    boolean refreshInbox() {
        if (mask != null && mask.refresh()) {
            byMask.clear();
        }
        return mask == null || !mask.isTooWide();
    }

    /// Like [#add(int[], EnabledMoves)], for an inbox on a duplicating network without faults.
    void addForInbox(int[] state, PacketSet inFlight, EnabledMoves into) {
        if (Objects.requireNonNull(mask).isTooWide()) {
            add(state, into);
        } else {
            add(byMask, state, mask.key(inFlight), into);
        }
    }

    /// Appends the rows of the source in a state, without counting visits.
    void collect(int[] state, List<Row> into) {
        if (delivery == null) {
            var row = source.row(state);
            if (row != null) {
                into.add(row);
            }
        } else if (source.applies(state)) {
            for (int message : delivery.channel().deliverable(state[second])) {
                into.add(delivery.rows().row(state[first], message));
            }
        }
    }

    private void add(RowCache cache, int[] state, int key, EnabledMoves into) {
        int entry = cache.get(state[first], key);
        if (entry == RowCache.ABSENT) {
            addUncached(cache, state, key, into);
        } else {
            rowCounts.visit(cache.rowId(entry));
            if (entry > 0) {
                into.add(cache.bundle(entry));
            }
        }
    }

    /// Handles a miss in this worker's cache by fetching the transitions from the shared
    /// tables. The result is cached only if it has been used before, because the shared tables
    /// may evict results that were used once. Results keyed by a packet bit mask are always
    /// cached, because there are few of them.
    @SuppressWarnings("ReferenceEquality")
    private void addUncached(RowCache cache, int[] state, int key, EnabledMoves into) {
        var row =
                delivery != null
                        ? delivery.rows().row(state[first], key)
                        : source.row(withIds(state));
        add(row, into);
        if (row != null && (row.wasMet() || cache == byMask)) {
            row.meet();
            var _ = cache.put(state[first], key, row);
        }
    }

    private int[] withIds(int[] state) {
        if (inboxes == null || !tables.packetBits().isBits(state)) {
            return state;
        }
        var copy = state.clone();
        tables.toIds(copy);
        return copy;
    }

    private void add(@Nullable Row row, EnabledMoves into) {
        if (row != null) {
            rowCounts.visit(row.id);
            if (row.size > 0) {
                into.add(row.alone());
            }
        }
    }
}
