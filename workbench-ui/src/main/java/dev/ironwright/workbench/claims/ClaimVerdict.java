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
    NOT_ASKED("not checked");

    private final String word;

    ClaimVerdict(String word) {
        this.word = word;
    }

    /// It in a word or two.
    public String word() {
        return word;
    }

    /// True when something is wrong.
    public boolean bad() {
        return switch (this) {
            case VIOLATED, BROKEN_CHAIN, NOT_REACHED -> true;
            case HOLDS, REACHED, VACUOUS, UNKNOWN, NOT_ASKED -> false;
        };
    }

    /// True when the claim is true, and says something.
    public boolean good() {
        return this == HOLDS || this == REACHED;
    }
}
