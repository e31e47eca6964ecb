package dev.ironwright.workbench.services;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Disabled;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.search.Stepper;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.scenario.PathFinder;
import dev.ironwright.invariants.scenario.ReplayResult;
import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.invariants.scenario.ScenarioReplayer;
import dev.ironwright.protocols.model.Instance;

import java.util.List;
import java.util.Optional;

/// Implements [Exploration] with the model checker's transition caches. The caches are not
/// thread-safe, so access is locked; shortest-path searches use their own.
final class LiveExploration implements Exploration {

    private final Instance instance;
    private final Plan plan;
    private final Object stepperLock = new Object();
    private final Object claimsLock = new Object();
    private Optional<Stepper> stepper = Optional.empty();
    private Optional<StateClaims> claims = Optional.empty();

    LiveExploration(Instance instance, Plan plan) {
        this.instance = instance;
        this.plan = plan;
    }

    @Override
    public List<GlobalState> initial() {
        synchronized (stepperLock) {
            return stepper().initial();
        }
    }

    @Override
    public List<Trace.Transition> successors(GlobalState state) {
        synchronized (stepperLock) {
            return stepper().successors(state).stream().distinct().toList();
        }
    }

    @Override
    public List<Disabled> disabled(GlobalState state) {
        synchronized (stepperLock) {
            return stepper().disabled(state);
        }
    }

    @Override
    public ClaimResults evaluateClaims(Trace trace) {
        synchronized (claimsLock) {
            var state = trace.last();
            return new ClaimResults(
                    claims().violations(trace),
                    claims().goalsMet(state),
                    claims().isFinal(state),
                    claims().admits(state));
        }
    }

    @Override
    public ReplayResult replay(Scenario scenario) {
        return new ScenarioReplayer(instance).follow(scenario);
    }

    @Override
    public PathFinder.Way shortestPath(
            GlobalState from, Target target, Control control, Progress.Listener listener) {
        var finder = new PathFinder(instance, plan);
        return switch (target) {
            case Target.Goal(var name) -> finder.toGoal(from, name, control, listener);
            case Target.Violation(var claim) ->
                    finder.toViolation(from, List.of(claim), control, listener);
            case Target.AnyViolation _ -> finder.toViolation(from, List.of(), control, listener);
        };
    }

    private Stepper stepper() {
        if (stepper.isEmpty()) {
            stepper = Optional.of(new Stepper(instance));
        }
        return stepper.get();
    }

    private StateClaims claims() {
        if (claims.isEmpty()) {
            claims = Optional.of(new StateClaims(instance));
        }
        return claims.get();
    }
}
