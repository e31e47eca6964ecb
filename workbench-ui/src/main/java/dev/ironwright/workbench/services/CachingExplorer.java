package dev.ironwright.workbench.services;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.scenario.ReplayResult;
import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.invariants.scenario.ScenarioReplayer;
import dev.ironwright.protocols.model.Instance;

import java.util.List;
import java.util.Optional;

/// Implements [InteractiveExplorer] with the model checker's transition caches. The caches are not
/// thread-safe, so access is locked.
final class CachingExplorer implements InteractiveExplorer {

    private final Instance instance;

    private final Object stepperLock = new Object();
    private final Object claimsLock = new Object();
    private Optional<SuccessorGenerator> stepper = Optional.empty();
    private Optional<StateClaims> claimEvaluator = Optional.empty();

    CachingExplorer(Instance instance) {
        this.instance = instance;
    }

    @Override
    public List<GlobalState> initialStates() {
        synchronized (stepperLock) {
            return stepper().initialStates();
        }
    }

    @Override
    public List<Trace.Transition> successors(GlobalState state) {
        synchronized (stepperLock) {
            return stepper().successors(state).stream().distinct().toList();
        }
    }

    @Override
    public List<Disabled> disabledActions(GlobalState state) {
        synchronized (stepperLock) {
            return stepper().disabledActions(state);
        }
    }

    @Override
    public ClaimResults evaluateClaims(Trace trace) {
        synchronized (claimsLock) {
            var state = trace.last();
            return new ClaimResults(
                    claimEvaluator().violations(trace),
                    claimEvaluator().goalsMet(state),
                    claimEvaluator().isFinal(state),
                    claimEvaluator().admits(state));
        }
    }

    @Override
    public ReplayResult replayRevealingAnswers(Scenario scenario) {
        return new ScenarioReplayer(instance).replayRevealingAnswers(scenario);
    }

    private SuccessorGenerator stepper() {
        if (stepper.isEmpty()) {
            stepper = Optional.of(new SuccessorGenerator(instance));
        }
        return stepper.get();
    }

    private StateClaims claimEvaluator() {
        if (claimEvaluator.isEmpty()) {
            claimEvaluator = Optional.of(new StateClaims(instance));
        }
        return claimEvaluator.get();
    }
}
