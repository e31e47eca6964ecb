package dev.ironwright.invariants.internal.random;

import dev.ironwright.explorer.Edge;
import dev.ironwright.explorer.Remarks;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.WalkReport;
import dev.ironwright.explorer.internal.simulation.RandomSearch;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.claims.CacheSettings;
import dev.ironwright.invariants.claims.monitor.ClaimMonitor;
import dev.ironwright.protocols.model.Instance;

import java.util.List;
import java.util.Optional;

/// Connects a [RandomSearch] to a model's claims and to the report of an exhaustive search.
public final class RandomSearches {

    private RandomSearches() {}

    /// Creates a search from the end of a trace, or else from the initial states.
    public static RandomSearch of(Instance instance, Optional<Trace> start) {
        return new RandomSearch(
                instance.model(),
                () ->
                        start.map(it -> Tables.after(instance, it))
                                .orElseGet(() -> new Tables(instance)),
                RandomSearches::newMonitor);
    }

    private static Monitor newMonitor(Tables tables) {
        return new ClaimMonitor(tables, CacheSettings.forWalks(tables.optimizations()));
    }

    /// Returns the report of an incomplete search, with the verdict of a random search.
    public static Report withFinding(Report search, WalkReport walks) {
        assert search.verdict() instanceof Verdict.HoldsWithin;
        var remarks = search.remarks();
        var beyond =
                walks.verdict() instanceof Verdict.Violated violation
                        ? new StateClaims(search.instance()).leavingOut(violation.trace().last())
                        : List.<String>of();
        var edge = new Edge(remarks.edge().leftOut(), beyond, remarks.edge().stopped());
        var newRemarks =
                new Remarks(
                        walks.shrunkFrom(),
                        Optional.empty(),
                        edge,
                        List.of(),
                        remarks.strayValues(),
                        remarks.uncheckedClaims(),
                        true);
        return search.withVerdict(walks.verdict()).withRemarks(newRemarks);
    }
}
