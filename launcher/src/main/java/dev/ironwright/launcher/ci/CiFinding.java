package dev.ironwright.launcher.ci;

import dev.ironwright.protocols.loader.Span;

import java.util.List;
import java.util.Optional;

/// One entry of a CI report: the result for a claim, or for the search as a whole.
///
/// @param name the name of the claim or of the failed phase
/// @param description the claim's doc comment; may be empty
/// @param message the outcome in one sentence; empty if the claim holds
/// @param counterexampleLines the counterexample as text
/// @param claimLocation the claim's source location, if known
/// @param stepLocations the steps of the counterexample
public record CiFinding(
        String name,
        Outcome outcome,
        String description,
        String message,
        List<String> counterexampleLines,
        Optional<Span> claimLocation,
        List<StepLocation> stepLocations) {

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
    public record StepLocation(String stepDescription, Span sourceSpan) {}

    public CiFinding {
        counterexampleLines = List.copyOf(counterexampleLines);
        stepLocations = List.copyOf(stepLocations);
    }

    /// Creates a finding without a counterexample or source location.
    public static CiFinding of(String name, Outcome outcome, String message) {
        return new CiFinding(name, outcome, "", message, List.of(), Optional.empty(), List.of());
    }
}
