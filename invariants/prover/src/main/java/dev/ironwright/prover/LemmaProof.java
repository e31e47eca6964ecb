package dev.ironwright.prover;

import dev.ironwright.invariants.induction.inference.InferenceOutcome.InferredLemma;
import dev.ironwright.protocols.loader.Loaded;

import java.util.List;
import java.util.Optional;

/// The result of a proof that may search for lemmas.
///
/// @param model the model that the report is about, which has the found lemmas if they suffice
/// @param search is empty if no lemma was missing
public record LemmaProof(ProofReport report, Loaded model, Optional<Search> search) {
    /// What a search for lemmas has achieved.
    ///
    /// @param lemmas the found lemmas that the prover has proved, even if they do not suffice
    /// @param attemptCount the number of sets of lemmas that the prover was given
    /// @param failureReason a clause that says why the lemmas do not suffice
    /// @param obstacle a step that breaks a claim, from a state that no lemma excludes
    /// @param unprovedStatements the other lemmas of a failed search, which may be false
    public record Search(
            List<InferredLemma> lemmas,
            int attemptCount,
            Optional<String> failureReason,
            Optional<ProofFindings.Failure> obstacle,
            List<String> unprovedStatements,
            Optional<DeadEnd> deadEnd) {
        /// Returns the result of a search that has not failed.
        public static Search succeeded(List<InferredLemma> lemmas, int attemptCount) {
            return new Search(
                    lemmas,
                    attemptCount,
                    Optional.empty(),
                    Optional.empty(),
                    List.of(),
                    Optional.empty());
        }
    }

    /// A reason why no hint can make a search succeed.
    public enum DeadEnd {
        /// A claim is false in an execution that the prover considers, although the model may
        /// exclude it by a constraint or a budget.
        FALSE_CLAIM,
        /// The search does not run in a model with a loop invariant.
        LOOP_INVARIANT
    }
}
