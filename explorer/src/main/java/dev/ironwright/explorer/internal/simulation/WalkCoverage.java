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

    private final Tables transitionTables;
    private final Map<Long, Integer> timesTakenByTransition = new HashMap<>();
    private final Set<Long> visitedHostStates = new HashSet<>();
    private final long[] timesTakenByAction;

    WalkCoverage(Tables transitionTables) {
        this.transitionTables = transitionTables;
        timesTakenByAction = new long[transitionTables.instance().model().actions().size()];
    }

    private static long transitionKey(Row transitionRow, int transitionIndex) {
        return (long) transitionRow.id() << Integer.SIZE | transitionIndex;
    }

    /// Returns how often a transition of a row has been taken.
    int timesTaken(Row transitionRow, int transitionIndex) {
        return timesTakenByTransition.getOrDefault(
                transitionKey(transitionRow, transitionIndex), 0);
    }

    void recordTransition(Row transitionRow, int transitionIndex) {
        timesTakenByTransition.merge(
                transitionKey(transitionRow, transitionIndex), 1, Integer::sum);
        Event event = transitionRow.event(transitionIndex);
        if (event.action() >= 0) {
            timesTakenByAction[event.action()]++;
        }
    }

    void recordState(int[] state) {
        for (int hostIndex = 0; hostIndex < transitionTables.hosts(); hostIndex++) {
            visitedHostStates.add((long) hostIndex << Integer.SIZE | state[hostIndex]);
        }
    }

    /// @param reachedGoalNames the names of the reached goals
    WalkReport.Reach toCoverageSummary(List<String> reachedGoalNames) {
        var countsByActionName = new LinkedHashMap<String, Long>();
        var actionTypes = transitionTables.instance().model().actions();
        for (int actionIndex = 0; actionIndex < timesTakenByAction.length; actionIndex++) {
            countsByActionName.put(
                    actionTypes.get(actionIndex).name(), timesTakenByAction[actionIndex]);
        }
        return new WalkReport.Reach(
                visitedHostStates.size(),
                timesTakenByTransition.size(),
                countsByActionName,
                reachedGoalNames);
    }
}
