package dev.ironwright.explorer.tables;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.rows.LocalCell;
import dev.ironwright.explorer.rows.Row;

/// Converts cached action outcomes into the transitions of a [Row], computing the ids written
/// and the fingerprint delta of each.
record RowMoves(Tables tables, Cells cells) {

    /// The inputs shared by all outcomes of one action evaluation.
    ///
    /// @param state the id of the host's state, or -1
    /// @param remaining the channel's content after delivery, or -1
    /// @param shared the id of the shared variables if they are read, or -1
    /// @param change the fingerprint delta of the delivery
    record From(int state, int remaining, int shared, long change) {}

    void add(Row.Builder row, From from, LocalCell stepResult) {
        assert Thread.holdsLock(tables);
        row.holds(stepResult);
        for (var move : stepResult.moves()) {
            int host = stepResult.key().host();
            int next = host < 0 ? -1 : changedId(move.next(), from.state);
            int writtenId = changedId(host < 0 ? move.next() : move.shared(), from.shared);
            long delta = from.change;
            if (next >= 0) {
                delta += tables.states(host).word(next) - tables.states(host).word(from.state);
            }
            if (writtenId >= 0) {
                delta +=
                        cells.otherWord(stepResult.key(), writtenId)
                                - cells.otherWord(stepResult.key(), from.shared);
            }
            var target =
                    new Row.Target(
                            next,
                            from.remaining,
                            writtenId,
                            -1,
                            move.sends(),
                            onlyPacket(move.sends()));
            row.add(target, delta, move.event());
        }
    }

    private int onlyPacket(ImmutableIntArray sends) {
        return sends.length() == 2 ? tables.channelAt(sends.get(0)).onlyPacket(sends.get(1)) : -1;
    }

    /// Returns `next`, or -1 if it equals the slot's current id, so that no write is needed.
    private static int changedId(int next, int current) {
        return next == current ? -1 : next;
    }
}
