package dev.ironwright.explorer.steps;

import java.io.Serial;

/// Thrown in place of a call into model code to end the work of [ModelInvoker#runUnless]. It is
/// an error so that it is not reported as an exception of the model.
public final class CallAbortedError extends Error {

    @Serial private static final long serialVersionUID = 1;

    CallAbortedError() {
        super(null, null, false, false);
    }
}
