package dev.ironwright.explorer;

/// Reports whether a search used symmetry reduction, and why.
///
/// @param reduced true if it did; state counts then refer to equivalence classes
/// @param why an explanatory sentence for the user
/// @param sampled true if the verdict relies on a symmetry that was not verified completely
public record SymmetryUse(boolean reduced, String why, boolean sampled) {

    /// Indicates that the model declares no symmetry.
    public static final SymmetryUse NONE =
            new SymmetryUse(false, "The model declares no symmetry.");

    /// Describes a search whose verdict does not rely on a sample.
    public SymmetryUse(boolean reduced, String why) {
        this(reduced, why, false);
    }
}
