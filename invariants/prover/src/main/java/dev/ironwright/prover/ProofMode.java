package dev.ironwright.prover;

import dev.ironwright.explorer.Report;
import dev.ironwright.prover.solver.ModelFinder;
import dev.ironwright.prover.validation.Samples;

import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// What a run does about an open obligation of a safety claim.
sealed interface ProofMode {
    /// Returns true if all obligations hold without further lemmas.
    boolean solve(
            SafetyRun safety,
            Samples samples,
            Optional<Report> check,
            Obligations obligations,
            Optional<ModelFinder> finder);

    /// Returns true if the run's own result is always reported, so that it validates the
    /// translation before it solves anything.
    default boolean validatesFirst() {
        return false;
    }

    default boolean searchesForLemmas() {
        return false;
    }

    /// Returns true if a search has started the run. That search explains a failure, and supplies
    /// the [#shortCheck].
    default boolean isPartOfSearch() {
        return false;
    }

    default Optional<Report> shortCheck() {
        return Optional.empty();
    }

    /// Returns the outcome for the model with found lemmas, if they prove its safety claims.
    default Optional<ProofOutcome> outcomeWithLemmas() {
        return Optional.empty();
    }

    /// After a failure, proves the found lemmas that do not rest on an open obligation.
    default void salvageLemmas() {}

    /// It explains the failure.
    record Plain() implements ProofMode {
        @Override
        public boolean solve(
                SafetyRun safety,
                Samples samples,
                Optional<Report> check,
                Obligations obligations,
                Optional<ModelFinder> finder) {
            return safety.solve(obligations, finder, _ -> false);
        }

        @Override
        public boolean validatesFirst() {
            return true;
        }
    }

    /// It reports the first failure, searches for lemmas, and explains all failures only if none
    /// suffice.
    record Searching(LemmaProofRun lemmas, Consumer<ProofFindings.Failure> onSearch)
            implements ProofMode {
        @Override
        public boolean solve(
                SafetyRun safety,
                Samples samples,
                Optional<Report> check,
                Obligations obligations,
                Optional<ModelFinder> finder) {
            Predicate<Obligations.Failure> findsLemmas =
                    it -> {
                        var reader = safety.readerOf(it, obligations);
                        onSearch.accept(safety.analysis().addProvisional(it, finder, reader));
                        return lemmas.run(safety, samples, check, it.obligation());
                    };
            var evident = finder.flatMap(it -> safety.evidentFailure(obligations, it));
            return evident.filter(findsLemmas).isEmpty()
                    && safety.solve(
                            obligations, finder, it -> evident.isEmpty() && findsLemmas.test(it));
        }

        @Override
        public boolean searchesForLemmas() {
            return true;
        }

        @Override
        public Optional<ProofOutcome> outcomeWithLemmas() {
            return lemmas.outcome();
        }

        @Override
        public void salvageLemmas() {
            lemmas.proveSettledLemmas();
        }
    }

    /// It returns to the search whose lemmas it checks.
    record Candidate(Optional<Report> shortCheck, Set<String> refutedGuesses) implements ProofMode {
        @Override
        public boolean solve(
                SafetyRun safety,
                Samples samples,
                Optional<Report> check,
                Obligations obligations,
                Optional<ModelFinder> finder) {
            return safety.solveCandidate(refutedGuesses);
        }

        @Override
        public boolean isPartOfSearch() {
            return true;
        }
    }
}
