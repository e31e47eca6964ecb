package dev.ironwright.operations.status;

/// The verdict on one claim. An incomplete search never yields [#HOLDS].
public enum ClaimVerdict {
    PROVED("proved"),
    PROVED_ASSUMING_CONTRACTS("proved, assuming tested contracts"),
    HOLDS("holds"),
    REACHED("reached"),
    VIOLATED("violated"),
    BROKEN_CHAIN("broken chain"),
    NOT_REACHED("not reached"),
    VACUOUS("vacuous"),
    UNKNOWN("unknown"),
    NOT_CHECKED("not checked");

    private final String label;

    ClaimVerdict(String label) {
        this.label = label;
    }

    /// Returns the verdict's display text.
    public String label() {
        return label;
    }

    /// Returns true if the claim is proved, perhaps assuming tested contracts.
    public boolean isProved() {
        return this == PROVED || this == PROVED_ASSUMING_CONTRACTS;
    }

    public boolean isFailure() {
        return switch (this) {
            case VIOLATED, BROKEN_CHAIN, NOT_REACHED -> true;
            case PROVED, PROVED_ASSUMING_CONTRACTS, HOLDS, REACHED, VACUOUS, UNKNOWN, NOT_CHECKED ->
                    false;
        };
    }

    /// Returns true if the claim is proved or holds non-vacuously, or the goal is reached.
    public boolean isSuccess() {
        return isProved() || this == HOLDS || this == REACHED;
    }
}
