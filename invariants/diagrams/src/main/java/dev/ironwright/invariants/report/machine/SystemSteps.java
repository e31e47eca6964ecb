package dev.ironwright.invariants.report.machine;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.search.Stepper;
import dev.ironwright.invariants.Checker;
import dev.ironwright.invariants.StateClaims;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/// Builds the global state graph of a model that is small enough to display.
final class SystemSteps {

    /// The maximum number of states in a graph of the whole system.
    static final int MAX_STATES = 2_000;

    private SystemSteps() {}

    /// Returns whether the system is small enough to display. If the search ended early or
    /// was reduced, another search counts the states.
    static boolean isSmall(Report report) {
        if (report.census().distinct() > MAX_STATES) {
            return false;
        }
        boolean isExactCount =
                report.exploredAll()
                        && !report.symmetry().reduced()
                        && !report.partialOrder().reduced();
        var countingReport = isExactCount ? report : recount(report);
        return countingReport.census().distinct() <= MAX_STATES
                && !(countingReport.verdict() instanceof Verdict.Failed);
    }

    /// Counts the states again without claims, so that no violation ends the search early.
    private static Report recount(Report report) {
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
    static LocalSteps of(Report report) {
        var steps = new LocalSteps();
        var stepper = new Stepper(report.instance());
        var claims = new StateClaims(report.instance());
        var seen = new HashSet<GlobalState>();
        for (var state : stepper.initial()) {
            if (claims.admits(state) && seen.add(state)) {
                steps.start(0, state);
            }
        }
        var level = List.copyOf(seen);
        for (int depth = 1; depth < report.plan().maxDepth() && !level.isEmpty(); depth++) {
            var next = new ArrayList<GlobalState>();
            for (var state : level) {
                for (var transition : stepper.successors(state)) {
                    var after = transition.after();
                    if (claims.admits(after)) {
                        steps.step(0, state, after, label(transition.step()));
                        if (seen.add(after)) {
                            next.add(after);
                        }
                    }
                }
            }
            level = next;
        }
        return steps;
    }

    /// Returns the label of a step: its host and action, or the fault.
    private static TransitionLabel label(Step step) {
        return switch (step) {
            case Step.Taken(var host, var action, var _, var _) ->
                    new TransitionLabel(host + " " + action.getClass().getSimpleName(), "", false);
            case Step.Shared(var action) ->
                    new TransitionLabel(action.getClass().getSimpleName(), "", false);
            case Step.Environmental environmental ->
                    new TransitionLabel(environmental.words(), "", true);
        };
    }

    /// Returns a minimal set of fields that distinguishes all states.
    static List<String> distinguishingFields(LocalSteps steps) {
        var fields = new ArrayList<>(steps.fields());
        long distinctStates = countNodes(steps, fields);
        for (var field : List.copyOf(fields).reversed()) {
            fields.remove(field);
            if (countNodes(steps, fields) < distinctStates) {
                fields.add(field);
            }
        }
        return steps.fields().stream().filter(fields::contains).toList();
    }

    private static long countNodes(LocalSteps steps, List<String> fields) {
        return steps.states().stream()
                .map(state -> Machines.selectFields(state, fields))
                .distinct()
                .count();
    }
}
