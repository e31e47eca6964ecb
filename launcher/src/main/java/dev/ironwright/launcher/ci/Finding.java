package dev.ironwright.launcher.ci;

import dev.ironwright.protocols.loader.Span;

import java.util.List;
import java.util.Optional;

/// One entry of a CI report: the result for a claim, or for the search as a whole.
///
/// @param name the name of the claim or of the failed phase
/// @param description the claim's doc comment; may be empty
/// @param message the outcome in one sentence; empty if the claim holds
/// @param detail the counterexample as text
/// @param claim the claim's source location, if known
/// @param steps the steps of the counterexample
public record Finding(
        String name,
        Outcome outcome,
        String description,
        String message,
        List<String> detail,
        Optional<Span> claim,
        List<StepLocation> steps) {

    /// The status of an entry in a CI report.
    public enum Outcome {
        HOLDS,
        FAILS,
        /// The search or the model failed, so there is no verdict.
        ERROR,
        /// No violation was found, but the search was incomplete.
        UNDECIDED
    }

    /// A step of a counterexample, with the source location of its action.
    public record StepLocation(String step, Span span) {}

    public Finding {
        detail = List.copyOf(detail);
        steps = List.copyOf(steps);
    }

    /// Creates a finding without a counterexample or source location.
    public static Finding of(String name, Outcome outcome, String message) {
        return new Finding(name, outcome, "", message, List.of(), Optional.empty(), List.of());
    }
}
