package dev.ironwright.explorer.search;

import dev.ironwright.explorer.SearchShortcut;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;

/// Computes sleep sets, so that the search explores only one order of two independent steps.
///
/// Suppose step `b` leads from state `p` to `s`, and step `a` of another host reads the same
/// values in both states. Then `a` can be skipped in `s`, because taking `a` and then `b` from
/// `p` reaches the same state. To prevent two steps from suppressing each other, a host sleeps
/// only if its index is lower than that of the host that took `b`. Every state is still
/// reached, at the same depth (Godefroid, LNCS 1032).
public final class SleepSets {

    private final Tables transitionTables;

    public SleepSets(Tables transitionTables) {
        this.transitionTables = transitionTables;
    }

    /// Returns true if hosts interact only through packets.
    public boolean isApplicable() {
        return transitionTables.optimizations().enabled()
                && SearchShortcut.SLEEP_SETS.supports(transitionTables.instance());
    }

    /// Returns the sleep set of a state: a bit set of the hosts whose steps can be skipped.
    ///
    /// @param transitionRow the row of the transition that reached the state
    public long sleepSetOf(Row transitionRow, Arrival successor) {
        if (transitionRow.host < 1 || transitionRow.host >= Long.SIZE || transitionRow.inbox) {
            return 0;
        }
        long sleepingHostBits = (1L << transitionRow.host) - 1;
        for (int i = 0; i < successor.changes(); i++) {
            int changedSlot = successor.changed(i);
            if (changedSlot >= transitionTables.firstChannelSlot()) {
                int receiverIndex = transitionTables.channelAt(changedSlot).to();
                sleepingHostBits &=
                        receiverIndex < transitionRow.host ? ~(1L << receiverIndex) : -1L;
            }
        }
        return sleepingHostBits;
    }
}
