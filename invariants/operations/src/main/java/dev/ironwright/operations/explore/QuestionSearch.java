package dev.ironwright.operations.explore;

import com.google.common.base.Stopwatch;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.scenario.ShortestPathFinder;
import dev.ironwright.invariants.scenario.ShortestPathFinder.PathResult;
import dev.ironwright.operations.explore.PossibleSteps.Offer;
import dev.ironwright.operations.explore.PossibleSteps.Position;
import dev.ironwright.operations.explore.SearchScope.Setting;
import dev.ironwright.operations.explore.StepGraph.Node;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Answers one question about a state with steps that a user can take there.
///
/// Within the bounds, the search is breadth-first, and only an exhaustive one answers no. Beyond
/// them, or when there are too many states, random walks follow.
///
/// The user's faults only withhold steps, so they can hide a target. A "No" under faults is
/// therefore followed by a search without them.
public final class QuestionSearch {
    private static final long MAX_STATES = 20_000_000;
    private static final long MAX_STATES_WITH_FAULTS = 1_000_000;

    /// The size of the search that follows a "No" under faults, and delays that answer.
    private static final long MAX_STATES_AFTER_FAULTS = 200_000;

    /// The size of a search that only looks for a nearby target.
    private static final long MAX_NEARBY_STATES = 10_000;

    private static final long MAX_RANDOM_STEPS = 60_000;
    private static final int SAMPLED_WALKS = 8;

    private final PossibleSteps possibleSteps;
    private final Position start;
    private final Question question;
    private final SearchBudget budget;
    private final long defaultMaxStates;

    /// @param plan the workers and limits; its limit on states replaces the default limits
    public QuestionSearch(
            PossibleSteps possibleSteps,
            Position start,
            Question question,
            Plan plan,
            Control control) {
        this(
                possibleSteps,
                start,
                question,
                new SearchBudget(plan, control, Stopwatch.createStarted()),
                start.hasFaults() ? MAX_STATES_WITH_FAULTS : MAX_STATES);
    }

    private QuestionSearch(
            PossibleSteps possibleSteps,
            Position start,
            Question question,
            SearchBudget budget,
            long defaultMaxStates) {
        this.possibleSteps = possibleSteps;
        this.start = start;
        this.question = question;
        this.budget = budget;
        this.defaultMaxStates = defaultMaxStates;
    }

    /// Blocks until there is an answer. A state outside the bounds has no scope but
    /// [SearchScope.BeyondBounds].
    ///
    /// @throws IllegalArgumentException if a condition calls a method that throws
    public Answer answer(SearchScope scope, Progress.Listener listener) {
        try {
            var graph = new StepGraph(possibleSteps.instance(start.outOfBounds()), question, true);
            if (graph.isTarget(startOf(graph))) {
                return new Answer.Yes(List.of(), false);
            }
            return scope instanceof SearchScope.Within within
                            && !start.outOfBounds()
                            && graph.admits(startOf(graph))
                    ? answerWithin(within, listener)
                    : answerBeyondBounds();
        } catch (MistakeException e) {
            return new Answer.Failed(e.mistake(), List.of());
        }
    }

    private Node startOf(StepGraph graph) {
        return graph.nodeOf(start.state(), start.faults());
    }

    private Answer answerBeyondBounds() {
        var graph = new StepGraph(possibleSteps.instance(true), question, false);
        long maxStates = Math.min(MAX_NEARBY_STATES, budget.plan().maxStates());
        var nearest = NearestTarget.search(graph, startOf(graph), maxStates, budget);
        return nearest.path()
                .flatMap(it -> confirm(it, false))
                .orElseGet(() -> walk(graph, nearest, true));
    }

    private Answer answerWithin(SearchScope.Within scope, Progress.Listener listener) {
        var instance = possibleSteps.instance(false);
        for (var setting : scope.raisedBounds()) {
            instance = SearchBounds.with(instance, setting).orElseThrow();
        }
        var graph = new StepGraph(instance, question, true);
        if (start.hasFaults()) {
            long maxStates = budget.statesOr(defaultMaxStates);
            var nearest = NearestTarget.search(graph, startOf(graph), maxStates, budget);
            var answer = conclude(nearest, graph, instance, scope);
            return answer instanceof Answer.No no
                    ? addAnswerWithoutFaults(no, scope, listener)
                    : answer;
        }
        // No step is withheld, so the checker's much faster search takes the same steps.
        return switch (searchWithChecker(instance, listener)) {
            case PathResult.PathFound(var trace, var _) ->
                    conclude(
                            new NearestTarget(
                                    Optional.of(trace.transitions()),
                                    trace.length(),
                                    Optional.empty()),
                            graph,
                            instance,
                            scope);
            case PathResult.Unreachable(var census) ->
                    conclude(
                            new NearestTarget(
                                    Optional.empty(), census.distinct(), Optional.empty()),
                            graph,
                            instance,
                            scope);
            case PathResult.Inconclusive(var limit, var census) ->
                    conclude(
                            new NearestTarget(
                                    Optional.empty(), census.distinct(), Optional.of(limit)),
                            graph,
                            instance,
                            scope);
            case PathResult.ModelFailed(var mistake, var trace) ->
                    new Answer.Failed(
                            mistake,
                            trace.flatMap(it -> possibleSteps.follow(start, it.transitions()))
                                    .orElse(List.of()));
        };
    }

    private Answer addAnswerWithoutFaults(
            Answer.No no, SearchScope scope, Progress.Listener listener) {
        var second =
                new QuestionSearch(
                                possibleSteps,
                                start.withoutFaults(),
                                question,
                                budget,
                                MAX_STATES_AFTER_FAULTS)
                        .answer(scope, listener);
        return new Answer.No(
                no.bounds(),
                no.states(),
                second instanceof Answer.No it
                        ? it.widerScope().or(no::widerScope)
                        : no.widerScope(),
                Optional.of(new Answer.WithoutFaults(start.faults(), second)));
    }

    private PathResult searchWithChecker(Instance instance, Progress.Listener listener) {
        // A condition can name hosts and fields that the reductions treat as interchangeable.
        var plan =
                budget.plan()
                        .withTimeSpent(budget.stopwatch().elapsed())
                        .withMaxStates(budget.statesOr(defaultMaxStates))
                        .withSymmetry(Plan.Symmetry.OFF)
                        .withPartialOrder(Plan.PartialOrder.OFF);
        var finder = new ShortestPathFinder(instance, plan);
        var control = new Control(budget.control());
        return switch (question) {
            case Question.Goal(var name) ->
                    finder.findPathToGoal(start.state(), name, control, listener);
            case Question.Condition(var assertion) ->
                    finder.findPathToCondition(start.state(), assertion, control, listener);
            case Question.Violation _, Question.AnyViolation _ ->
                    finder.findPathToViolation(
                            start.state(),
                            question.claimNames(instance.model()),
                            control,
                            listener);
        };
    }

    private Answer conclude(
            NearestTarget nearest, StepGraph graph, Instance instance, SearchScope.Within scope) {
        if (nearest.path().isPresent()) {
            return confirm(nearest.path().get(), false).orElseGet(this::answerBeyondBounds);
        }
        if (nearest.limit().isEmpty()) {
            var bounds = new SearchBounds(instance, possibleSteps.instance(true));
            return new Answer.No(
                    bounds.describe(),
                    nearest.states(),
                    widen(scope, bounds, graph),
                    Optional.empty());
        }
        return nearest.limit().get() == Verdict.Limit.STATES && !budget.limitsStates()
                ? walk(graph, nearest, false)
                : new Answer.NotFound(nearest.states(), 0, false, nearest.limit());
    }

    private Answer walk(StepGraph graph, NearestTarget nearest, boolean isBeyondBounds) {
        var walks = new TargetWalks(graph, startOf(graph), budget);
        // A walk finds nothing new after a search that was exhaustive up to the plan's depth.
        boolean isWorthwhile = nearest.limit().equals(Optional.of(Verdict.Limit.STATES));
        return walks.find(isWorthwhile ? budget.statesOr(MAX_RANDOM_STEPS) : 0)
                .flatMap(it -> confirm(graph.transitionsOf(it), true))
                .orElseGet(() ->
                        new Answer.NotFound(
                                nearest.states(),
                                walks.stepCount(),
                                isBeyondBounds,
                                budget.interruption()
                                        .or(() ->
                                                nearest.limit()
                                                        .filter(it -> it == Verdict.Limit.DEPTH))));
    }

    /// Replays a path as a user would. Steps and claims may read the bounds, so a path that was
    /// found with other bounds can lead elsewhere.
    private Optional<Answer> confirm(List<Trace.Transition> path, boolean isFromWalk) {
        return possibleSteps
                .follow(start, path)
                .filter(this::reachesTarget)
                .map(it -> new Answer.Yes(it, isFromWalk));
    }

    private boolean reachesTarget(List<Offer> steps) {
        if (steps.isEmpty()) {
            return false;
        }
        var graph =
                new StepGraph(
                        possibleSteps.instance(steps.getLast().outOfBounds()), question, false);
        var before =
                steps.size() == 1
                        ? start.state()
                        : steps.get(steps.size() - 2).transition().after();
        return graph.reachesTarget(
                graph.nodeOf(before, start.faults()),
                graph.nodeOf(steps.getLast().transition().after(), start.faults()));
    }

    /// Raises the bound that mattered most, or else lifts all of them.
    private Optional<SearchScope> widen(
            SearchScope.Within scope, SearchBounds bounds, StepGraph graph) {
        var raises = bounds.raises();
        var samples =
                new TargetWalks(graph, startOf(graph), budget)
                        .sample(raises.isEmpty() ? 0 : SAMPLED_WALKS);
        Optional<Setting> best = Optional.empty();
        long bestScore = 0;
        for (var raise : raises) {
            long score =
                    SearchBounds.with(bounds.searched(), raise)
                            .map(it -> scoreOf(it, graph, samples))
                            .orElse(0L);
            if (score > bestScore) {
                best = Optional.of(raise);
                bestScore = score;
            }
        }
        return best.<SearchScope>map(it ->
                        new SearchScope.Within(
                                Stream.concat(scope.raisedBounds().stream(), Stream.of(it))
                                        .toList()))
                .or(() ->
                        bounds.canBeExceeded()
                                ? Optional.of(new SearchScope.BeyondBounds())
                                : Optional.empty());
    }

    /// Returns the number of samples in which a raised bound enables a step, or more than any such
    /// number if the target is then nearby.
    private long scoreOf(Instance raisedInstance, StepGraph graph, List<Node> samples) {
        try {
            var raised = new StepGraph(raisedInstance, question, true);
            long score =
                    samples.stream()
                            .filter(it ->
                                    raised.movesFrom(raised.nodeOf(graph.stateOf(it), it.faults()))
                                                    .size()
                                            > graph.movesFrom(it).size())
                            .count();
            return score == 0
                    ? 0
                    : NearestTarget.search(raised, startOf(raised), MAX_NEARBY_STATES, budget)
                            .path()
                            .map(it -> Long.MAX_VALUE - it.size())
                            .orElse(score);
        } catch (MistakeException _) {
            return 0; // The answer within the bounds stands, and the search beyond them reports
            // this.
        }
    }
}
