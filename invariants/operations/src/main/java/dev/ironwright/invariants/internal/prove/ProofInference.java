package dev.ironwright.invariants.internal.prove;

import dev.ironwright.invariants.induction.inference.InferenceOutcome;
import dev.ironwright.invariants.induction.inference.InferenceOutcome.InferredLemma;
import dev.ironwright.invariants.internal.advice.Advice;

import java.util.List;
import java.util.Optional;

/// The part that inference had in a proof.
///
/// @param lemmas the proved lemmas or, if there is no proof, the last candidates that are not
///     known to be false
/// @param attemptCount the number of sets of inferred lemmas with which a proof was attempted
/// @param outcome the result of the inference; empty unless it helps to explain a failure
public record ProofInference(
        List<InferredLemma> lemmas, int attemptCount, Optional<InferenceOutcome> outcome) {

    /// Returns the reason why the inference found no lemmas, if it failed.
    public Optional<String> failureReason() {
        return outcome.flatMap(result ->
                switch (result) {
                    case InferenceOutcome.Unknown it -> Optional.of(it.reason());
                    case InferenceOutcome.NoInvariant(var step, var _, var _) ->
                            Optional.of(
                                    "no lemma of the supported form excludes a state from which %s breaks %s. %s to see that state"
                                            .formatted(
                                                    step.actionName(),
                                                    step.lemmaDescription().isPresent()
                                                            ? "a candidate lemma"
                                                            : step.claimName(),
                                                    Advice.RUN_INFERENCE.text()));
                    case InferenceOutcome.Inductive _, InferenceOutcome.Violated _ ->
                            Optional.empty();
                });
    }

    public List<InferenceOutcome.Exploration> failedExplorations() {
        return outcome.map(InferenceOutcome::failedExplorations).orElse(List.of());
    }
}
