package dev.ironwright.explorer.internal.distributed;

import dev.ironwright.explorer.Coverage;
import dev.ironwright.explorer.Edge;
import dev.ironwright.explorer.cluster.Expanded;
import dev.ironwright.explorer.cluster.Merged;
import dev.ironwright.explorer.search.CoverageCounters;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.search.SearchTotals;
import dev.ironwright.explorer.tables.Tables;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Aggregates the state counts and coverage reported by the processes of a distributed search.
public final class ClusterTotals implements SearchTotals {

    private final Tables transitionTables;
    private final List<Integer> constraintIndexes;
    private final long[] enabledCountByAction;
    private final long[] newStatesByAction;
    private final List<Map<String, Long>> skipCountsByAction = new ArrayList<>();
    private final long[] prunedByConstraint;

    /// The latest cumulative report from each process.
    private final Map<String, Expanded> latestReportByProcess = new HashMap<>();

    private long clockBlockedStateCount;
    private long generatedStateCount;
    private long writtenBytes;

    public ClusterTotals(Tables transitionTables, Monitor claimMonitor) {
        this.transitionTables = transitionTables;
        constraintIndexes = claimMonitor.constraints();
        int actionCount = transitionTables.instance().model().actions().size();
        enabledCountByAction = new long[actionCount];
        newStatesByAction = new long[actionCount];
        for (int actionIndex = 0; actionIndex < actionCount; actionIndex++) {
            skipCountsByAction.add(new TreeMap<>());
        }
        prunedByConstraint = new long[constraintIndexes.size()];
    }

    /// Adds the counts for the initial states.
    public void addInitialStateCounts(CoverageCounters initialCounts) {
        for (int i = 0; i < prunedByConstraint.length; i++) {
            prunedByConstraint[i] += initialCounts.prunedStateCount(constraintIndexes.get(i));
        }
    }

    public void addMergeResult(Merged mergedPartition) {
        writtenBytes += mergedPartition.bytes();
        for (int actionIndex = 0; actionIndex < newStatesByAction.length; actionIndex++) {
            newStatesByAction[actionIndex] += mergedPartition.byAction().get(actionIndex + 1);
        }
        for (int i = 0; i < prunedByConstraint.length; i++) {
            prunedByConstraint[i] += mergedPartition.leftOut().get(i);
        }
        mergedPartition.expanded().forEach(this::addExpansionResult);
    }

    private void addExpansionResult(Expanded expansionResult) {
        generatedStateCount += expansionResult.generated();
        clockBlockedStateCount += expansionResult.stopped();
        latestReportByProcess.merge(
                expansionResult.process(),
                expansionResult,
                (previousReport, newReport) ->
                        newReport.cells() >= previousReport.cells() ? newReport : previousReport);
        var actionCoverages = expansionResult.coverage().actions();
        for (int actionIndex = 0; actionIndex < actionCoverages.size(); actionIndex++) {
            enabledCountByAction[actionIndex] += actionCoverages.get(actionIndex).enabled();
            var skipCountsByReason = skipCountsByAction.get(actionIndex);
            actionCoverages
                    .get(actionIndex)
                    .skipped()
                    .forEach((skipReason, count) ->
                            skipCountsByReason.merge(skipReason, count, Long::sum));
        }
    }

    public long generatedStateCount() {
        return generatedStateCount;
    }

    /// Returns the number of action evaluations in all processes.
    public long actionEvaluationCount() {
        return transitionTables.cells()
                + latestReportByProcess.values().stream().mapToLong(Expanded::cells).sum();
    }

    public long writtenBytes() {
        return writtenBytes;
    }

    @Override
    public Coverage coverage() {
        var actionTypes = transitionTables.instance().model().actions();
        var actionCoverages = new ArrayList<Coverage.ActionCoverage>();
        for (int actionIndex = 0; actionIndex < actionTypes.size(); actionIndex++) {
            actionCoverages.add(
                    new Coverage.ActionCoverage(
                            actionTypes.get(actionIndex).name(),
                            enabledCountByAction[actionIndex],
                            newStatesByAction[actionIndex],
                            skipCountsByAction.get(actionIndex)));
        }
        return new Coverage(actionCoverages, claimCoverages());
    }

    private List<Coverage.ClaimCoverage> claimCoverages() {
        var claimTypes = transitionTables.instance().model().claims();
        var claimCoverages = new ArrayList<Coverage.ClaimCoverage>();
        for (int claimIndex = 0; claimIndex < claimTypes.size(); claimIndex++) {
            long evaluationCount = 0;
            boolean hasHiddenPacketCopies = false;
            var premiseCounts = new TreeMap<String, Long>();
            for (var processReport : latestReportByProcess.values()) {
                if (!processReport.coverage().claims().isEmpty()) {
                    var claimCoverage = processReport.coverage().claims().get(claimIndex);
                    evaluationCount += claimCoverage.tuples();
                    hasHiddenPacketCopies |= claimCoverage.hiddenCopies();
                    claimCoverage
                            .premises()
                            .forEach((premiseName, count) ->
                                    premiseCounts.merge(premiseName, count, Long::sum));
                }
            }
            claimCoverages.add(
                    new Coverage.ClaimCoverage(
                            claimTypes.get(claimIndex).name(),
                            evaluationCount,
                            premiseCounts,
                            hasHiddenPacketCopies));
        }
        return claimCoverages;
    }

    @Override
    public long clockBlockedStateCount() {
        return clockBlockedStateCount;
    }

    @Override
    public Edge.LeftOut statesPrunedBy(int constraintIndex) {
        var constraintName =
                transitionTables.instance().model().claims().get(constraintIndex).name();
        return new Edge.LeftOut(
                constraintName,
                prunedByConstraint[constraintIndexes.indexOf(constraintIndex)],
                false);
    }
}
