package dev.ironwright.invariants.prover;

import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.Checker;
import dev.ironwright.invariants.induction.Induction;
import dev.ironwright.invariants.induction.InductionReport;
import dev.ironwright.invariants.induction.InductionRequest;
import dev.ironwright.invariants.induction.ObligationOutcome;
import dev.ironwright.invariants.induction.budget.InductionLimits;
import dev.ironwright.invariants.induction.budget.TimeBudget;
import dev.ironwright.invariants.induction.domain.InductionException;
import dev.ironwright.invariants.prover.system.SymbolicClaim;
import dev.ironwright.invariants.prover.validation.ModelSizes;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Explains a failed proof with a concrete counterexample: an execution from the explorer, or else
/// a counterexample to induction. Both are sought at several sizes.
final class CounterexampleSearch {
    private static final int MAX_INSTANCES = 8;
    private static final int MAX_INDUCTION_INSTANCES = 4;
    private static final long MAX_STATES = 100_000;
    private static final Duration SEARCH_TIME = Duration.ofSeconds(5);
    private static final Duration INDUCTION_TIME = Duration.ofSeconds(10);

    private final List<ModelSizes.SizedInstance> sizes;
    private final TimeBudget budget;
    private final Consumer<String> progressListener;

    CounterexampleSearch(
            ModelSizes modelSizes, TimeBudget budget, Consumer<String> progressListener) {
        sizes = modelSizes.nearby().stream().limit(MAX_INSTANCES).toList();
        this.budget = budget;
        this.progressListener = progressListener;
    }

    /// Returns a counterexample, or an undecided outcome that lists the searched instances. The
    /// violation of a claim is preferred to that of a lemma that exists only for the proof.
    ///
    /// @param requiredClaims the claims whose violation would be a counterexample
    /// @param claims those claims and the lemmas that the proof assumed
    ProofOutcome explain(
            OpenObligation obligation, List<ClaimType> requiredClaims, List<SymbolicClaim> claims) {
        var checkedClaims =
                Values.filter(requiredClaims, claim -> !Model.isProofOnly(claim.record()));
        var searchedInstances = new ArrayList<Instance>();
        for (var size : sizes) {
            if (budget.isExhausted()) {
                break;
            }
            progressListener.accept("searching for a counterexample with " + size.description());
            searchedInstances.add(size.instance());
            var violation = findViolation(size.instance(), requiredClaims);
            if (violation.isPresent()) {
                boolean hasBothKinds =
                        !checkedClaims.isEmpty() && checkedClaims.size() < requiredClaims.size();
                var preferredViolation =
                        hasBothKinds ? findViolation(size.instance(), checkedClaims) : violation;
                return new ProofOutcome.Violated(
                        obligation, preferredViolation.orElse(violation.get()));
            }
        }
        return sizes.stream()
                .limit(MAX_INDUCTION_INSTANCES)
                .takeWhile(_ -> !budget.isExhausted())
                .flatMap(size -> refuteInduction(size, claims, obligation).stream())
                .findFirst()
                .orElseGet(() ->
                        new ProofOutcome.Undecided(
                                ProofOutcome.Undecided.Cause.SOLVER,
                                Optional.of(obligation),
                                searchedInstances));
    }

    private Optional<Report> findViolation(Instance instance, List<ClaimType> claims) {
        var claimNames = enabledNames(instance, claims.stream().map(ClaimType::name));
        return Optional.of(
                        Checker.check(
                                instance.claiming(claimNames),
                                searchPlan(),
                                budget.control(),
                                _ -> {}))
                .filter(search ->
                        search.verdict() instanceof Verdict.Violated
                                || search.verdict() instanceof Verdict.Failed);
    }

    private Plan searchPlan() {
        return Plan.DEFAULT
                .withWorkers(1)
                .withDeadlock(false)
                .withMaxStates(MAX_STATES)
                .withMaxTime(shorter(SEARCH_TIME));
    }

    private Duration shorter(Duration timeLimit) {
        return Collections.min(List.of(timeLimit, budget.remaining()));
    }

    private static List<String> enabledNames(Instance instance, Stream<String> claimNames) {
        return claimNames.filter(name -> instance.model().claim(name).isPresent()).toList();
    }

    private Optional<ProofOutcome> refuteInduction(
            ModelSizes.SizedInstance size, List<SymbolicClaim> claims, OpenObligation obligation) {
        progressListener.accept(
                "searching for a counterexample to induction with " + size.description());
        var instance = size.instance();
        var request =
                new InductionRequest(
                        enabledNames(
                                instance,
                                claims.stream()
                                        .filter(SymbolicClaim::isStateInvariant)
                                        .map(SymbolicClaim::name)),
                        enabledNames(
                                instance,
                                claims.stream()
                                        .filter(claim -> claim.type().is(Refinement.class))
                                        .map(SymbolicClaim::name)),
                        InductionLimits.DEFAULT.withTotalTimeLimit(shorter(INDUCTION_TIME)),
                        searchPlan(),
                        false);
        InductionReport report;
        try {
            report =
                    Induction.decide(
                            instance, request, budget.control(), Induction.Listener.SILENT);
        } catch (InductionException _) {
            return Optional.empty(); // The instance is too large, or has a field without a domain.
        }
        var brokenObligations = brokenObligationsOf(report, obligation);
        return brokenObligations.stream()
                .filter(obligation::equals)
                .findFirst()
                .or(() -> brokenObligations.stream().findFirst())
                .map(brokenObligation -> new ProofOutcome.NotInductive(brokenObligation, report));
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
