package dev.ironwright.invariants.prover.lemmas;

/// Ends a search for lemmas. Its message is a clause that gives the reason.
public final class SearchFailedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public SearchFailedException(String reason) {
        super(reason);
    }
}
