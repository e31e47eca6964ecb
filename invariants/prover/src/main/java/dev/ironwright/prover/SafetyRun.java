package dev.ironwright.prover;

import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.prover.solver.ModelFinder;
import dev.ironwright.prover.solver.ObligationSolver;
import dev.ironwright.prover.source.SourceConstants;
import dev.ironwright.prover.system.GuessedInvariant;
import dev.ironwright.prover.system.InvariantCandidates;
import dev.ironwright.prover.system.SymbolicClaim;
import dev.ironwright.prover.validation.CounterexampleReader;
import dev.ironwright.prover.validation.ProofAudit;
import dev.ironwright.prover.validation.Samples;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Attempts the obligations of the safety claims, and explains a failure.
record SafetyRun(
        TranslatedModel translated,
        ProofSearch search,
        FailureAnalysis analysis,
        CounterexampleSearch counterexamples) {
    private static final int MAX_FAILURES_OF_CANDIDATE = 3;

    /// After so many obligations that are hard but not evidently false, the model likely has a proof.
    private static final int MAX_PROBED_OBLIGATIONS = 8;

    /// Returns a search with the guesses and lemmas that hold in the samples.
    ///
    /// @param omittedClaims receives the other lemmas
    static ProofSearch searchFor(
            TranslatedModel translated,
            Samples samples,
            Obligations obligations,
            Map<String, String> omittedClaims) {
        boolean isPlanned = translated.plans().cover(translated.selection().allRequiredClaims());
        var guessGroups = guessesFor(translated, samples, !isPlanned);
        var requiredClaims =
                Set.copyOf(
                        Values.filter(
                                translated.claims(),
                                claim ->
                                        translated
                                                .selection()
                                                .requiredClaims()
                                                .contains(claim.type())));
        var claims = new ArrayList<SymbolicClaim>();
        for (var claim : translated.claims()) {
            if (requiredClaims.contains(claim) || translated.isDraft() || samples.satisfy(claim)) {
                claims.add(claim);
            } else {
                omittedClaims.put(claim.name(), ProofReport.FALSE_IN_SAMPLE);
            }
        }
        return new ProofSearch(
                obligations, claims, requiredClaims, guessGroups, translated.plans());
    }

    /// Returns the groups of alternative guesses that hold in the samples.
    static List<List<GuessedInvariant>> guessesFor(
            TranslatedModel translated, Samples samples, boolean guessesUpperEnds) {
        return translated.plans().allowsGuesses()
                ? Values.map(
                        InvariantCandidates.of(translated.model().system(), guessesUpperEnds),
                        samples::plausible)
                : List.of();
    }

    /// Returns a step that breaks a required claim although all guesses and lemmas hold, apart from
    /// the lemmas that such a step breaks too. A search can then start before the proofs of the
    /// guesses and the costly tactics. Claims with a plan are expected to hold, and are not tested.
    Optional<Obligations.Failure> evidentFailure(Obligations obligations, ModelFinder finder) {
        var premises = new ArrayList<>(search.claims());
        var suspects =
                new ArrayList<>(
                        Values.filter(premises, it -> translated.plans().of(it.type()).isEmpty()));
        if (suspects.isEmpty() || !translated.contracts().isEmpty()) {
            return Optional.empty();
        }
        obligations.assumeGuesses(search.guesses());
        var required =
                Values.filter(
                        premises,
                        it -> translated.selection().requiredClaims().contains(it.type()));
        suspects.sort(Comparator.comparing(it -> !required.contains(it)));
        while (true) {
            var attempts =
                    List.of(
                            new Obligations.Attempt(
                                    List.copyOf(premises), ObligationSolver.Effort.QUICK));
            var failure =
                    suspects.stream()
                            .flatMap(it -> obligations.inductionFailures(it, attempts))
                            .limit(MAX_PROBED_OBLIGATIONS)
                            .filter(it -> finder.findsQuickly(it.query()))
                            .findFirst();
            var name = failure.flatMap(it -> it.obligation().claimName());
            Predicate<SymbolicClaim> isBroken = it -> name.equals(Optional.of(it.name()));
            if (failure.isEmpty() || required.stream().anyMatch(isBroken)) {
                return failure;
            }
            premises.removeIf(isBroken);
            suspects.removeIf(isBroken);
        }
    }

    /// Returns true if all obligations hold. Otherwise it lists a few, without explanations.
    boolean solveCandidate(Set<String> refutedGuesses) {
        search.dropGuesses(refutedGuesses);
        return search.run(failure -> {
            analysis.add(failure);
            return analysis.failures().size() < MAX_FAILURES_OF_CANDIDATE;
        });
    }

    /// Returns true if all obligations hold. With a finder, it seeks a counterexample to each other.
    ///
    /// @param takesOver receives the first open obligation, and returns true to end this run
    boolean solve(
            Obligations obligations,
            Optional<ModelFinder> finder,
            Predicate<Obligations.Failure> takesOver) {
        Predicate<Obligations.Failure> onFailure =
                failure -> {
                    if (analysis.failures().isEmpty() && takesOver.test(failure)) {
                        return false;
                    }
                    var reader = readerOf(failure, obligations);
                    finder.ifPresentOrElse(
                            it ->
                                    analysis.addExplained(
                                            failure, it, reader, new FailedChecks(translated)),
                            () -> analysis.add(failure));
                    return finder.isPresent() && !translated.isDraft();
                };
        boolean hasLiveness = !translated.selection().livenessClaims().isEmpty();
        return assumesLemmas()
                ? search.runAssumingLemmas(hasLiveness, onFailure)
                : search.run(onFailure);
    }

    CounterexampleReader readerOf(Obligations.Failure failure, Obligations obligations) {
        return new CounterexampleReader(
                translated.model(),
                translated.sizes(),
                obligations.state(),
                search.claims(),
                failure.premises());
    }

    /// Returns the outcome for the open obligations.
    ProofOutcome explain() {
        var first = analysis.failures().getFirst();
        if (translated.request().strategy().searches() == ProofRequest.Searches.ALL
                && !translated.isDraft()) {
            return counterexamples.explain(
                    analysis, translated.selection().requiredClaims(), search.claims());
        }
        if (first.breaksClaim()) {
            var instance = first.counterexample().orElseThrow().size().instance();
            return new ProofOutcome.NotInductive(
                    first.obligation(),
                    instance,
                    Set.of(first.obligation().claimName().orElseThrow()),
                    Optional.empty());
        }
        return new ProofOutcome.Undecided(
                ProofOutcome.Undecided.Cause.SOLVER, Optional.of(first.obligation()), List.of());
    }

    /// The solver assumes that opaque code does not fail, which a sampled execution may refute.
    Optional<ProofOutcome> findBrokenAssumption(Samples samples) {
        var claims = Values.map(search.claims(), SymbolicClaim::type);
        boolean testsClaims =
                !translated.model().system().opaqueNames().isEmpty() && !translated.isDraft();
        return samples.firstError(testsClaims ? claims : List.of())
                .map(error -> counterexamples.explain(error, claims));
    }

    /// Returns a failure if the compiled model contradicts the finished proof.
    ///
    /// @param queryCount the work of the proof, to which that of the audit is proportional
    /// @param onObjection receives an exception of opaque code in a state that may be unreachable
    Optional<ProofOutcome> audit(
            Loaded model, Samples samples, int queryCount, Consumer<String> onObjection) {
        if (assumesLemmas() || translated.isDraft()) {
            return Optional.empty();
        }
        var constants = new SourceConstants(translated.model().system().evaluator().sources());
        var claims = Values.map(search.claims(), SymbolicClaim::type);
        var audit =
                new ProofAudit(
                        claims,
                        constants,
                        translated.hasOpaqueCode(),
                        translated.sizes(),
                        samples.testOf(search.guesses()));
        var refutation = audit.refute(queryCount);
        if (refutation.isEmpty() && audit.throwingState().isPresent()) {
            var throwing = audit.throwingState().get();
            onObjection.accept(
                    ("Opaque code may throw, and the claims would then be false: %s, which"
                         + " satisfies all invariants. Guard the call, or add an invariant that"
                         + " excludes the state.")
                            .formatted(throwing.description()));
            return counterexamples.violationAt(throwing.size(), claims);
        }
        // An execution that violates a claim is more useful than a state that may be unreachable.
        var violation =
                audit.refutedSize()
                        .filter(_ ->
                                translated.request().strategy().searches()
                                        == ProofRequest.Searches.ALL)
                        .flatMap(it -> counterexamples.violationAt(it, claims));
        if (violation.isPresent()) {
            return violation;
        }
        return refutation.map(step ->
                new ProofOutcome.Unsupported(
                        "a model whose compiled code contradicts its proof",
                        model.name(),
                        0,
                        Optional.of(
                                "%s. Nothing is proved. Look for a null or an order in an opaque value, or for a false contract, and check the model with these bounds. Otherwise the prover has a fault; please report it."
                                        .formatted(step))));
    }

    private boolean assumesLemmas() {
        return translated.request().strategy().assumesLemmas();
    }
}
