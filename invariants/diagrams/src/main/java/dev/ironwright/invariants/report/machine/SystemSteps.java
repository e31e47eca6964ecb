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

    /// Nobody looks at a graph of more.
    static final int MOST = 2_000;

    private SystemSteps() {}

    /// True when there are no more states than can be looked at. Another search counts them where this one
    /// ended early or left states out.
    static boolean isSmall(Report report) {
        if (report.census().distinct() > MOST) {
            return false;
        }
        boolean whole =
                report.exploredAll()
                        && !report.symmetry().reduced()
                        && !report.partialOrder().reduced();
        var counted = whole ? report : countedAgain(report);
        return counted.census().distinct() <= MOST
                && !(counted.verdict() instanceof Verdict.Failed);
    }

    /// No claim ends this search.
    private static Report countedAgain(Report report) {
        var plan =
                Plan.DEFAULT
                        .withWorkers(report.plan().workers())
                        .withMaxDepth(report.plan().maxDepth())
                        .withMaxStates(MOST + 1)
                        .withDeadlock(false);
        var instance = report.instance().claiming(List.of());
        return Checker.check(
                instance, plan.withAllCells(), new Control(), Progress.Listener.SILENT);
    }

    /// Walks through all states of a small system, as deep as this search was to go.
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

    /// Who does what.
    private static TransitionLabel label(Step step) {
        return switch (step) {
            case Step.Taken(var host, var action, var _, var _) ->
                    new TransitionLabel(host + " " + action.getClass().getSimpleName(), "", false);
            case Step.Shared(var action) -> new TransitionLabel(action.getClass().getSimpleName(), "", false);
            case Step.Environmental environmental -> new TransitionLabel(environmental.words(), "", true);
        };
    }

    /// The fields without which no two states would look alike: as few as can be.
    static List<String> telling(LocalSteps steps) {
        var fields = new ArrayList<>(steps.fields());
        long all = nodes(steps, fields);
        for (var field : List.copyOf(fields).reversed()) {
            fields.remove(field);
            if (nodes(steps, fields) < all) {
                fields.add(field);
            }
        }
        return steps.fields().stream().filter(fields::contains).toList();
    }

    private static long nodes(LocalSteps steps, List<String> fields) {
        return steps.states().stream()
                .map(state -> Machines.chosen(state, fields))
                .distinct()
                .count();
    }
}
