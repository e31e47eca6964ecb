package dev.ironwright.explorer.search;

import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.Capacity;
import dev.ironwright.protocols.PairAction;

/// Computes sleep sets, so that the search explores only one order of two independent steps.
///
/// Suppose step `b` leads from state `p` to `s`, and step `a` of another host reads the same
/// values in both states. Then `a` can be skipped in `s`, because taking `a` and then `b` from
/// `p` reaches the same state. To prevent two steps from suppressing each other, a host sleeps
/// only if its index is lower than that of the host that took `b`. Every state is still
/// reached, at the same depth (Godefroid, LNCS 1032).
public final class SleepSets {

    private final Tables tables;

    public SleepSets(Tables tables) {
        this.tables = tables;
    }

    /// Returns true if hosts interact only through packets. Shared variables, fault budgets and
    /// bounded channels make the steps of different hosts dependent.
    public boolean possible() {
        return tables.optimizations().enabled()
                && !tables.hasShared()
                && !tables.hasGhost()
                && !tables.hasEnvironment()
                && Capacity.of(tables.instance().setup()).isEmpty()
                && tables.instance().actions().stream()
                        .noneMatch(bound -> bound.action() instanceof PairAction<?, ?>);
    }

    /// Returns the sleep set of a state: a bit set of the hosts whose steps can be skipped.
    ///
    /// @param row the row of the transition that reached the state
    public long asleep(Row row, Arrival state) {
        if (row.host < 1 || row.host >= Long.SIZE || row.inbox) {
            return 0;
        }
        long hosts = (1L << row.host) - 1;
        for (int i = 0; i < state.changes(); i++) {
            int slot = state.changed(i);
            if (slot >= tables.firstChannelSlot()) {
                int to = tables.channelAt(slot).to();
                hosts &= to < row.host ? ~(1L << to) : -1L;
            }
        }
        return hosts;
    }
}
