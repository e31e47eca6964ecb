package dev.ironwright.reports.advice;

import java.util.Comparator;
import java.util.Optional;

/// A suggestion for reducing the size of the state space.
///
/// @param description an instruction such as `Lower servers from 5 to 3`
/// @param expectedGain the expected reduction
/// @param codeToAdd the code to add to the model, if any
/// @param searchOverride an override with the same effect; empty if the model must be edited
public record ReductionAdvice(
        Kind kind,
        String description,
        ReductionGain expectedGain,
        Optional<String> codeToAdd,
        Optional<SearchOverride> searchOverride) {

    /// Orders by descending gain, with measured gains before equal estimated ones.
    static final Comparator<ReductionAdvice> LARGEST_GAIN_FIRST =
            Comparator.comparingDouble((ReductionAdvice advice) -> -advice.expectedGain.factor())
                    .thenComparing(advice -> !advice.expectedGain.isMeasured())
                    .thenComparing(ReductionAdvice::description);

    /// The techniques that can be suggested for reducing a state space.
    public enum Kind {
        /// Bound a field that grows without limit.
        LIMIT_FIELD("limit-field"),
        /// Declare hosts or values interchangeable.
        DECLARE_SYMMETRY("declare-symmetry"),
        /// Enable a reduction.
        REDUCE("reduce"),
        /// Remove a field that nothing reads.
        REMOVE_FIELD("remove-field"),
        /// Remove a type of packets that nothing reads.
        REMOVE_MESSAGE("remove-message"),
        /// Lower a bound.
        LOWER_BOUND("lower-bound");

        private final String label;

        Kind(String label) {
            this.label = label;
        }

        /// Returns the machine-readable name, such as `lower-bound`.
        public String label() {
            return label;
        }
    }

    /// The factor by which a suggestion reduces the number of states.
    ///
    /// @param factor infinite if the state space is otherwise unbounded
    /// @param isMeasured whether both state counts are exact rather than estimated
    public record ReductionGain(double factor, boolean isMeasured) {}
}
