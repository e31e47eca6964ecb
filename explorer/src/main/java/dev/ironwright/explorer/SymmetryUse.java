package dev.ironwright.explorer;

/// Reports whether a search used symmetry reduction, and why.
///
/// @param reduced true if it did; state counts then refer to equivalence classes
/// @param why an explanatory sentence for the user
public record SymmetryUse(boolean reduced, String why) {

    /// Indicates that the model declares no symmetry.
    public static final SymmetryUse NONE =
            new SymmetryUse(false, "The model declares no symmetry.");
}
