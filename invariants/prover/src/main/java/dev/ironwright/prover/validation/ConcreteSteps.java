package dev.ironwright.prover.validation;

import dev.ironwright.prover.logic.Aggregates;
import dev.ironwright.prover.system.SymbolicClaim;
import dev.ironwright.prover.system.TransitionSystem;

import java.util.Map;

/// Evaluates the translation of a claim in the states of a counterexample, without the solver.
public final class ConcreteSteps {
    private ConcreteSteps() {}

    /// Returns true if a claim holds for the step of a counterexample, or in its only state.
    public static boolean satisfy(
            TransitionSystem system, SolverCounterexample counterexample, SymbolicClaim claim) {
        var calls = new RealCalls(new Aggregates());
        var size = counterexample.size();
        calls.encoder().encodeBounds(size.instance().bounds().getClass(), size.boundValues());
        calls.encoder().encodeState("", counterexample.trace().initial(), system);
        calls.encoder()
                .encodeState(Samples.SUCCESSOR_PREFIX, counterexample.trace().last(), system);
        var before = system.arbitraryState("", Map.of());
        var after = system.arbitraryState(Samples.SUCCESSOR_PREFIX, Map.of());
        return calls.interpretation().satisfies(claim.holdsForStep(before, after));
    }
}
