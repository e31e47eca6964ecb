package dev.ironwright.operations.prove;

import dev.ironwright.invariants.induction.inference.InferenceOutcome.InferredLemma;
import dev.ironwright.prover.LemmaProof;
import dev.ironwright.prover.ProofFindings;

import java.util.List;
import java.util.Optional;

/// The part that the search for lemmas had in a proof.
///
/// @param replacesSaved whether the proof is about a copy of the model without its saved lemmas
public record ProofInference(LemmaProof.Search search, LemmaPolicy policy, boolean replacesSaved) {
    /// Returns the found lemmas. All are proved, even if they do not suffice.
    public List<InferredLemma> lemmas() {
        return search.lemmas();
    }

    /// Returns the step from a state that no lemma excludes, if it can be shown.
    public Optional<ProofFindings.Failure> obstacle() {
        return search.obstacle()
                .filter(it ->
                        it.counterexample().isPresent()
                                && it.obligation().actionName().isPresent());
    }
}
