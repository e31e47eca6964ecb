package dev.ironwright.reports.suspects;

import dev.ironwright.explorer.Control;

import java.io.Serial;

/// Ends an analysis that is cancelled, or that exceeds its limit of work. One unit is the test of
/// a condition on a step, or the visit of a stored edge.
final class Budget {
    /// Ends the analysis without suspects.
    static final class Ended extends RuntimeException {
        @Serial private static final long serialVersionUID = 1;

        final Suspects.Basis basis;

        Ended(Suspects.Basis basis) {
            super(basis.name(), null, false, false);
            this.basis = basis;
        }
    }

    /// About three times the work for the deepest measured counterexample.
    private static final long LIMIT = 300_000_000;

    private final Control control;
    private long spent;

    Budget(Control control) {
        this.control = control;
    }

    /// @throws Ended if the analysis must not continue
    void spend(long work) {
        spent += work;
        if (!control.proceed()) {
            throw new Ended(Suspects.Basis.CANCELLED);
        }
        if (spent > LIMIT) {
            throw new Ended(Suspects.Basis.TOO_THIN);
        }
    }

    long spent() {
        return spent;
    }
}
