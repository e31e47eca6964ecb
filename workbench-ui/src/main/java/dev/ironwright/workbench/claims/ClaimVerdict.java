package dev.ironwright.workbench.claims;

/// The verdict on one claim. An incomplete search never yields [#HOLDS].
public enum ClaimVerdict {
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

    public boolean isFailure() {
        return switch (this) {
            case VIOLATED, BROKEN_CHAIN, NOT_REACHED -> true;
            case HOLDS, REACHED, VACUOUS, UNKNOWN, NOT_CHECKED -> false;
        };
    }

    /// Returns true if the claim holds non-vacuously, or the goal is reached.
    public boolean isSuccess() {
        return this == HOLDS || this == REACHED;
    }
}
