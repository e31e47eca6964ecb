package dev.ironwright.explorer.tables;

import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;

/// Creates the error for a model that declares hosts or values symmetric but treats them
/// differently.
public final class AsymmetryMistake {

    private AsymmetryMistake() {}

    /// Returns the error for one asymmetric pair of results.
    ///
    /// @param type the asymmetric class
    /// @param rule a description of the problem
    /// @param swapDescription the two swapped hosts or values
    /// @param original the original result
    /// @param image the result after the swap
    public static MistakeException differs(
            Class<?> type, String rule, String swapDescription, String original, String image) {
        return new Mistake(
                        Mistake.Kind.NOT_SYMMETRIC,
                        Mistake.Site.of(type),
                        "%s when %s are swapped\n  original: %s\n  swapped:  %s"
                                .formatted(rule, swapDescription, original, image),
                        "The model may order these hosts or values, use a host's"
                                + " index or neighbour, or single one out. Treat them all"
                                + " alike, or remove the symmetry declaration.")
                .asException();
    }
}
