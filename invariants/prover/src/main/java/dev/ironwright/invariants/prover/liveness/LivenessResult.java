package dev.ironwright.invariants.prover.liveness;

import dev.ironwright.invariants.prover.logic.Term;

import java.util.List;

/// How the proof of one liveness claim ended.
public sealed interface LivenessResult {

    /// The argument for a proved claim.
    ///
    /// @param steps numbered sentences, which refer to each other
    /// @param fairness the fairness assumptions that it uses
    /// @param caveats sentences that start with `Vacuous:`, `Conditional:` or `Bound as rank:`
    record Proved(String claim, List<String> steps, List<String> fairness, List<String> caveats)
            implements LivenessResult {
        static Proved vacuous(TemporalClaim claim, String reason) {
            return new Proved(
                    claim.type().name(), List.of(), List.of(), List.of("Vacuous: " + reason + "."));
        }
    }

    /// A claim that is not proved.
    ///
    /// @param problem a clause that says what was not excluded
    /// @param advice what to do, unless there is a state in which the system stops
    /// @param state the formulas of a state that shows the problem
    /// @param isStop whether that is a state in which no fair step is enabled
    record Open(String problem, String advice, List<Term> state, boolean isStop)
            implements LivenessResult {}
}
