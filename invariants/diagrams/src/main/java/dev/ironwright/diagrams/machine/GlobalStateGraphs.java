package dev.ironwright.diagrams.machine;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.invariants.Checker;
import dev.ironwright.invariants.StateClaims;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/// Builds the global state graph of a model that is small enough to display.
final class GlobalStateGraphs {

    /// The maximum number of states in a graph of the whole system.
    static final int MAX_STATES = 2_000;

    private GlobalStateGraphs() {}

    /// Returns whether the system is small enough to display. If the search ended early or
    /// was reduced, another search counts the states.
    static boolean isSmallEnoughToDraw(Report report) {
        if (report.census().distinct() > MAX_STATES) {
            return false;
        }
        boolean isExactCount =
                report.exploredAll()
                        && !report.symmetry().reduced()
                        && !report.partialOrder().reduced();
        var countingReport = isExactCount ? report : recountStates(report);
        return countingReport.census().distinct() <= MAX_STATES
                && !(countingReport.verdict() instanceof Verdict.Failed);
    }

    /// Repeats the report's search without checking any claims or deadlocks, so that it counts
    /// the states without stopping at a violation. Returns the new report.
    private static Report recountStates(Report report) {
        var plan =
                Plan.DEFAULT
                        .withWorkers(report.plan().workers())
                        .withMaxDepth(report.plan().maxDepth())
                        .withMaxStates(MAX_STATES + 1)
                        .withDeadlock(false);
        var instance = report.instance().claiming(List.of());
        return Checker.check(
                instance, plan.withAllCells(), new Control(), Progress.Listener.SILENT);
    }

    /// Explores all states of a small system, up to the depth limit of the search.
    static RoleTransitionGraph buildGraph(Report report) {
        var transitionGraph = new RoleTransitionGraph();
        var stepper = new SuccessorGenerator(report.instance());
        var claims = new StateClaims(report.instance());
        var visitedStates = new HashSet<GlobalState>();
        for (var state : stepper.initialStates()) {
            if (claims.admits(state) && visitedStates.add(state)) {
                transitionGraph.addInitialState(0, state);
            }
        }
        var frontier = List.copyOf(visitedStates);
        for (int depth = 1; depth < report.plan().maxDepth() && !frontier.isEmpty(); depth++) {
            var nextFrontier = new ArrayList<GlobalState>();
            for (var state : frontier) {
                for (var transition : stepper.successors(state)) {
                    var successor = transition.after();
                    if (claims.admits(successor)) {
                        transitionGraph.addStep(0, state, successor, label(transition.step()));
                        if (visitedStates.add(successor)) {
                            nextFrontier.add(successor);
                        }
                    }
                }
            }
            frontier = nextFrontier;
        }
        return transitionGraph;
    }

    /// Returns the label of a step: its host and action, or the fault.
    private static TransitionLabel label(Step step) {
        return switch (step) {
            case Step.Taken(var host, var action, var _, var _) ->
                    new TransitionLabel(host + " " + action.getClass().getSimpleName(), "", false);
            case Step.Shared(var action) ->
                    new TransitionLabel(action.getClass().getSimpleName(), "", false);
            case Step.Environmental environmentStep ->
                    new TransitionLabel(environmentStep.words(), "", true);
        };
    }

    /// Returns a minimal set of fields that distinguishes all states.
    static List<String> distinguishingFields(RoleTransitionGraph transitionGraph) {
        var fieldNames = new ArrayList<>(transitionGraph.fieldNames());
        long distinctStateCount = countNodes(transitionGraph, fieldNames);
        for (var fieldName : List.copyOf(fieldNames).reversed()) {
            fieldNames.remove(fieldName);
            if (countNodes(transitionGraph, fieldNames) < distinctStateCount) {
                fieldNames.add(fieldName);
            }
        }
        return transitionGraph.fieldNames().stream().filter(fieldNames::contains).toList();
    }

    private static long countNodes(RoleTransitionGraph transitionGraph, List<String> fieldNames) {
        return transitionGraph.fieldValuesByState().stream()
                .map(fieldValues -> StateMachineExtractor.selectFields(fieldValues, fieldNames))
                .distinct()
                .count();
    }
}
