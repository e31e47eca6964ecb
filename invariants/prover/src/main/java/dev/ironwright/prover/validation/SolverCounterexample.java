package dev.ironwright.prover.validation;

import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.model.Mistake;

import java.util.List;
import java.util.Optional;

/// The solver's counterexample to an obligation, as a state of the compiled model.
///
/// @param trace the state, which may be unreachable, and the step from it that breaks the claim,
///     if the compiled model has one
/// @param violatedClaim the instance of the claim that is false in the compiled model
/// @param error the error of the step or the claim in the compiled model
/// @param hiddenLemmas the invariants that exclude the state, but that the claim's `@Proof` omits
/// @param unrealCalls the results of opaque code that the solver assumes, and that Java contradicts
public record SolverCounterexample(
        ModelSizes.SizedInstance size,
        Trace trace,
        Optional<Claim> violatedClaim,
        Optional<Mistake> error,
        List<String> hiddenLemmas,
        List<OpaqueResults.AssumedCall> unrealCalls) {

    SolverCounterexample confirmedBy(
            Trace newTrace, Optional<Claim> claim, Optional<Mistake> newError) {
        return new SolverCounterexample(size, newTrace, claim, newError, hiddenLemmas, unrealCalls);
    }

    SolverCounterexample assuming(List<OpaqueResults.AssumedCall> calls) {
        return new SolverCounterexample(size, trace, violatedClaim, error, hiddenLemmas, calls);
    }

    /// Returns true if the compiled model fails as the solver predicts, from a state in which the
    /// compiled invariants hold.
    public boolean isConfirmed() {
        return violatedClaim.isPresent() || error.isPresent();
    }
}
