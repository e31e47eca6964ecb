package dev.ironwright.invariants.induction.counterexample;

import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.Checker;
import dev.ironwright.invariants.induction.budget.TimeBudget;
import dev.ironwright.invariants.induction.sample.Walker;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/// Searches the reachable states for violations, to tell bugs from weak invariants.
public record Reachability(Instance instance, Plan plan, TimeBudget budget) {

    /// Searches for a violation of one of some claims.
    public Reach ofViolation(List<String> claims) {
        return of(check(claims));
    }

    /// Interprets the result of a search for violations.
    public static Reach of(Report report) {
        long states = report.census().distinct();
        return switch (report.verdict()) {
            case Verdict.Holds _, Verdict.Unreached _ -> new Reach.Unreachable(states);
            case Verdict.HoldsWithin(var limit, var _, var _)
                    when limit == Verdict.Limit.CONSTRAINT ->
                    new Reach.Unreachable(states);
            case Verdict.HoldsWithin(var limit, var depth, var _) ->
                    new Reach.Unknown(
                            "the search stopped early (%s) after %d states and %d levels"
                                    .formatted(
                                            limit.name().toLowerCase(Locale.ROOT), states, depth));
            case Verdict.Violated violated -> new Reach.Reachable(violated.trace());
            case Verdict.Failed(var error, var _) -> new Reach.Unknown(error.what());
            case Verdict.NotLive _, Verdict.BrokenLink _, Verdict.Deadlock _ ->
                    throw new IllegalStateException(
                            "a search for violations returned " + report.verdict().label());
        };
    }

    /// Runs the model checker on some claims, without reductions.
    public Report check(List<String> claims) {
        var remainingTime = budget.left();
        var limitedPlan =
                plan.withMaxTime(
                                remainingTime.compareTo(plan.maxTime()) < 0
                                        ? remainingTime
                                        : plan.maxTime())
                        .withDeadlock(false)
                        .withSymmetry(Plan.Symmetry.OFF)
                        .withPartialOrder(Plan.PartialOrder.OFF);
        return Checker.check(
                instance.claiming(claims), limitedPlan, budget.control(), Progress.Listener.SILENT);
    }

    /// Searches for a state that contains a fact.
    public Reach ofFact(Predicate<Object> isTarget) {
        var walker = new Walker(instance.claiming(List.of()));
        var visited = new HashSet<Long>();
        var queue = new ArrayDeque<>(walker.initial());
        queue.removeIf(state -> !visited.add(walker.fingerprint(state)));
        int examinedFacts = 0;
        while (!queue.isEmpty()) {
            var state = queue.remove();
            walker.factsOf(state);
            for (; examinedFacts < walker.size(); examinedFacts++) {
                if (isTarget.test(walker.fact(examinedFacts))) {
                    return new Reach.Reachable(walker.trace(state));
                }
            }
            if (visited.size() > plan.maxStates()) {
                return new Reach.Unknown(
                        "the search stopped early (states) after %d states"
                                .formatted(visited.size()));
            }
            walker.successors(state).stream()
                    .filter(next -> visited.add(walker.fingerprint(next)))
                    .forEach(queue::add);
        }
        return walker.failed()
                ? new Reach.Unknown("model code fails in a reachable state, which check reports")
                : new Reach.Unreachable(visited.size());
    }
}
