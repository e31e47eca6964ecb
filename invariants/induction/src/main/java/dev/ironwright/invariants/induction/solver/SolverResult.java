package dev.ironwright.invariants.induction.solver;

import dev.ironwright.invariants.induction.formula.Formula;
import dev.ironwright.invariants.induction.moves.FactStep;

import java.util.List;

/// The solver's result for a [Query].
public sealed interface SolverResult {

    /// No state or step satisfies the query.
    ///
    /// @param core the part of the hypothesis that the solver used, which need not be minimal
    record Impossible(List<Formula> core) implements SolverResult {}

    /// A state or step that satisfies the query.
    record Found(FactStep step) implements SolverResult {}
}
