package dev.ironwright.explorer.tables;

import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;

/// Creates the error for a model that declares hosts or values symmetric but treats them
/// differently.
public final class AsymmetryErrors {

    private AsymmetryErrors() {}

    /// Returns the error for one asymmetric pair of results.
    ///
    /// @param asymmetricClass the asymmetric class
    /// @param problemDescription a description of the problem
    /// @param swapDescription the two swapped hosts or values
    /// @param originalResult the original result
    /// @param swappedResult the result after the swap
    public static MistakeException createMismatchError(
            Class<?> asymmetricClass,
            String problemDescription,
            String swapDescription,
            String originalResult,
            String swappedResult) {
        return new Mistake(
                        Mistake.Kind.NOT_SYMMETRIC,
                        Mistake.Site.of(asymmetricClass),
                        "%s when %s are swapped\n  original: %s\n  swapped:  %s"
                                .formatted(
                                        problemDescription,
                                        swapDescription,
                                        originalResult,
                                        swappedResult),
                        "The model may order these hosts or values, use a host's"
                                + " index or neighbour, or single one out. Treat them all"
                                + " alike, or remove the symmetry declaration.")
                .asException();
    }
}
