package dev.ironwright.invariants.induction.solver;

import dev.ironwright.invariants.induction.formula.Formula;
import dev.ironwright.invariants.induction.moves.FactStep;

import java.util.List;

/// The solver's result for a [SolverQuery].
public sealed interface SolverResult {

    /// No state or step satisfies the query.
    ///
    /// @param unsatCore the part of the hypothesis that the solver used, which need not be minimal
    record Unsatisfiable(List<Formula> unsatCore) implements SolverResult {}

    /// A state or step that satisfies the query.
    record Satisfiable(FactStep step) implements SolverResult {}
}
