package dev.ironwright.prover.solver;

import java.util.Locale;

/// The result of one solver query.
public enum Answer {
    UNSAT,
    /// The query has a model, which may be spurious because the axioms about sizes are incomplete.
    SAT,
    /// The solver reached its limit on work, without an interruption.
    RESOURCE_LIMIT,
    /// The solver has no method for the query, or was interrupted.
    UNKNOWN;

    /// Returns the answer's name in reports.
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
