package dev.ironwright.explorer.search;

import com.google.common.primitives.ImmutableLongArray;

import dev.ironwright.explorer.Coverage;
import dev.ironwright.explorer.Edge;
import dev.ironwright.explorer.direct.ActionCounts;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.model.Component;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Sums the coverage and pruning counters of the worker threads in one process.
public record WorkerTotals(Tables tables, Monitor monitor, List<Worker> workers)
        implements SearchTotals {

    @Override
    public Coverage coverage() {
        return new Coverage(actionCoverage(), claimCoverage());
    }

    @Override
    public long stopped() {
        return workers.stream().mapToLong(worker -> worker.counts().stopped()).sum();
    }

    /// A resumed search may prune the same states again, so the larger count is reported as a
    /// lower bound.
    @Override
    public Edge.LeftOut leftOut(int constraint) {
        long current = workers.stream().mapToLong(w -> w.counts().leftOut(constraint)).sum();
        var first = workers.getFirst().counts();
        long before = first.leftOutBefore(constraint);
        var name = tables.instance().model().claims().get(constraint).name();
        return new Edge.LeftOut(
                name, Math.max(current, before), first.evaluatedTuples().isPresent());
    }

    @Override
    public List<ActionCounts> direct() {
        return workers.stream()
                .flatMap(worker -> worker.counts().direct().stream())
                .filter(counts -> counts.evaluations() > 0)
                .toList();
    }

    private List<Coverage.ActionCoverage> actionCoverage() {
        workers.forEach(worker -> worker.counts().flushBundles());
        var types = tables.instance().model().actions();
        var actions = tables.instance().actions();
        var enabled = new long[types.size()];
        var skipCounts = new ArrayList<Map<String, Long>>();
        types.forEach(_ -> skipCounts.add(new TreeMap<>()));
        for (int id = 0; id < tables.rowCount(); id++) {
            var rowUse = tables.useOfRow(id);
            int rowId = id;
            long visits = workers.stream().mapToLong(w -> w.counts().visits(rowId)).sum();
            rowUse.enabled().forEach(action -> enabled[action] += visits);
            for (int i = 0; i < rowUse.skipped().length(); i += 2) {
                int action = rowUse.skipped().get(i);
                skipCounts
                        .get(types.indexOf(actions.get(action).type()))
                        .merge(tables.reason(rowUse.skipped().get(i + 1)), visits, Long::sum);
            }
        }
        for (var counts : direct()) {
            enabled[counts.type()] += counts.transitions();
            counts.skips()
                    .forEach((reason, times) ->
                            skipCounts.get(counts.type()).merge(reason, times, Long::sum));
        }
        var coverage = new ArrayList<Coverage.ActionCoverage>();
        for (int action = 0; action < types.size(); action++) {
            int actionIndex = action;
            long newStateCount =
                    workers.stream().mapToLong(w -> w.counts().fresh(actionIndex)).sum();
            coverage.add(
                    new Coverage.ActionCoverage(
                            types.get(action).name(),
                            enabled[action],
                            newStateCount,
                            skipCounts.get(action)));
        }
        return coverage;
    }

    private List<Coverage.ClaimCoverage> claimCoverage() {
        var claims = tables.instance().model().claims();
        var evaluationCounts = evaluatedTuples();
        var premises = monitor.premises();
        // Checkpoints do not store premise counts.
        boolean neverResumed = workers.getFirst().counts().evaluatedTuples().isEmpty();
        var coverage = new ArrayList<Coverage.ClaimCoverage>();
        for (int claim = 0; claim < claims.size(); claim++) {
            coverage.add(
                    new Coverage.ClaimCoverage(
                            claims.get(claim).name(),
                            evaluationCounts.get(claim),
                            neverResumed ? premises.get(claim) : Map.of(),
                            claims.get(claim).components().stream().anyMatch(this::hidesCopies)));
        }
        return coverage;
    }

    private boolean hidesCopies(Component component) {
        return component instanceof Component.AllPackets(var message)
                && Arrays.stream(tables.channels()).anyMatch(it -> it.hadCopies(message));
    }

    /// Returns the number of tuples evaluated for each claim. After a resume this is a lower
    /// bound, because some tuples are evaluated again.
    public ImmutableLongArray evaluatedTuples() {
        var current = monitor.tuples();
        var before = workers.getFirst().counts().evaluatedTuples().orElse(ImmutableLongArray.of());
        for (int claim = 0; claim < before.length(); claim++) {
            current[claim] = Math.max(current[claim], before.get(claim));
        }
        return ImmutableLongArray.copyOf(current);
    }
}
