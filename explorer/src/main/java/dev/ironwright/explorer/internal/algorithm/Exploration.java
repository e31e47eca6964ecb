package dev.ironwright.explorer.internal.algorithm;

import dev.ironwright.explorer.Census;
import dev.ironwright.explorer.Coverage;
import dev.ironwright.explorer.Edge;
import dev.ironwright.explorer.Forecast;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.HostCrash;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Remarks;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.Verdict.Limit;
import dev.ironwright.explorer.analysis.ReachedCells;
import dev.ironwright.explorer.analysis.ReachedValues;
import dev.ironwright.explorer.internal.trace.ExecutionEnd;
import dev.ironwright.explorer.internal.trace.Paths;
import dev.ironwright.explorer.internal.trace.SimplestTrace;
import dev.ironwright.explorer.internal.trace.TraceShrinker;
import dev.ironwright.explorer.search.Findings;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.search.SearchTotals;
import dev.ironwright.explorer.steps.Watchdog;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.explorer.tables.Values;
import dev.ironwright.protocols.model.Cell;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// The raw result of a finished search, from which the verdict, traces and coverage are
/// computed.
public final class Exploration {

    private static final Set<Mistake.Kind> IMPURE =
            Set.of(Mistake.Kind.UNSTABLE, Mistake.Kind.MUTABLE_STATE);

    private final Tables tables;
    private final Monitor monitor;
    private final Findings findings;
    private final Paths paths;
    private final Order order;
    private final SearchTotals totals;
    private final Extent extent;
    private final Map<String, Trace> goalsBefore;
    private OptionalInt shrunkFrom = OptionalInt.empty();
    private List<Verdict> found = List.of();
    private BooleanSupplier isOverdue = () -> false;

    Exploration(
            Tables tables,
            Monitor monitor,
            Found searchResults,
            SearchTotals totals,
            Extent extent) {
        this(tables, monitor, searchResults, totals, extent, Map.of());
    }

    private Exploration(
            Tables tables,
            Monitor monitor,
            Found searchResults,
            SearchTotals totals,
            Extent extent,
            Map<String, Trace> goalsBefore) {
        this.tables = tables;
        this.monitor = monitor;
        this.findings = searchResults.findings;
        this.paths = searchResults.paths;
        this.order = searchResults.order;
        this.totals = totals;
        this.extent = extent;
        this.goalsBefore = goalsBefore;
    }

    /// The findings of a search, with the path data and search order needed to build their
    /// traces.
    record Found(Findings findings, Paths paths, Order order) {}

    /// The portion of the state space that a search explored.
    ///
    /// @param limit the limit that stopped the search, if any
    /// @param depth the number of completely explored levels
    /// @param found the cumulative number of states at each level; empty if not counted
    record Extent(Census census, Optional<Limit> limit, int depth, List<Long> found) {}

    /// Returns this result combined with the goals and complete levels of earlier searches of
    /// the same state space.
    Exploration after(Map<String, Trace> goals, int depth) {
        var combinedExtent =
                new Extent(
                        extent.census, extent.limit, Math.max(depth, extent.depth), extent.found);
        var searchResults = new Found(findings, paths, order);
        var mergedGoals = new LinkedHashMap<>(goals);
        goalsBefore.forEach(mergedGoals::putIfAbsent);
        return new Exploration(tables, monitor, searchResults, totals, combinedExtent, mergedGoals);
    }

    /// Sets the condition under which traces are no longer simplified if that takes long.
    void stopSimplifyingIf(BooleanSupplier isOverdue) {
        this.isOverdue = isOverdue;
    }

    /// Returns true if only the depth limit stopped the search.
    boolean stoppedOnlyByDepth() {
        return !findings.any() && extent.limit.equals(Optional.of(Limit.DEPTH));
    }

    /// Returns true if some steps were evaluated without the transition tables.
    boolean usedDirect() {
        return !totals.direct().isEmpty();
    }

    /// Returns true if a limit other than the depth stopped the search.
    boolean stoppedEarly() {
        return extent.limit.filter(limit -> limit != Limit.DEPTH).isPresent();
    }

    public Census census() {
        return extent.census;
    }

    /// Returns the verdict. A model error takes precedence, then the shortest counterexample,
    /// then a limit.
    public Verdict verdict() {
        boolean canBuildTraces = findings.keepsGoing() && !hangs();
        if (findings.failure().isPresent() && !(canBuildTraces && !violationVerdicts().isEmpty())) {
            return failed(findings.failure().get());
        }
        return violationVerdicts().isEmpty() ? remainingVerdict() : violationVerdicts().getFirst();
    }

    /// Returns the verdict for the claims that were not violated.
    private Verdict remainingVerdict() {
        return findings.failure().isPresent()
                ? failed(findings.failure().get())
                : verdictWithoutViolation();
    }

    /// Returns the violations and the deadlock, ordered by trace length. On a tie, the deadlock
    /// is last.
    private List<Verdict> violationVerdicts() {
        if (found.isEmpty()) {
            var verdicts = new ArrayList<Verdict>();
            findings.deadlock()
                    .flatMap(state -> replay(() -> deadlock(state)))
                    .ifPresent(verdicts::add);
            if (verdicts.isEmpty() || findings.keepsGoing()) {
                findings.broken()
                        .forEach(each -> replay(() -> violated(each)).ifPresent(verdicts::add));
            }
            verdicts.sort(
                    Comparator.comparingInt(Exploration::length)
                            .thenComparing(each -> each instanceof Verdict.Deadlock));
            found = List.copyOf(verdicts);
        }
        return found;
    }

    /// Computes a result that requires replaying a trace. If the replay reveals an impure
    /// step, records that model error and returns empty.
    private <T> Optional<T> replay(Supplier<T> result) {
        try {
            return Optional.of(result.get());
        } catch (MistakeException e) {
            if (!IMPURE.contains(e.mistake().kind())) {
                throw e;
            }
            findings.failed(new Findings.Failure(e.mistake(), -1, -1));
            return Optional.empty();
        }
    }

    private static int length(Verdict verdict) {
        return verdict.counterexample().map(Trace::length).orElse(Integer.MAX_VALUE);
    }

    private Verdict deadlock(long state) {
        return new Verdict.Deadlock(
                paths.trace(simplify(paths.to(state), new ExecutionEnd.Deadlock())));
    }

    /// Returns the verdict for a search that found no violation.
    private Verdict verdictWithoutViolation() {
        var unreached = unreached();
        if (extent.limit.isPresent()) {
            return new Verdict.HoldsWithin(extent.limit.get(), extent.depth, unreached);
        }
        return unreached.isEmpty() ? new Verdict.Holds() : new Verdict.Unreached(unreached);
    }

    private Verdict failed(Findings.Failure failure) {
        if (failure.state() < 0 || hangs()) {
            return new Verdict.Failed(failure.mistake(), Optional.empty());
        }
        var trace = replay(() -> paths.trace(pathTo(failure.state(), failure.ordinal())));
        return new Verdict.Failed(
                failure.mistake(),
                trace.filter(it -> occurredIn(it.last(), failure.mistake().site())));
    }

    /// Returns true if the state recorded in a model error is part of the global state `last`.
    /// It may not be, because nondeterministic steps are detected late, while an unrelated
    /// state is being expanded.
    private static boolean occurredIn(GlobalState last, Mistake.Site site) {
        return site.state().stream()
                .allMatch(text ->
                        last.hosts().stream()
                                        .anyMatch(at -> text.equals(at.id() + " = " + at.state()))
                                || last.shared().stream()
                                        .anyMatch(it -> text.equals("shared = " + it)));
    }

    /// Returns true if a step of the model timed out. The hung thread still holds the lock on
    /// the transition tables, so callers must not use them.
    private boolean hangs() {
        return findings.failure().stream()
                .anyMatch(f -> f.mistake().kind() == Mistake.Kind.STEP_HANGS);
    }

    private Verdict violated(Findings.Violation violation) {
        var requiredOutcome = new ExecutionEnd.Violates(violation.claim());
        var originalPath = pathTo(violation.state(), violation.ordinal());
        return paths.violated(monitor, violation.claim(), simplify(originalPath, requiredOutcome));
    }

    /// Returns a more readable path with the same outcome. If the path is already a shortest
    /// one, picks a path of equal length with the fewest faults and switches between hosts.
    /// Otherwise, shrinks the path.
    private Paths.Path simplify(Paths.Path originalPath, ExecutionEnd requiredOutcome) {
        return tables.invoker()
                .runUnless(
                        Watchdog.afterGracePeriod(isOverdue),
                        () -> simplestOrShrunk(originalPath, requiredOutcome))
                .orElse(originalPath);
    }

    private Paths.Path simplestOrShrunk(Paths.Path originalPath, ExecutionEnd requiredOutcome) {
        if (order.shortest()) {
            return simplest(originalPath, requiredOutcome).orElse(originalPath);
        }
        var shrunkPath = new TraceShrinker(tables, monitor, requiredOutcome).shrink(originalPath);
        if (shrunkPath.events().size() < originalPath.events().size()) {
            shrunkFrom = OptionalInt.of(originalPath.events().size());
        }
        return shrunkPath;
    }

    /// Searches for the simplest path with the same length and outcome as `originalPath`.
    /// Returns empty if the search grows too large, or if it hits a model error in a step that
    /// the original, reduced search had skipped.
    private Optional<Paths.Path> simplest(Paths.Path originalPath, ExecutionEnd requiredOutcome) {
        try {
            return new SimplestTrace(tables, monitor, requiredOutcome, originalPath.states().size())
                    .from(paths.initial());
        } catch (MistakeException _) {
            return Optional.empty();
        }
    }

    /// Returns the notes that accompany the result of [#verdict].
    Remarks remarks(Verdict verdict) {
        boolean stoppedEarly = extent.limit.isPresent() && !findings.any();
        var forecast =
                Forecast.ofTotals(extent.found).map(it -> it.atLeast(extent.census.distinct()));
        return new Remarks(
                shrunkFrom,
                stoppedEarly ? forecast : Optional.empty(),
                edge(verdict),
                additionalVerdicts());
    }

    /// Returns the verdicts after the first one, for a search that continues past violations.
    /// These are the other violations, followed by the verdict for the remaining claims unless
    /// they simply hold.
    private List<Verdict> additionalVerdicts() {
        if (!findings.keepsGoing() || hangs() || violationVerdicts().isEmpty()) {
            return List.of();
        }
        var verdicts = new ArrayList<>(violationVerdicts().subList(1, violationVerdicts().size()));
        if (!(remainingVerdict() instanceof Verdict.Holds)) {
            verdicts.add(remainingVerdict());
        }
        return verdicts;
    }

    private Edge edge(Verdict verdict) {
        if (hangs()) {
            return Edge.NONE;
        }
        var beyond =
                verdict instanceof Verdict.Violated violated
                        ? violatedConstraints(new Values(tables).idsOf(violated.trace().last()))
                        : List.<String>of();
        var leftOut =
                monitor.constraints().stream()
                        .map(totals::leftOut)
                        .filter(each -> each.states() > 0)
                        .toList();
        return new Edge(leftOut, beyond, totals.stopped());
    }

    private List<String> violatedConstraints(int[] state) {
        return monitor.constraints().stream()
                .filter(constraint -> monitor.breaks(constraint, Arrival.at(state)))
                .map(this::nameOf)
                .toList();
    }

    private String nameOf(int claim) {
        return tables.instance().model().claims().get(claim).name();
    }

    /// Returns the path to a state. If `ordinal` is not negative, appends the state's outgoing
    /// transition with that index.
    private Paths.Path pathTo(long state, int ordinal) {
        var path = paths.to(state);
        if (ordinal >= 0) {
            paths.step(path, ordinal);
        }
        return path;
    }

    private List<String> unreached() {
        var names = new ArrayList<String>();
        for (int goal = 0; goal < monitor.goalNames().size(); goal++) {
            var name = monitor.goalNames().get(goal);
            if (!findings.isGoalReached(goal) && !goalsBefore.containsKey(name)) {
                names.add(name);
            }
        }
        return List.copyOf(names);
    }

    /// Returns every reached action evaluation, or none if a step hangs.
    ///
    /// @param repeatSearch repeats the search without direct evaluation
    Iterable<Cell> cells(Runnable repeatSearch) {
        return hangs() ? List.of() : new ReachedCells(tables, totals.direct(), repeatSearch);
    }

    /// Returns the outcome of every reached crash, or none if a step hangs.
    Iterable<HostCrash> crashes() {
        var values = new ReachedValues(tables);
        return hangs() ? List.of() : () -> values.crashes().iterator();
    }

    /// Returns the reached goals with their traces. If a step hangs, only those of earlier
    /// searches are included.
    public Map<String, Trace> goals() {
        var goalTraces = new LinkedHashMap<>(goalsBefore);
        if (hangs()) {
            return goalTraces;
        }
        for (int goal = 0; goal < monitor.goalNames().size(); goal++) {
            if (findings.isGoalReached(goal)) {
                var name = monitor.goalNames().get(goal);
                long state = findings.goalState(goal);
                int goalIndex = goal;
                goalTraces.computeIfAbsent(
                        name,
                        _ -> replay(() -> paths.trace(pathToGoal(goalIndex, state))).orElse(null));
            }
        }
        return goalTraces;
    }

    private Paths.Path pathToGoal(int goal, long state) {
        var path = paths.to(state);
        return monitor.showsGoals() ? simplify(path, new ExecutionEnd.ReachesGoal(goal)) : path;
    }

    /// Returns the action and claim coverage, which is empty if a step hangs.
    public Coverage coverage() {
        if (hangs()) {
            return new Coverage(List.of(), List.of());
        }
        return totals.coverage();
    }
}
