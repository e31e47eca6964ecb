package dev.ironwright.invariants.reading;

import java.io.Serial;

/// Aborts instrumented code before a read that [ReadTracker#permitOnly] does not permit. It is an
/// error so that it is not reported as an exception of the model.
public final class UnexpectedReadError extends Error {

    @Serial private static final long serialVersionUID = 1;

    UnexpectedReadError() {
        super(null, null, false, false);
    }
}
