package dev.ironwright.invariants.prover;

import dev.ironwright.explorer.Report;
import dev.ironwright.invariants.prover.solver.ModelFinder;
import dev.ironwright.invariants.prover.validation.Samples;

import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// What a run does about an open obligation of a safety claim.
sealed interface ProofMode {
    /// It explains the failure.
    record Plain() implements ProofMode {}

    /// It reports the first failure, searches for lemmas, and explains all failures only if none
    /// suffice.
    record Searching(LemmaProofRun lemmas, Consumer<ProofFindings.Failure> onSearch)
            implements ProofMode {}

    /// It returns to the search whose lemmas it checks, and which has done the short check.
    record Candidate(Optional<Report> shortCheck, Set<String> refutedGuesses)
            implements ProofMode {}

    /// Returns true if all obligations hold without further lemmas.
    default boolean solve(
            SafetyRun safety,
            Samples samples,
            Optional<Report> check,
            Obligations obligations,
            Optional<ModelFinder> finder) {
        return switch (this) {
            case Plain _ -> safety.solve(obligations, finder, _ -> false);
            case Candidate it -> safety.solveCandidate(it.refutedGuesses);
            case Searching(var lemmas, var onSearch) -> {
                Predicate<Obligations.Failure> findsLemmas =
                        it -> {
                            var reader = safety.readerOf(it, obligations);
                            onSearch.accept(safety.analysis().addProvisional(it, finder, reader));
                            return lemmas.run(safety, samples, check, it.obligation());
                        };
                var evident = finder.flatMap(it -> safety.evidentFailure(obligations, it));
                yield evident.filter(findsLemmas).isEmpty()
                        && safety.solve(
                                obligations,
                                finder,
                                it -> evident.isEmpty() && findsLemmas.test(it));
            }
        };
    }

    /// Returns the outcome for the model with found lemmas, if they prove its safety claims.
    default Optional<ProofOutcome> outcomeWithLemmas() {
        return this instanceof Searching(var lemmas, _) ? lemmas.outcome() : Optional.empty();
    }
}
