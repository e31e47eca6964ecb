package dev.ironwright.invariants.induction.lemma;

import java.util.List;

/// The form that lemmas may take: *these components never satisfy these comparisons together*.
///
/// @param components the maximum number of components
/// @param arithmetic whether to allow comparisons that often hold by accident: with constants and
///   bounds, of successors, and of the order of hosts and enum constants
public record Language(int components, boolean arithmetic) {

    /// The languages that inference tries, simplest first.
    public static final List<Language> STAGES =
            List.of(new Language(2, false), new Language(3, false), new Language(3, true));

    /// Returns the maximum number of comparisons in a lemma.
    int comparisons() {
        return components + 3;
    }
}
