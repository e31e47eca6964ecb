package dev.ironwright.invariants.induction.lemma;

import java.util.List;

/// The form that lemmas may take: *these components never satisfy these comparisons together*.
///
/// @param maxVariables the maximum number of components
/// @param allowsArithmetic whether to allow comparisons that often hold by accident: with
///     constants and bounds, of successors, and of the order of hosts and enum constants
public record LemmaLanguage(int maxVariables, boolean allowsArithmetic) {

    /// The languages that inference tries, simplest first.
    public static final List<LemmaLanguage> SIMPLEST_FIRST =
            List.of(
                    new LemmaLanguage(2, false),
                    new LemmaLanguage(3, false),
                    new LemmaLanguage(3, true));
}
