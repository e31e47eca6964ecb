package dev.ironwright.invariants.claims;

import java.io.Serial;

/// Thrown when the evaluation of a claim exceeds its time limit.
public final class SlowClaimException extends RuntimeException {

    @Serial private static final long serialVersionUID = 1;

    private final String claim;

    SlowClaimException(String claim) {
        super("the time limit was exceeded while evaluating claim " + claim);
        this.claim = claim;
    }

    /// Returns the name of the claim.
    public String claim() {
        return claim;
    }
}
