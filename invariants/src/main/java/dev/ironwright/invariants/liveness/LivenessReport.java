package dev.ironwright.invariants.liveness;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.Undecided;
import dev.ironwright.invariants.estimate.SymbolicTrial;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The combined result of safety and liveness checking.
///
/// @param report the search report, whose verdict also covers liveness
/// @param claims the liveness results in name order; empty if liveness was not checked
/// @param idle warnings about fairness assumptions whose steps are never enabled or always
///   stutter
/// @param obstacles an explanation for each unreachable goal
/// @param broken the names of the claims violated at the end of the counterexample
/// @param symbolic a trial that favours symbolic search, after an explicit search was stopped
public record LivenessReport(
        Report report,
        List<ClaimResult> claims,
        List<String> idle,
        List<GoalObstacle> obstacles,
        List<String> broken,
        Optional<SymbolicTrial> symbolic) {
    /// Creates a report without a recommendation.
    public LivenessReport(
            Report report,
            List<ClaimResult> claims,
            List<String> idle,
            List<GoalObstacle> obstacles,
            List<String> broken) {
        this(report, claims, idle, obstacles, broken, Optional.empty());
    }

    /// Returns a copy that recommends symbolic search, if a limit stopped this search and a short
    /// trial shows that it helps.
    public LivenessReport withSymbolicTrial(Control control) {
        return new LivenessReport(
                report, claims, idle, obstacles, broken, SymbolicTrial.after(report, control));
    }

    /// Creates a report without unreached goals.
    public LivenessReport(Report report, List<ClaimResult> claims, List<String> idle) {
        this(report, claims, idle, List.of(), List.of());
    }

    /// Returns a copy with another search report.
    public LivenessReport withReport(Report newReport) {
        return new LivenessReport(newReport, claims, idle, obstacles, broken, symbolic);
    }

    /// Creates the result of a check without liveness, with explanations of its unreached
    /// goals and the claims that its counterexample violates.
    ///
    /// @param execution the trace at whose end the search began, if any
    public static LivenessReport of(Report report, Optional<Trace> execution, Control control) {
        var obstacles =
                report.verdict() instanceof Verdict.Unreached(var goals)
                        ? GoalObstacles.of(
                                report.instance(),
                                goals,
                                execution,
                                report.plan().maxTime().minus(report.census().elapsed()),
                                control)
                        : List.<GoalObstacle>of();
        var broken =
                report.verdict() instanceof Verdict.Violated violated
                        ? new StateClaims(report.instance())
                                .violations(violated.trace()).stream()
                                        .map(StateClaims.Violation::property)
                                        .toList()
                        : List.<String>of();
        return new LivenessReport(report, List.of(), List.of(), obstacles, broken);
    }

    /// Returns the claims and goals that are undecided because the check ended early.
    public List<String> undecided() {
        var decidedNames = new ArrayList<>(report.goals().keySet());
        if (report.verdict() instanceof Verdict.Unreached(var goals)) {
            decidedNames.addAll(goals);
        }
        claims.stream()
                .filter(claim -> !(claim.answer() instanceof LivenessVerdict.Undecided))
                .forEach(claim -> decidedNames.add(claim.claim()));
        return Undecided.of(report.instance().model(), decidedNames);
    }

    public LivenessReport {
        claims = List.copyOf(claims);
        idle = List.copyOf(idle);
        obstacles = List.copyOf(obstacles);
        broken = List.copyOf(broken);
    }
}
