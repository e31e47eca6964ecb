package dev.ironwright.prover;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.induction.Induction;
import dev.ironwright.invariants.induction.InductionReport;
import dev.ironwright.invariants.induction.InductionRequest;
import dev.ironwright.invariants.induction.ObligationOutcome;
import dev.ironwright.invariants.induction.budget.InductionLimits;
import dev.ironwright.invariants.induction.budget.TimeBudget;
import dev.ironwright.invariants.induction.budget.Work;
import dev.ironwright.invariants.induction.domain.InductionException;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.prover.system.SymbolicClaim;
import dev.ironwright.prover.validation.ModelSizes;
import dev.ironwright.prover.validation.SampledError;
import dev.ironwright.prover.value.UnsupportedConstructException;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Explains a failed proof with a concrete counterexample: an execution from the explorer, or else
/// a counterexample to induction. Both are sought near the default bounds and at those of the
/// solver's counterexamples. Unless a small one is found, a shallow search at large sizes follows.
final class CounterexampleSearch {
    /// The numbers of instances for each kind of search, and of states for each instance.
    private record Limits(
            int smallCount,
            long smallStates,
            int inductionCount,
            int largeCount,
            long largeStates) {}

    private static final long MAX_STATES = 100_000;
    private static final Limits USUAL = new Limits(8, MAX_STATES, 4, 9, 20_000);

    /// A proof about a loop mostly fails for a weak invariant, which no search can show.
    private static final Limits FOR_LOOPS = new Limits(3, 3_000, 0, 3, 1_000);

    private static final long INDUCTION_WORK = Work.ofSeconds(10);
    private static final long SUGGESTION_WORK = Work.ofSeconds(4);
    private static final List<Integer> LARGE_SIZES = List.of(8, 20, 50);

    private static final int MAX_SUSPECT_INSTANCES = 3;

    private final ModelSizes modelSizes;
    private final List<Instance> searchedInstances = new ArrayList<>();
    private final TimeBudget budget;
    private final Consumer<String> progressListener;

    CounterexampleSearch(
            ModelSizes modelSizes, TimeBudget budget, Consumer<String> progressListener) {
        this.modelSizes = modelSizes;
        this.budget = budget;
        this.progressListener = progressListener;
    }

    /// Returns a counterexample, or an undecided outcome that lists the searched instances.
    ///
    /// @param requiredClaims the claims whose violation would be a counterexample
    /// @param claims those claims and the lemmas that the proof assumed
    ProofOutcome explain(
            FailureAnalysis analysis, List<ClaimType> requiredClaims, List<SymbolicClaim> claims) {
        var obligation = analysis.failures().getFirst().obligation();
        boolean blamesLoops =
                analysis.failures().stream()
                        .allMatch(it -> !it.loops().isEmpty() && !it.isConfirmed());
        var limits = blamesLoops ? FOR_LOOPS : USUAL;
        var nearbySizes = modelSizes.nearby().stream().limit(limits.smallCount).toList();
        var smallSizes =
                ModelSizes.distinct(
                        Stream.concat(nearbySizes.stream(), analysis.suspectSizes().stream()));
        var violation =
                firstOutcome(
                        smallSizes,
                        limits.smallCount + MAX_SUSPECT_INSTANCES,
                        size ->
                                searchForViolation(
                                        size, limits.smallStates, requiredClaims, obligation));
        Supplier<Optional<ProofOutcome>> largeViolation =
                () ->
                        firstOutcome(
                                modelSizes.enlarged(LARGE_SIZES),
                                limits.largeCount,
                                size ->
                                        searchLargeInstance(
                                                size,
                                                limits.largeStates,
                                                requiredClaims,
                                                obligation));
        var confirmed = Values.filter(analysis.failures(), ProofFindings.Failure::breaksClaim);
        if (!confirmed.isEmpty()) {
            var size = confirmed.getFirst().counterexample().orElseThrow().size();
            return violation
                    .or(modelSizes.exceedsBase(size) ? largeViolation : Optional::empty)
                    .orElseGet(() -> confirmedOutcome(confirmed, size, claims));
        }
        // Lemmas cannot repair the initial states, so induction has nothing to explain there.
        int inductionCount = obligation.actionName().isPresent() ? limits.inductionCount : 0;
        return violation
                .or(() ->
                        firstOutcome(
                                nearbySizes,
                                inductionCount,
                                size -> refuteInduction(size, claims, obligation)))
                .or(largeViolation)
                .orElseGet(() ->
                        new ProofOutcome.Undecided(
                                ProofOutcome.Undecided.Cause.SOLVER,
                                Optional.of(obligation),
                                searchedInstances));
    }

    /// Returns an execution that fails at the bounds of an error in a sample.
    ///
    /// @throws UnsupportedConstructException if a short search finds none, for example because a
    ///     constraint excludes it
    ProofOutcome explain(SampledError error, List<ClaimType> claims) {
        var bounds = error.size().description();
        progressListener.accept("searching for a counterexample with " + bounds);
        var search = new ShortSearch(MAX_STATES, budget).run(error.size(), claims);
        if (ShortSearch.isViolation(search)) {
            return new ProofOutcome.Violated(OpenObligation.refutedBy(search.verdict()), search);
        }
        throw new UnsupportedConstructException(
                        "code that fails in a sampled execution"
                                + (bounds.isEmpty() ? "" : " at " + bounds)
                                + ": "
                                + error.problem(),
                        "Opaque code must not fail, even without constraints and fault budgets."
                                + " Guard the call, or return a result for these"
                                + " arguments.")
                .asModelError();
    }

    /// Searches for a violation or an error at these bounds, other than an overflow.
    Optional<ProofOutcome> violationAt(ModelSizes.SizedInstance size, List<ClaimType> claims) {
        progressListener.accept("searching for a counterexample with " + size.description());
        var search = new ShortSearch(MAX_STATES, budget).run(size, claims);
        return ShortSearch.isOverflow(search) ? Optional.empty() : ShortSearch.violationIn(search);
    }

    /// Adds an induction check to the solver's counterexamples, because it may suggest a lemma.
    private ProofOutcome confirmedOutcome(
            List<ProofFindings.Failure> failures,
            ModelSizes.SizedInstance size,
            List<SymbolicClaim> claims) {
        var induction =
                checkInduction(size, claims, SUGGESTION_WORK).filter(InductionReport::isRefuted);
        var brokenNames = new TreeSet<String>();
        failures.forEach(it -> it.obligation().claimName().ifPresent(brokenNames::add));
        induction.ifPresent(it -> brokenNames.addAll(it.brokenClaimNames()));
        return new ProofOutcome.NotInductive(
                failures.getFirst().obligation(), size.instance(), brokenNames, induction);
    }

    private Optional<ProofOutcome> firstOutcome(
            List<ModelSizes.SizedInstance> sizes,
            int maxInstances,
            Function<ModelSizes.SizedInstance, Optional<ProofOutcome>> search) {
        return sizes.stream()
                .filter(size -> !modelSizes.hasTooManyClocks(size))
                .limit(maxInstances)
                .takeWhile(_ -> !budget.isExhausted())
                .flatMap(size -> search.apply(size).stream())
                .findFirst();
    }

    /// Searches the first few levels. An error counts only if the open obligation is about errors,
    /// because a large instance may also exceed a limit of the explorer.
    private Optional<ProofOutcome> searchLargeInstance(
            ModelSizes.SizedInstance size,
            long maxStates,
            List<ClaimType> claims,
            OpenObligation obligation) {
        return searchForViolation(size, maxStates, claims, obligation)
                .filter(outcome ->
                        obligation.claimName().isEmpty()
                                || (outcome instanceof ProofOutcome.Violated(var _, var search)
                                        && search.verdict() instanceof Verdict.Violated));
    }

    private Optional<ProofOutcome> searchForViolation(
            ModelSizes.SizedInstance size,
            long maxStates,
            List<ClaimType> claims,
            OpenObligation obligation) {
        progressListener.accept("searching for a counterexample with " + size.description());
        searchedInstances.add(size.instance());
        return Optional.of(new ShortSearch(maxStates, budget).run(size, claims))
                .filter(ShortSearch::isViolation)
                .map(search -> new ProofOutcome.Violated(obligation, search));
    }

    private Optional<ProofOutcome> refuteInduction(
            ModelSizes.SizedInstance size, List<SymbolicClaim> claims, OpenObligation obligation) {
        var induction = checkInduction(size, claims, INDUCTION_WORK);
        var broken = induction.map(it -> brokenObligationsOf(it, obligation)).orElse(List.of());
        if (broken.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                new ProofOutcome.NotInductive(
                        broken.contains(obligation) ? obligation : broken.getFirst(),
                        size.instance(),
                        induction.orElseThrow().brokenClaimNames(),
                        induction));
    }

    private Optional<InductionReport> checkInduction(
            ModelSizes.SizedInstance size, List<SymbolicClaim> claims, long maxWork) {
        if (budget.isExhausted()) {
            return Optional.empty();
        }
        progressListener.accept(
                "searching for a counterexample to induction with " + size.description());
        var instance = size.instance();
        var invariants =
                claims.stream()
                        .filter(SymbolicClaim::isStateInvariant)
                        .map(SymbolicClaim::type)
                        .toList();
        var refinements =
                claims.stream()
                        .map(SymbolicClaim::type)
                        .filter(it -> it.is(Refinement.class))
                        .toList();
        var request =
                new InductionRequest(
                        ShortSearch.enabledNames(instance, invariants),
                        ShortSearch.enabledNames(instance, refinements),
                        InductionLimits.DEFAULT
                                .withTotalTimeLimit(budget.remaining())
                                .withMaxWork(maxWork),
                        new ShortSearch(MAX_STATES, budget).planFor(size),
                        false);
        try {
            return Optional.of(
                    Induction.decide(
                            instance, request, budget.control(), Induction.Listener.SILENT));
        } catch (InductionException | MistakeException _) {
            return Optional.empty(); // The instance is too large, or has a field without a domain.
        }
    }

    /// Omits the bounded domains of `induct`, which a proof does not need.
    private static List<OpenObligation> brokenObligationsOf(
            InductionReport report, OpenObligation openObligation) {
        var brokenObligations = new ArrayList<OpenObligation>();
        for (var consecution : report.consecutionResults()) {
            if (consecution.outcome() instanceof ObligationOutcome.Broken
                    && !consecution.invariantName().equals(InductionReport.TYPE_INVARIANT_NAME)) {
                brokenObligations.add(
                        new OpenObligation(
                                Optional.of(consecution.invariantName()),
                                Optional.of(consecution.actionName())));
            }
        }
        for (var implication : report.implications()) {
            if (implication.outcome() instanceof ObligationOutcome.Broken
                    && openObligation.claimName().equals(Optional.of(implication.propertyName()))) {
                brokenObligations.add(openObligation);
            }
        }
        return brokenObligations;
    }
}
