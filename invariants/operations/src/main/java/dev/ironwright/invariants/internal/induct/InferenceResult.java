package dev.ironwright.invariants.internal.induct;

import dev.ironwright.invariants.induction.InductionReport;
import dev.ironwright.invariants.induction.inference.InferenceOutcome;
import dev.ironwright.protocols.model.Instance;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The result of an inference, with its independent confirmation.
///
/// @param confirmation the induction check of the model with the printed lemmas compiled into it
/// @param unconfirmed the reason why that check gave no verdict; empty if it did or was not needed
public record InferenceResult(
        Instance instance,
        List<String> properties,
        InferenceOutcome outcome,
        Optional<InductionReport> confirmation,
        Optional<String> unconfirmed,
        Duration elapsed,
        boolean cancelled) {

    public List<InferenceOutcome.InferredLemma> lemmas() {
        return outcome instanceof InferenceOutcome.Inductive inductiveResult
                ? inductiveResult.lemmas()
                : List.of();
    }

    /// Returns the claims that were shown to be violated or not preserved.
    public Set<String> broken() {
        return switch (outcome) {
            case InferenceOutcome.Violated violated -> Set.of(violated.property());
            case InferenceOutcome.NoInvariant(var breach, var _, var _) ->
                    breach.lemma().isPresent() ? Set.copyOf(properties) : Set.of(breach.claim());
            case InferenceOutcome.Inductive _, InferenceOutcome.Unknown _ -> Set.of();
        };
    }
}
