package dev.ironwright.invariants.induction;

import dev.ironwright.invariants.induction.counterexample.Counterexample;

/// The result of one proof obligation of an induction check. An incomplete check is [Unknown].
public sealed interface ObligationOutcome {

    /// The obligation holds in every type-correct state that satisfies the invariants.
    record Holds() implements ObligationOutcome {}

    /// The proof obligation fails, as the counterexample shows.
    record Broken(Counterexample counterexample) implements ObligationOutcome {}

    /// The proof obligation was not decided.
    ///
    /// @param reason the reason, such as a time limit
    record Unknown(String reason) implements ObligationOutcome {}

    /// The answer's name in reports: `holds`, `broken` or `unknown`.
    default String label() {
        return switch (this) {
            case Holds _ -> "holds";
            case Broken _ -> "broken";
            case Unknown _ -> "unknown";
        };
    }
}
