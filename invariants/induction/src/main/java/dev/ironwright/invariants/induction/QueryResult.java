package dev.ironwright.invariants.induction;

import dev.ironwright.invariants.induction.solver.CaseSearch;

/// The counterexample that answers a question.
///
/// @param found the state that shows it
/// @param assumed what was assumed when it was found
record QueryResult(ClaimQuery ask, CaseSearch.Result found, BreakingSteps assumed) {

    /// The packet of which a second copy is needed for it, or -1.
    int copied() {
        var found = found().state().found();
        return found.twice() ? found.move().orElseThrow().received() : -1;
    }
}
