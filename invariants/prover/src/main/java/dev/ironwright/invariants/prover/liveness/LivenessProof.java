package dev.ironwright.invariants.prover.liveness;

import static dev.ironwright.invariants.prover.logic.Terms.or;

import dev.ironwright.invariants.prover.logic.Terms;
import dev.ironwright.invariants.prover.solver.ObligationSolver.Effort;
import dev.ironwright.invariants.prover.value.Failures;
import dev.ironwright.protocols.Chain;

import java.util.List;

/// Proves one liveness claim by the rule for its kind.
public final class LivenessProof {
    private LivenessProof() {}

    /// Attempts the proof.
    ///
    /// @param exampleLinks for a chain, its links at one size
    public static LivenessResult attempt(
            Queries queries, SymbolicFairness fairness, List<String> exampleLinks) {
        var claim = queries.claim();
        if (queries.refutes("the claim has no tuple", Effort.QUICK, () -> Terms.TRUE)) {
            return LivenessResult.Proved.vacuous(
                    claim, "its @When condition is false, or it ranges over nothing");
        }
        var failure = or(claim.fails(queries.state()), fairness.fails(queries.state()));
        if (!queries.refutes("the conditions run without errors", Effort.FULL, () -> failure)) {
            return new LivenessResult.Open(
                    "a condition or a rank may throw",
                    "Add a guard, or a lemma that excludes such a state.",
                    queries.formulasOf(List.of(), failure),
                    false);
        }
        return Failures.ignored(() ->
                claim.type().is(Chain.class)
                        ? new ChainProof(queries, fairness, exampleLinks).prove()
                        : new SuffixProof(queries, fairness).prove());
    }
}
