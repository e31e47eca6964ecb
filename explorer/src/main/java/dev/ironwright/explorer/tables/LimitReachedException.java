package dev.ironwright.explorer.tables;

import java.io.Serial;

/// Thrown when a search limit is reached while initial states are being enumerated or a
/// checkpoint is being rechecked.
public final class LimitReachedException extends RuntimeException {

    @Serial private static final long serialVersionUID = 1;

    public LimitReachedException() {
        super("a search limit was reached during initialization");
    }
}
