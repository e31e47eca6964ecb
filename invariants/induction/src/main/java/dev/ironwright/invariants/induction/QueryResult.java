package dev.ironwright.invariants.induction;

import dev.ironwright.invariants.induction.solver.CaseSearch;

/// A solver solution that refutes a proof obligation.
///
/// @param found the counterexample state
/// @param assumed the induction hypothesis under which it was found
record QueryResult(ClaimQuery ask, CaseSearch.Result found, BreakingSteps assumed) {

    /// The packet of which a second copy is needed for it, or -1.
    int copied() {
        var found = found().state().found();
        return found.twice() ? found.move().orElseThrow().received() : -1;
    }
}
