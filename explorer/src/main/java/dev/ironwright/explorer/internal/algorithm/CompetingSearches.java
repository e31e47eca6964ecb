package dev.ironwright.explorer.internal.algorithm;

import com.google.common.base.Stopwatch;
import com.google.common.math.LongMath;

import dev.ironwright.explorer.Census;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.SearchShortcut;
import dev.ironwright.explorer.Verdict.Limit;
import dev.ironwright.explorer.internal.algorithm.SearchAllowance.Terms;
import dev.ironwright.explorer.search.SearchContext;
import dev.ironwright.explorer.tables.Tables;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/// A breadth-first search that gives turns to the search by host sets and to symbolic search, and
/// reports the first of them that reaches a verdict.
///
/// Each time that the breadth-first search has multiplied its work, the others may continue as long
/// as their [SearchAllowance] lasts. Work is counted and not timed, so the choice does not depend
/// on the load. No search is restarted to make room for another, and each has its own monitor, so
/// one that loses does not affect the result of the winner.
final class CompetingSearches implements SearchAlgorithm {

    /// Host sets get their first turn when the work is this fraction of [Plan#many].
    private static final int FIRST_TURN_DIVISOR = 128;

    /// The growth of the work between two turns, while host sets are behind.
    private static final int GROWTH_WHILE_BEHIND = 16;

    /// A model with fewer states than this fraction of [Plan#many] is left to the breadth-first
    /// search, which soon finishes it, and also reports its depth and shortest traces to goals.
    private static final int SMALL_MODEL_DIVISOR = 128;

    /// Up to this fraction of [Plan#many], the breadth-first search keeps a share of the work, and
    /// looks for a shortest counterexample after another search has found one.
    private static final int SHALLOW_STATES_DIVISOR = 4;

    /// The factor by which the work of host sets may exceed that of the breadth-first search.
    private static final int MAX_LEAD = 64;

    /// The total work at which symbolic search is first tried, as a multiple of [Plan#many], and
    /// the factor between its trials.
    private static final int SYMBOLIC_TRIAL_FACTOR = 4;

    private final SearchContext context;
    private final Plan plan;
    private final BreadthFirstSearch levels;
    private final Stopwatch stopwatch = Stopwatch.createStarted();
    private @Nullable HostSetSearch hostSets;
    private boolean areHostSetsPossible;
    private @Nullable SearchResult decided;
    private Census levelStatistics = new Census(0, 0, 0, 0, 0, Duration.ZERO);
    private Census leaderStatistics = levelStatistics;
    private long workAtNextTurn;
    private double workAtNextSymbolicTrial;

    CompetingSearches(SearchContext context, StateReduction reduction) {
        this.context = context;
        plan = context.plan();
        areHostSetsPossible = isForced() || context.transitionTables().hosts() > 1;
        workAtNextTurn = isForced() ? 0 : plan.many() / FIRST_TURN_DIVISOR;
        workAtNextSymbolicTrial = SYMBOLIC_TRIAL_FACTOR * (double) plan.many();
        levels = new BreadthFirstSearch(context.withListener(this::onLevelProgress), reduction);
    }

    private boolean isForced() {
        return plan.order() == Order.HOST_SETS;
    }

    @Override
    public SearchResult run() {
        var levelResult = levels.runWhile(this::shouldExpandLevel);
        if (levelResult.hasViolationOrFailure()) {
            return levelResult;
        }
        if (decided != null) {
            return decided.after(levelResult);
        }
        boolean haveCheckedMore =
                levelResult.stoppedEarly()
                        && hostSets != null
                        && hostSets.statistics().distinct()
                                > levelResult.searchStatistics().distinct();
        // The caller replaces a search that has reached the state limit by a reduced one.
        return haveCheckedMore && !levelResult.reachedLimit().equals(Optional.of(Limit.STATES))
                ? Objects.requireNonNull(hostSets)
                        .result(levelResult.reachedLimit())
                        .after(levelResult)
                : levelResult;
    }

    private boolean shouldExpandLevel(Census statistics) {
        // Once its levels shrink, the search is usually past the middle, and too far to overtake.
        boolean isEnding = statistics.queued() < levelStatistics.queued();
        levelStatistics = statistics;
        long work = SearchAllowance.workOf(context, statistics);
        // If a slot is direct, its values rarely repeat, so sets of states would be small.
        if (decided == null
                && work >= workAtNextTurn
                && (areHostSetsAhead() || !(isEnding || levels.hasDirectSlots()))) {
            giveTurns();
            workAtNextTurn = (areHostSetsAhead() ? 2 : GROWTH_WHILE_BEHIND) * work;
            workAtNextTurn =
                    Math.min(workAtNextTurn, Math.max(2 * work, (long) workAtNextSymbolicTrial));
        }
        return decided == null
                || decided.hasViolationOrFailure() && !decided.hasHungStep() && isShallow();
    }

    private long minStatesToCheck() {
        return Math.max(levelStatistics.distinct(), plan.many() / SMALL_MODEL_DIVISOR);
    }

    private boolean areHostSetsAhead() {
        return hostSets != null && hostSets.foundStates() > levelStatistics.distinct();
    }

    private boolean isShallow() {
        return levelStatistics.distinct() < plan.many() / SHALLOW_STATES_DIVISOR;
    }

    private void giveTurns() {
        long maxWork = MAX_LEAD * newAllowance().totalWork();
        boolean usedAllWork;
        do {
            usedAllWork = areHostSetsPossible && runHostSets(maxWork);
            if (decided == null && !isForced()) {
                trySymbolicSearch();
            }
            maxWork = LongMath.saturatedMultiply(2, maxWork);
        } while (decided == null && usedAllWork && !isShallow());
    }

    /// Returns true if the search would have continued with more work.
    private boolean runHostSets(long maxWork) {
        if (hostSets == null) {
            hostSets =
                    new HostSetSearch(
                            contextFor(context.transitionTables(), Order.HOST_SETS),
                            () -> levelStatistics.footprint().set());
        }
        var search = hostSets;
        var allowance = newAllowance();
        if (isForced()) {
            search.takeTurn(_ -> Long.MAX_VALUE, 0);
        } else {
            search.takeTurn(
                    states -> Math.min(maxWork, allowance.maxWorkFor(Terms.HOST_SETS, states)),
                    minStatesToCheck());
        }
        var limit = search.reachedLimit();
        if (search.isDecided() || isForced()) {
            decided = search.result(limit);
        } else if (limit.isPresent()) {
            areHostSetsPossible = false;
            if (limit.get() == Limit.MEMORY) {
                // States take far less memory than nodes, so the other search may get further.
                search.close();
                hostSets = null;
                leaderStatistics = levelStatistics;
            }
        }
        return areHostSetsPossible && search.work() > maxWork;
    }

    /// Symbolic search cannot be continued, so each trial starts over. It has its own tables,
    /// because it creates all channels, which would lengthen the states of the other searches.
    private void trySymbolicSearch() {
        var allowance = newAllowance();
        if (hostSets != null) {
            allowance.addCompetitor(hostSets.work(), hostSets.statistics());
        }
        var instance = context.transitionTables().instance();
        if (allowance.totalWork() < workAtNextSymbolicTrial
                || instance.hosts().size() > SymbolicSearch.MAX_HOSTS
                || !SearchShortcut.SYMBOLIC.supports(instance)
                || context.control().stopped()) {
            return;
        }
        workAtNextSymbolicTrial = SYMBOLIC_TRIAL_FACTOR * (double) allowance.totalWork();
        var trialContext = contextFor(new Tables(instance, plan.optimizations()), Order.SYMBOLIC);
        try (var search =
                new SymbolicSearch(
                        trialContext, states -> allowance.maxWorkFor(Terms.SYMBOLIC, states))) {
            var result = search.run();
            if (result.hasViolationOrFailure() || result.reachedLimit().isEmpty()) {
                decided = result;
            } else {
                leaderStatistics = hostSets == null ? levelStatistics : hostSets.statistics();
            }
        }
    }

    private SearchAllowance newAllowance() {
        return new SearchAllowance(context, levelStatistics, minStatesToCheck());
    }

    private SearchContext contextFor(Tables tables, Order order) {
        var remainingPlan = plan.withTimeSpent(stopwatch.elapsed()).withOrder(order);
        return new SearchContext(
                tables,
                context.claimMonitor().newMonitor(tables),
                isForced() ? remainingPlan : remainingPlan.withMaxStates(Long.MAX_VALUE),
                context.control(),
                this::onProgress);
    }

    private void onLevelProgress(Progress progress) {
        if (progress instanceof Progress.Snapshot) {
            onProgress(progress);
        } else {
            context.listener().on(progress);
        }
    }

    /// Shows the search that has checked the most states, whichever has its turn.
    private void onProgress(Progress progress) {
        if (progress instanceof Progress.Snapshot(var phase, var census, long memory)) {
            if (isForced() || census.distinct() >= leaderStatistics.distinct()) {
                leaderStatistics = census;
            }
            context.listener()
                    .on(
                            new Progress.Snapshot(
                                    census.symbolic().isEmpty() ? phase : Progress.Phase.SEARCH,
                                    leaderStatistics.withElapsed(stopwatch.elapsed()),
                                    memory));
        }
    }

    @Override
    public boolean mustRerunWithInterning() {
        return decided == null && levels.mustRerunWithInterning();
    }

    @Override
    public void close() {
        levels.close();
        if (hostSets != null) {
            hostSets.close();
        }
    }
}
