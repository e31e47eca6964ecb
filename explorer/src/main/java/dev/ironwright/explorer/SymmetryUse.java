package dev.ironwright.explorer;

/// Reports whether a search used symmetry reduction, and why.
///
/// @param reduced true if it did; state counts then refer to equivalence classes
/// @param why an explanatory sentence for the user
public record SymmetryUse(boolean reduced, String why) {

    private static final String SAMPLED_PREFIX = "Verification is incomplete. ";

    /// Indicates that the model declares no symmetry.
    public static final SymmetryUse NONE =
            new SymmetryUse(false, "The model declares no symmetry.");

    /// Describes a reduced search whose declared symmetry was not verified completely.
    public static SymmetryUse ofSample(String description) {
        return new SymmetryUse(true, SAMPLED_PREFIX + description);
    }

    /// Returns true if the verdict relies on a symmetry that was not verified completely.
    public boolean sampled() {
        return reduced && why.startsWith(SAMPLED_PREFIX);
    }
}
