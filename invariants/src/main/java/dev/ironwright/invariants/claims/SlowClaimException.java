package dev.ironwright.invariants.claims;

import java.io.Serial;

/// Thrown when the evaluation of a claim exceeds its time limit.
public final class SlowClaimException extends RuntimeException {

    @Serial private static final long serialVersionUID = 1;

    private final String claimName;

    SlowClaimException(String claimName) {
        super("the time limit was exceeded while evaluating claim " + claimName);
        this.claimName = claimName;
    }

    /// Returns the name of the claim.
    public String claimName() {
        return claimName;
    }
}
