package dev.ironwright.invariants.advice;

import java.util.Comparator;
import java.util.Optional;

/// One thing to do about too many states.
///
/// @param what in the imperative, such as `Lower servers from 5 to 3`
/// @param gain how many times fewer states there are then
/// @param write what to write in the model, where that is needed
/// @param change what a search can be given to the same effect; empty where only the model can change
public record Advice(
        Kind kind,
        String what,
        Gain gain,
        Optional<String> write,
        Optional<SearchOverride> change) {

    /// The most gain first; what is measured comes before an estimate of the same gain.
    static final Comparator<Advice> BEST_FIRST =
            Comparator.comparingDouble((Advice each) -> -each.gain.factor())
                    .thenComparing(each -> !each.gain.measured())
                    .thenComparing(Advice::what);

    /// What is to be done.
    public enum Kind {
        /// Give a field an end that grows without one.
        LIMIT_FIELD("limit-field"),
        /// Declare hosts or values interchangeable.
        DECLARE_SYMMETRY("declare-symmetry"),
        /// Switch a reduction on.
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

        /// Its name for programs, such as `lower-bound`.
        public String label() {
            return label;
        }
    }

    /// How many times fewer states there are.
    ///
    /// @param factor infinite where there is no end otherwise
    /// @param measured true when both numbers are known; else the factor is an estimate
    public record Gain(double factor, boolean measured) {}
}
