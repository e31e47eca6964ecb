package dev.ironwright.explorer.internal.algorithm;

import dev.ironwright.explorer.Census;
import dev.ironwright.explorer.Coverage;
import dev.ironwright.explorer.Edge;
import dev.ironwright.explorer.Forecast;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.HostCrash;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Remarks;
import dev.ironwright.explorer.StrayValues;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.Verdict.Limit;
import dev.ironwright.explorer.analysis.ReachedActionResults;
import dev.ironwright.explorer.analysis.ReachedValues;
import dev.ironwright.explorer.analysis.ValueSurvey;
import dev.ironwright.explorer.equivalence.SlowPath;
import dev.ironwright.explorer.internal.trace.ExecutionEnd;
import dev.ironwright.explorer.internal.trace.PathBuilder;
import dev.ironwright.explorer.internal.trace.SimplestTraceFinder;
import dev.ironwright.explorer.internal.trace.SymmetryPathBuilder;
import dev.ironwright.explorer.internal.trace.TraceShrinker;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.search.SearchFindings;
import dev.ironwright.explorer.search.SearchTotals;
import dev.ironwright.explorer.steps.Watchdog;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.StateVectorCodec;
import dev.ironwright.explorer.tables.Tables;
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
public final class SearchResult {

    private static final Set<Mistake.Kind> REPLAY_ERROR_KINDS =
            Set.of(Mistake.Kind.UNSTABLE, Mistake.Kind.MUTABLE_STATE, Mistake.Kind.NOT_SYMMETRIC);

    private final Tables transitionTables;
    private final Monitor claimMonitor;
    private final SearchFindings findings;
    private final PathBuilder pathBuilder;
    private final Order searchOrder;
    private final SearchTotals searchTotals;
    private final ExploredExtent exploredExtent;
    private final Map<String, Trace> earlierGoalTraces;
    private OptionalInt stepsBeforeShrinking = OptionalInt.empty();
    private List<Verdict> cachedViolationVerdicts = List.of();
    private BooleanSupplier isOverdue = () -> false;

    SearchResult(
            Tables transitionTables,
            Monitor claimMonitor,
            FindingsWithPaths searchResults,
            SearchTotals searchTotals,
            ExploredExtent exploredExtent) {
        this(transitionTables, claimMonitor, searchResults, searchTotals, exploredExtent, Map.of());
    }

    private SearchResult(
            Tables transitionTables,
            Monitor claimMonitor,
            FindingsWithPaths searchResults,
            SearchTotals searchTotals,
            ExploredExtent exploredExtent,
            Map<String, Trace> earlierGoalTraces) {
        this.transitionTables = transitionTables;
        this.claimMonitor = claimMonitor;
        this.findings = searchResults.findings;
        this.pathBuilder = searchResults.pathBuilder;
        this.searchOrder = searchResults.searchOrder;
        this.searchTotals = searchTotals;
        this.exploredExtent = exploredExtent;
        this.earlierGoalTraces = earlierGoalTraces;
    }

    /// The findings of a search, with the path data and search order needed to build their
    /// traces.
    record FindingsWithPaths(SearchFindings findings, PathBuilder pathBuilder, Order searchOrder) {}

    /// The portion of the state space that a search explored.
    ///
    /// @param reachedLimit the limit that stopped the search, if any
    /// @param completedDepth the number of completely explored levels
    /// @param cumulativeStateCounts the cumulative number of states at each level; empty if not
    ///     counted
    record ExploredExtent(
            Census statistics,
            Optional<Limit> reachedLimit,
            int completedDepth,
            List<Long> cumulativeStateCounts) {}

    /// Returns this result combined with the goals and complete levels of earlier searches of
    /// the same state space.
    SearchResult mergedWithEarlier(Map<String, Trace> earlierGoals, int completedDepth) {
        var combinedExtent =
                new ExploredExtent(
                        exploredExtent.statistics,
                        exploredExtent.reachedLimit,
                        Math.max(completedDepth, exploredExtent.completedDepth),
                        exploredExtent.cumulativeStateCounts);
        var searchResults = new FindingsWithPaths(findings, pathBuilder, searchOrder);
        var mergedGoals = new LinkedHashMap<>(earlierGoals);
        earlierGoalTraces.forEach(mergedGoals::putIfAbsent);
        return new SearchResult(
                transitionTables,
                claimMonitor,
                searchResults,
                searchTotals,
                combinedExtent,
                mergedGoals);
    }

    /// Returns this result with the goals, complete levels and total time of a breadth-first search
    /// that ran before and after it.
    SearchResult after(SearchResult levels) {
        var extent =
                new ExploredExtent(
                        searchStatistics().withElapsed(levels.searchStatistics().elapsed()),
                        exploredExtent.reachedLimit,
                        exploredExtent.completedDepth,
                        exploredExtent.cumulativeStateCounts);
        return new SearchResult(
                        transitionTables,
                        claimMonitor,
                        new FindingsWithPaths(findings, pathBuilder, searchOrder),
                        searchTotals,
                        extent,
                        earlierGoalTraces)
                .mergedWithEarlier(
                        hasHungStep() ? Map.of() : levels.goalTraces(),
                        levels.exploredExtent.completedDepth);
    }

    boolean hasViolationOrFailure() {
        return findings.hasViolationOrFailure();
    }

    Optional<Limit> reachedLimit() {
        return exploredExtent.reachedLimit;
    }

    /// Sets the condition under which traces are no longer simplified if that takes long.
    void stopSimplifyingIf(BooleanSupplier isOverdue) {
        this.isOverdue = isOverdue;
    }

    /// Returns true if only the depth limit stopped the search.
    boolean stoppedOnlyByDepth() {
        return !findings.hasViolationOrFailure()
                && exploredExtent.reachedLimit.equals(Optional.of(Limit.DEPTH));
    }

    /// Returns true if some steps were evaluated without the transition tables.
    boolean bypassedTransitionCache() {
        return !searchTotals.uncachedActionCounters().isEmpty();
    }

    /// Returns true if a limit other than the depth stopped the search.
    boolean stoppedEarly() {
        return exploredExtent.reachedLimit.filter(limit -> limit != Limit.DEPTH).isPresent();
    }

    public Census searchStatistics() {
        return exploredExtent.statistics;
    }

    /// Returns the verdict. A model error takes precedence, then the shortest counterexample,
    /// then a limit.
    public Verdict verdict() {
        boolean canBuildTraces = findings.continuesAfterViolation() && !hasHungStep();
        if (findings.modelFailure().isPresent()
                && !(canBuildTraces && !violationVerdicts().isEmpty())) {
            return failureVerdict(findings.modelFailure().get());
        }
        return violationVerdicts().isEmpty()
                ? verdictForOtherClaims()
                : violationVerdicts().getFirst();
    }

    /// Returns the verdict for the claims that were not violated.
    private Verdict verdictForOtherClaims() {
        return findings.modelFailure().isPresent()
                ? failureVerdict(findings.modelFailure().get())
                : verdictWithoutViolation();
    }

    /// Returns the violations and the deadlock, ordered by trace length. On a tie, the deadlock
    /// is last.
    private List<Verdict> violationVerdicts() {
        if (cachedViolationVerdicts.isEmpty()) {
            var verdicts = new ArrayList<Verdict>();
            findings.deadlockStateNumber()
                    .flatMap(stateNumber -> tryReplay(() -> deadlockVerdict(stateNumber)))
                    .ifPresent(verdicts::add);
            if (verdicts.isEmpty() || findings.continuesAfterViolation()) {
                findings.violations()
                        .forEach(each ->
                                tryReplay(() -> violationVerdict(each)).ifPresent(verdicts::add));
            }
            verdicts.sort(
                    Comparator.comparingInt(SearchResult::counterexampleLength)
                            .thenComparing(each -> each instanceof Verdict.Deadlock));
            cachedViolationVerdicts = List.copyOf(verdicts);
        }
        return cachedViolationVerdicts;
    }

    /// Runs a task that replays a trace, and returns its result. If the replay shows that an
    /// action of the model is impure or asymmetric, records that error and returns empty.
    private <T> Optional<T> tryReplay(Supplier<T> replayTask) {
        try {
            return Optional.of(replayTask.get());
        } catch (MistakeException e) {
            if (!REPLAY_ERROR_KINDS.contains(e.mistake().kind())) {
                throw e;
            }
            findings.recordFailure(new SearchFindings.ModelFailure(e.mistake(), -1, -1));
            return Optional.empty();
        }
    }

    private static int counterexampleLength(Verdict verdict) {
        return verdict.counterexample().map(Trace::length).orElse(Integer.MAX_VALUE);
    }

    private Verdict deadlockVerdict(long stateNumber) {
        return new Verdict.Deadlock(
                pathBuilder.toTrace(
                        simplifyPath(
                                pathBuilder.pathToState(stateNumber),
                                new ExecutionEnd.Deadlock())));
    }

    /// Returns the verdict for a search that found no violation.
    private Verdict verdictWithoutViolation() {
        var unreachedGoals = unreachedGoalNames();
        if (exploredExtent.reachedLimit.isPresent()) {
            return new Verdict.HoldsWithin(
                    exploredExtent.reachedLimit.get(),
                    exploredExtent.completedDepth,
                    unreachedGoals);
        }
        return unreachedGoals.isEmpty()
                ? new Verdict.Holds()
                : new Verdict.Unreached(unreachedGoals);
    }

    private Verdict failureVerdict(SearchFindings.ModelFailure failure) {
        if (failure.stateNumber() < 0 || hasHungStep()) {
            return new Verdict.Failed(failure.modelError(), Optional.empty());
        }
        var path = tryReplay(() -> pathTo(failure.stateNumber(), failure.transitionIndex()));
        var error =
                path.filter(_ -> pathBuilder instanceof SymmetryPathBuilder)
                        .flatMap(it -> repeatAtEnd(it, failure.modelError()))
                        .orElse(failure.modelError());
        return new Verdict.Failed(
                error,
                path.map(pathBuilder::toTrace)
                        .filter(it -> errorOccurredIn(it.last(), error.site())));
    }

    /// Provokes an exception of a claim or an action again, at the end of its path. The search
    /// has met it in a permutation of that state, so its error names other hosts and values.
    private Optional<Mistake> repeatAtEnd(PathBuilder.StatePath path, Mistake error) {
        var before = path.secondToLastState();
        var state = path.lastState();
        var arrival = before == null ? Arrival.at(state) : Arrival.of(before, state);
        List<Supplier<?>> evaluations =
                switch (error.kind()) {
                    case CLAIM_THREW ->
                            List.of(
                                    () -> claimMonitor.admits(arrival),
                                    () -> claimMonitor.violation(arrival),
                                    () ->
                                            before != null
                                                    && claimMonitor.watchesSteps()
                                                    && claimMonitor.stepViolation(arrival)
                                                            != Monitor.NONE,
                                    () -> claimMonitor.goals(arrival),
                                    () -> claimMonitor.isFinal(state));
                    case STEP_THREW ->
                            List.of(() ->
                                    transitionTables.rowsOf(
                                            state, new Row[transitionTables.rowsAtMost()]));
                    default -> List.of();
                };
        for (var evaluation : evaluations) {
            try {
                var _ = evaluation.get();
            } catch (MistakeException e) {
                if (e.mistake().kind() == error.kind()) {
                    return Optional.of(e.mistake());
                }
            }
        }
        return Optional.empty();
    }

    /// Returns true if the host state or shared state named in an error's location is part of
    /// `lastState`. The two can be unrelated, because a nondeterministic action may be
    /// detected only later, while another state is being expanded.
    private static boolean errorOccurredIn(GlobalState lastState, Mistake.Site site) {
        return site.state().stream()
                .allMatch(stateText ->
                        lastState.hosts().stream()
                                        .anyMatch(hostWithState ->
                                                stateText.equals(
                                                        hostWithState.id()
                                                                + " = "
                                                                + hostWithState.state()))
                                || lastState.shared().stream()
                                        .anyMatch(it -> stateText.equals("shared = " + it)));
    }

    /// Returns true if a step of the model timed out. The hung thread still holds the lock on
    /// the transition tables, so callers must not use them.
    boolean hasHungStep() {
        return findings.modelFailure().stream()
                .anyMatch(failure -> failure.modelError().kind() == Mistake.Kind.STEP_HANGS);
    }

    private Verdict violationVerdict(SearchFindings.Violation violation) {
        var requiredOutcome = new ExecutionEnd.ViolatesClaim(violation.claimIndex());
        var originalPath = pathTo(violation.stateNumber(), violation.transitionIndex());
        return pathBuilder.violationVerdict(
                claimMonitor, violation.claimIndex(), simplifyPath(originalPath, requiredOutcome));
    }

    /// Returns a more readable path that ends in the same violation or other required outcome.
    /// If `originalPath` is already a shortest path, chooses one of equal length with the
    /// fewest faults and the fewest switches between hosts. Otherwise, removes unnecessary
    /// steps.
    private PathBuilder.StatePath simplifyPath(
            PathBuilder.StatePath originalPath, ExecutionEnd requiredOutcome) {
        return transitionTables
                .invoker()
                .runUnless(
                        Watchdog.afterGracePeriod(isOverdue),
                        () -> simplestOrShrunk(originalPath, requiredOutcome))
                .orElse(originalPath);
    }

    private PathBuilder.StatePath simplestOrShrunk(
            PathBuilder.StatePath originalPath, ExecutionEnd requiredOutcome) {
        if (searchOrder.shortest()) {
            return findSimplestPath(originalPath, requiredOutcome).orElse(originalPath);
        }
        var shrunkPath =
                new TraceShrinker(transitionTables, claimMonitor, requiredOutcome)
                        .shrink(originalPath);
        if (shrunkPath.events().size() < originalPath.events().size()) {
            stepsBeforeShrinking = OptionalInt.of(originalPath.events().size());
        }
        return shrunkPath;
    }

    /// Searches for the most readable path with the same length and outcome as `originalPath`.
    /// Returns empty if this search grows too large or hits an error in the model. Such an
    /// error can be in a step that state-space reduction skipped in the main search.
    private Optional<PathBuilder.StatePath> findSimplestPath(
            PathBuilder.StatePath originalPath, ExecutionEnd requiredOutcome) {
        try {
            return new SimplestTraceFinder(
                            transitionTables,
                            claimMonitor,
                            requiredOutcome,
                            originalPath.states().size())
                    .findSimplestPath(pathBuilder.initialStates());
        } catch (MistakeException _) {
            return Optional.empty();
        }
    }

    /// Returns the notes that accompany the result of [#verdict].
    Remarks remarks(Verdict verdict) {
        boolean stoppedEarly =
                exploredExtent.reachedLimit.isPresent() && !findings.hasViolationOrFailure();
        var forecast =
                Forecast.ofTotals(exploredExtent.cumulativeStateCounts)
                        .map(it -> it.atLeast(exploredExtent.statistics.distinct()));
        return new Remarks(
                stepsBeforeShrinking,
                stoppedEarly ? forecast : Optional.empty(),
                pruningBoundary(verdict),
                additionalVerdicts(),
                hasHungStep() ? StrayValues.NONE : ValueSurvey.of(transitionTables),
                List.of(),
                false);
    }

    /// Returns all verdicts except the first, for a search that continues after a violation.
    /// The list contains the further violations. It ends with the verdict for the claims that
    /// were not violated, unless that verdict is `Holds`.
    private List<Verdict> additionalVerdicts() {
        if (!findings.continuesAfterViolation() || hasHungStep() || violationVerdicts().isEmpty()) {
            return List.of();
        }
        var verdicts = new ArrayList<>(violationVerdicts().subList(1, violationVerdicts().size()));
        if (!(verdictForOtherClaims() instanceof Verdict.Holds)) {
            verdicts.add(verdictForOtherClaims());
        }
        return verdicts;
    }

    private Edge pruningBoundary(Verdict verdict) {
        if (hasHungStep()) {
            return Edge.NONE;
        }
        var constraintsViolatedAtEnd =
                verdict instanceof Verdict.Violated violatedVerdict
                        ? violatedConstraints(
                                new StateVectorCodec(transitionTables)
                                        .encode(violatedVerdict.trace().last()))
                        : List.<String>of();
        var prunedByConstraint =
                claimMonitor.constraints().stream()
                        .map(searchTotals::statesPrunedBy)
                        .filter(prunedStates -> prunedStates.states() > 0)
                        .toList();
        return new Edge(
                prunedByConstraint,
                constraintsViolatedAtEnd,
                searchTotals.clockBlockedStateCount());
    }

    private List<String> violatedConstraints(int[] state) {
        return claimMonitor.constraints().stream()
                .filter(constraintIndex -> claimMonitor.breaks(constraintIndex, Arrival.at(state)))
                .map(this::claimName)
                .toList();
    }

    private String claimName(int claimIndex) {
        return transitionTables.instance().model().claims().get(claimIndex).name();
    }

    /// Returns the path to a state. If `transitionIndex` is not negative, appends the state's
    /// outgoing transition with that index.
    private PathBuilder.StatePath pathTo(long stateNumber, int transitionIndex) {
        var path = pathBuilder.pathToState(stateNumber);
        if (transitionIndex >= 0) {
            pathBuilder.appendTransition(path, transitionIndex);
        }
        return path;
    }

    private List<String> unreachedGoalNames() {
        var unreachedGoalNames = new ArrayList<String>();
        for (int goalIndex = 0; goalIndex < claimMonitor.goalNames().size(); goalIndex++) {
            var goalName = claimMonitor.goalNames().get(goalIndex);
            if (!findings.isGoalReached(goalIndex) && !earlierGoalTraces.containsKey(goalName)) {
                unreachedGoalNames.add(goalName);
            }
        }
        return List.copyOf(unreachedGoalNames);
    }

    /// Returns every reached action evaluation, or none if a step hangs.
    ///
    /// @param repeatSearch repeats the search without direct evaluation
    Iterable<Cell> reachedActionResults(Runnable repeatSearch, List<SlowPath> slowPaths) {
        return hasHungStep()
                ? List.of()
                : new ReachedActionResults(
                        transitionTables,
                        searchTotals.uncachedActionCounters(),
                        repeatSearch,
                        slowPaths);
    }

    /// Returns the outcome of every reached crash, or none if a step hangs.
    Iterable<HostCrash> reachedCrashes() {
        var reachedValues = new ReachedValues(transitionTables);
        return hasHungStep() ? List.of() : () -> reachedValues.crashes().iterator();
    }

    /// Returns the reached goals with their traces. If a step hangs, only those of earlier
    /// searches are included.
    public Map<String, Trace> goalTraces() {
        var goalTraces = new LinkedHashMap<>(earlierGoalTraces);
        if (hasHungStep()) {
            return goalTraces;
        }
        for (int i = 0; i < claimMonitor.goalNames().size(); i++) {
            if (findings.isGoalReached(i)) {
                var goalName = claimMonitor.goalNames().get(i);
                long stateNumber = findings.goalStateNumber(i);
                int goalIndex = i;
                goalTraces.computeIfAbsent(
                        goalName,
                        _ ->
                                tryReplay(() ->
                                                pathBuilder.toTrace(
                                                        pathToGoal(goalIndex, stateNumber)))
                                        .orElse(null));
            }
        }
        return goalTraces;
    }

    private PathBuilder.StatePath pathToGoal(int goalIndex, long stateNumber) {
        var path = pathBuilder.pathToState(stateNumber);
        return claimMonitor.showsGoals()
                ? simplifyPath(path, new ExecutionEnd.ReachesGoal(goalIndex))
                : path;
    }

    /// Returns the action and claim coverage, which is empty if a step hangs.
    public Coverage coverage() {
        if (hasHungStep()) {
            return new Coverage(List.of(), List.of());
        }
        return searchTotals.coverage();
    }
}
