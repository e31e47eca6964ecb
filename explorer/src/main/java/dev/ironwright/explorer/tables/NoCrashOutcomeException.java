package dev.ironwright.explorer.tables;

/// The cause of a modelling error in which a crash function returned no state. Unlike other
/// errors of a malformed model, it depends on the host's state, which may be unreachable.
public final class NoCrashOutcomeException extends RuntimeException {

    private static final long serialVersionUID = 1;

    NoCrashOutcomeException() {}
}
