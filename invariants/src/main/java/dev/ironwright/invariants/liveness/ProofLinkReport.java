package dev.ironwright.invariants.liveness;

import dev.ironwright.explorer.Lasso;
import dev.ironwright.explorer.Trace;

import java.util.List;
import java.util.Optional;

/// The result of checking one link of a liveness proof chain.
///
/// @param name the name of the link
/// @param helpfulStep the step that must make progress, such as `Grant of host0`
/// @param coveringFairness the fairness assumption that covers that step, if any
/// @param timeDependence how the link depends on clocks, if it does
/// @param stateCount the number of states that satisfy the link's condition
/// @param flaws the failed proof obligations; empty if the link is valid
public record ProofLinkReport(
        String name,
        String helpfulStep,
        Optional<String> coveringFairness,
        Optional<String> timeDependence,
        int stateCount,
        List<Flaw> flaws) {

    public ProofLinkReport {
        flaws = List.copyOf(flaws);
    }

    /// A failed obligation of a liveness proof, with its counterexample.
    ///
    /// @param description a description of the failure
    /// @param trace a path to the failure
    /// @param lasso the behaviour that never leaves the link, if the failure is starvation
    public record Flaw(FlawKind kind, String description, Trace trace, Optional<Lasso> lasso) {}

    /// The reasons why a link of a liveness proof chain can be invalid.
    public enum FlawKind {
        /// A step leads back to an earlier link.
        BACK,
        /// A step leads to a state that satisfies neither a link nor the conclusion.
        GAP,
        /// The helpful step does not advance to a later link.
        NO_HELP,
        /// The helpful step is disabled in a state of the link.
        DISABLED,
        /// A fair behaviour stays in the link although the helpful step is strongly fair.
        STARVED,
        /// More ticks can pass in the link than its bound allows.
        LATE,
        /// No fairness assumption covers the helpful step.
        UNFAIR
    }

    /// Returns whether the link satisfies all of its proof obligations.
    public boolean isValid() {
        return flaws.isEmpty();
    }
}
