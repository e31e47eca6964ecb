package dev.ironwright.prover.lemmas;

/// Ends a search for lemmas. Its message is a clause that gives the reason.
public final class SearchFailedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final boolean refutesClaim;

    public SearchFailedException(String reason) {
        this(reason, false);
    }

    SearchFailedException(String reason, boolean refutesClaim) {
        super(reason);
        this.refutesClaim = refutesClaim;
    }

    /// Returns true if a claim is false in an execution that the prover considers.
    public boolean refutesClaim() {
        return refutesClaim;
    }
}
