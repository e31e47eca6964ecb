package dev.ironwright.explorer.internal.distributed;

import dev.ironwright.explorer.Coverage;
import dev.ironwright.explorer.Edge;
import dev.ironwright.explorer.cluster.Expanded;
import dev.ironwright.explorer.cluster.Merged;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.search.RowCounts;
import dev.ironwright.explorer.search.SearchTotals;
import dev.ironwright.explorer.tables.Tables;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Aggregates the state counts and coverage reported by the processes of a distributed search.
public final class ClusterTotals implements SearchTotals {

    private final Tables tables;
    private final List<Integer> constraints;
    private final long[] enabled;
    private final long[] newStates;
    private final List<Map<String, Long>> skipCounts = new ArrayList<>();
    private final long[] leftOut;

    /// The latest cumulative report from each process.
    private final Map<String, Expanded> processes = new HashMap<>();

    private long stopped;
    private long generated;
    private long bytes;

    public ClusterTotals(Tables tables, Monitor monitor) {
        this.tables = tables;
        constraints = monitor.constraints();
        int actions = tables.instance().model().actions().size();
        enabled = new long[actions];
        newStates = new long[actions];
        for (int action = 0; action < actions; action++) {
            skipCounts.add(new TreeMap<>());
        }
        leftOut = new long[constraints.size()];
    }

    /// Adds the counts for the initial states.
    public void begin(RowCounts rowCounts) {
        for (int i = 0; i < leftOut.length; i++) {
            leftOut[i] += rowCounts.leftOut(constraints.get(i));
        }
    }

    public void add(Merged mergedPartition) {
        bytes += mergedPartition.bytes();
        for (int action = 0; action < newStates.length; action++) {
            newStates[action] += mergedPartition.byAction().get(action + 1);
        }
        for (int i = 0; i < leftOut.length; i++) {
            leftOut[i] += mergedPartition.leftOut().get(i);
        }
        mergedPartition.expanded().forEach(this::add);
    }

    private void add(Expanded expansionResult) {
        generated += expansionResult.generated();
        stopped += expansionResult.stopped();
        processes.merge(
                expansionResult.process(),
                expansionResult,
                (previous, next) -> next.cells() >= previous.cells() ? next : previous);
        var actions = expansionResult.coverage().actions();
        for (int action = 0; action < actions.size(); action++) {
            enabled[action] += actions.get(action).enabled();
            var reasons = skipCounts.get(action);
            actions.get(action)
                    .skipped()
                    .forEach((reason, count) -> reasons.merge(reason, count, Long::sum));
        }
    }

    public long generated() {
        return generated;
    }

    /// Returns the number of action evaluations in all processes.
    public long cells() {
        return tables.cells() + processes.values().stream().mapToLong(Expanded::cells).sum();
    }

    public long bytes() {
        return bytes;
    }

    @Override
    public Coverage coverage() {
        var types = tables.instance().model().actions();
        var actions = new ArrayList<Coverage.ActionCoverage>();
        for (int action = 0; action < types.size(); action++) {
            actions.add(
                    new Coverage.ActionCoverage(
                            types.get(action).name(),
                            enabled[action],
                            newStates[action],
                            skipCounts.get(action)));
        }
        return new Coverage(actions, claims());
    }

    private List<Coverage.ClaimCoverage> claims() {
        var types = tables.instance().model().claims();
        var claims = new ArrayList<Coverage.ClaimCoverage>();
        for (int claim = 0; claim < types.size(); claim++) {
            long evaluationCount = 0;
            boolean hiddenCopies = false;
            var premises = new TreeMap<String, Long>();
            for (var process : processes.values()) {
                if (!process.coverage().claims().isEmpty()) {
                    var claimCoverage = process.coverage().claims().get(claim);
                    evaluationCount += claimCoverage.tuples();
                    hiddenCopies |= claimCoverage.hiddenCopies();
                    claimCoverage
                            .premises()
                            .forEach((name, count) -> premises.merge(name, count, Long::sum));
                }
            }
            claims.add(
                    new Coverage.ClaimCoverage(
                            types.get(claim).name(), evaluationCount, premises, hiddenCopies));
        }
        return claims;
    }

    @Override
    public long stopped() {
        return stopped;
    }

    @Override
    public Edge.LeftOut leftOut(int constraint) {
        var name = tables.instance().model().claims().get(constraint).name();
        return new Edge.LeftOut(name, leftOut[constraints.indexOf(constraint)], false);
    }
}
