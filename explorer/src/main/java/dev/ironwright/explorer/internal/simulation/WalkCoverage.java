package dev.ironwright.explorer.internal.simulation;

import dev.ironwright.explorer.WalkReport;
import dev.ironwright.explorer.rows.Event;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.tables.Tables;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Counts the transitions taken and the distinct host states visited during random simulation.
final class WalkCoverage {

    private final Tables tables;
    private final Map<Long, Integer> steps = new HashMap<>();
    private final Set<Long> hostStates = new HashSet<>();
    private final long[] actions;

    WalkCoverage(Tables tables) {
        this.tables = tables;
        actions = new long[tables.instance().model().actions().size()];
    }

    private static long key(Row row, int transition) {
        return (long) row.id() << Integer.SIZE | transition;
    }

    /// Returns how often a transition of a row has been taken.
    int timesTaken(Row row, int transition) {
        return steps.getOrDefault(key(row, transition), 0);
    }

    void take(Row row, int transition) {
        steps.merge(key(row, transition), 1, Integer::sum);
        Event event = row.event(transition);
        if (event.action() >= 0) {
            actions[event.action()]++;
        }
    }

    void enter(int[] state) {
        for (int host = 0; host < tables.hosts(); host++) {
            hostStates.add((long) host << Integer.SIZE | state[host]);
        }
    }

    /// @param goals the names of the reached goals
    WalkReport.Reach reach(List<String> goals) {
        var byName = new LinkedHashMap<String, Long>();
        var types = tables.instance().model().actions();
        for (int action = 0; action < actions.length; action++) {
            byName.put(types.get(action).name(), actions[action]);
        }
        return new WalkReport.Reach(hostStates.size(), steps.size(), byName, goals);
    }
}
