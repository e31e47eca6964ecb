package dev.ironwright.explorer.tables;

import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.rows.RowMap;

/// Rebuilds transition-table rows when a checkpoint is resumed, or after they were evicted. The
/// caller must hold the lock on the tables.
final class RowRebuilder {

    private final Tables tables;
    private final Rows rows;
    private final RowList rowList;

    RowRebuilder(Tables tables, Rows rows, RowList rowList) {
        this.tables = tables;
        this.rows = rows;
        this.rowList = rowList;
    }

    /// Replays a journal entry for a row or an inbox.
    void replay(Journal.Entry entry) {
        assert Thread.holdsLock(tables);
        int a = entry.a();
        int b = entry.b();
        int c = entry.c();
        switch (entry.entryKind()) {
            case OWN -> rows.buildOwn(a, b);
            case CHANNEL -> rows.buildChannel(tables.channelAt(a), b, c);
            case PACKET -> rows.buildPacket(tables.channelAt(a), b, c);
            case INBOX -> rows.buildInbox(rows.readers[a], b, c);
            case PAIR -> rows.buildPair(rows.pairs.get(a), b, c);
            case SHARING -> rows.buildSharing(a, b, c);
            case ALONE -> rows.buildAlone(a);
            case SEEN -> rows.readers[a].reader().view(tables.channelAt(b), c);
            case FOLDED -> rows.readers[a].reader().computeFold(b, c);
            case HOST_STATES -> tables.rowTable().hostsReader(a).extend(b, c);
            case HOSTS -> rows.buildHosts(tables.rowTable().hostsReader(a), b, c);
            case ENVIRONMENT -> tables.rowTable().environment().buildAlone(a);
            case CRASH -> tables.rowTable().environment().buildCrash(a, b, c);
            case CHANNEL_FAULTS ->
                    tables.rowTable().environment().buildChannelFaults(tables.channelAt(a), b, c);
            case INITIAL, SENT, TAKEN, GHOST, IMAGE_SLOT, IMAGE, IMAGE_MESSAGE, SYMMETRY_CHECK ->
                    throw new IllegalArgumentException(
                            "expected a journal entry for a table row, but found "
                                    + entry.entryKind());
        }
    }

    /// Rebuilds the evicted rows.
    void restoreEvicted() {
        assert Thread.holdsLock(tables);
        for (int host = 0; host < tables.hosts(); host++) {
            int self = host;
            restoreEvicted(rows.localRows[host], (state, _) -> rows.buildOwn(self, state));
            restoreEvicted(
                    rows.hostSharedRows[host],
                    (state, shared) -> rows.buildSharing(self, state, shared));
        }
        for (var pair : rows.pairs) {
            restoreEvicted(pair.rows(), (state, other) -> rows.buildPair(pair, state, other));
        }
        restoreEvicted(rows.sharedOnlyRows, (shared, _) -> rows.buildAlone(shared));
        for (var hostsReader : rows.hostsReaders) {
            restoreEvicted(
                    hostsReader.rows(),
                    (shared, states) -> rows.buildHosts(hostsReader, shared, states));
        }
        for (var reader : rows.readers) {
            restoreEvicted(reader.rows(), (state, inbox) -> rows.buildInbox(reader, state, inbox));
        }
    }

    /// Builds the transition-table row for a pair of value ids.
    @FunctionalInterface
    private interface RowFactory {
        Row build(int a, int b);
    }

    private void restoreEvicted(RowMap map, RowFactory factory) {
        map.forEach((a, b, id) -> {
            if (rowList.isEvicted(id)) {
                var _ = factory.build(a, b);
            }
        });
    }
}
