package dev.ironwright.prover.lemmas;

import dev.ironwright.invariants.induction.learner.JavaSourceFormatter;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.prover.system.GuessedInvariant;
import dev.ironwright.prover.system.SymbolicClaim;
import dev.ironwright.prover.system.SymbolicModel;
import dev.ironwright.prover.system.TransitionSystem;
import dev.ironwright.prover.validation.ModelSizes;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A translated model whose claims need lemmas.
///
/// @param guesses groups of alternatives, strongest first, as the prover will guess them
/// @param takenNames the names that a new record must not have
public record LemmaProblem(
        SymbolicModel model,
        ModelSizes sizes,
        List<KnownClaim> claims,
        List<List<GuessedInvariant>> guesses,
        JavaSourceFormatter formatter,
        Set<String> takenNames,
        int seed) {
    /// A claim or a lemma of the model.
    ///
    /// @param isRequired whether the proof fails without it
    /// @param declaredLemmas the claims that its `@Proof` annotations name, if it has any
    /// @param isDeclaredImplied whether it is declared to follow from them
    public record KnownClaim(
            SymbolicClaim claim,
            boolean isRequired,
            Optional<List<ClaimType>> declaredLemmas,
            boolean isDeclaredImplied) {}

    TransitionSystem system() {
        return model.system();
    }
}
