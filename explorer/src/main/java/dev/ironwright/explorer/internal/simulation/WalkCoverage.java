package dev.ironwright.explorer.internal.simulation;

import dev.ironwright.explorer.WalkPlan;
import dev.ironwright.explorer.WalkReport;
import dev.ironwright.explorer.rows.Event;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Model;

import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Set;

/// The lengths and the coverage of random walks. It refers to no transition tables, and its size is
/// bounded. Not thread-safe.
final class WalkCoverage {

    private static final int MAX_EXACT_COUNT = 100_000;

    private final Model model;
    private final DistinctCounter hostStates = new DistinctCounter(MAX_EXACT_COUNT);
    private final DistinctCounter situations = new DistinctCounter(MAX_EXACT_COUNT);
    private final long[] timesTakenByAction;
    private final Set<String> goals = new HashSet<>();
    private WalkReport.Lengths lengths = WalkReport.Lengths.NONE;

    /// The most distinct transitions taken with one set of tables.
    private long transitionCount;

    WalkCoverage(Model model) {
        this.model = model;
        timesTakenByAction = new long[model.actions().size()];
    }

    /// Records a walk, which may continue an earlier execution.
    void recordWalk(int stateCount, int executionLength) {
        var next = lengths.and(stateCount);
        lengths =
                new WalkReport.Lengths(
                        next.walks(),
                        next.states(),
                        next.shortest(),
                        Math.max(next.longest(), executionLength));
    }

    void recordEvent(Event event) {
        if (event.action() >= 0) {
            timesTakenByAction[event.action()]++;
        }
    }

    void recordTransitionCount(long count) {
        transitionCount = Math.max(transitionCount, count);
    }

    void recordHostState(long hash) {
        hostStates.add(hash);
    }

    void recordSituation(long hash) {
        situations.add(hash);
    }

    void recordGoal(String name) {
        goals.add(name);
    }

    void addAll(WalkCoverage other) {
        hostStates.addAll(other.hostStates);
        situations.addAll(other.situations);
        Arrays.setAll(timesTakenByAction, i -> timesTakenByAction[i] + other.timesTakenByAction[i]);
        goals.addAll(other.goals);
        recordTransitionCount(other.transitionCount);
        if (lengths.walks() == 0) {
            lengths = other.lengths;
        } else if (other.lengths.walks() > 0) {
            lengths =
                    new WalkReport.Lengths(
                            lengths.walks() + other.lengths.walks(),
                            lengths.states() + other.lengths.states(),
                            Math.min(lengths.shortest(), other.lengths.shortest()),
                            Math.max(lengths.longest(), other.lengths.longest()));
        }
    }

    WalkReport.Lengths lengths() {
        return lengths;
    }

    long situationCount() {
        return situations.count();
    }

    WalkReport toReport(WalkPlan plan, Walker.Result result, Duration elapsed) {
        var countsByAction = new LinkedHashMap<String, Long>();
        for (int i = 0; i < timesTakenByAction.length; i++) {
            countsByAction.put(model.actions().get(i).name(), timesTakenByAction[i]);
        }
        var goalNames =
                model.claims().stream().map(ClaimType::name).filter(goals::contains).toList();
        var reach =
                new WalkReport.Reach(
                        hostStates.count(),
                        transitionCount,
                        countsByAction,
                        goalNames,
                        situations.count());
        return new WalkReport(plan, result.verdict(), lengths, reach, result.shrunkFrom(), elapsed);
    }
}
