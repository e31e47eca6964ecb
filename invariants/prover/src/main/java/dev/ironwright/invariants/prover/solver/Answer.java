package dev.ironwright.invariants.prover.solver;

/// The result of one solver query.
enum Answer {
    UNSAT,
    /// The query has a model, which may be spurious because the axioms about sizes are incomplete.
    SAT,
    UNKNOWN
}
