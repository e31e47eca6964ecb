package dev.ironwright.invariants.prover;

import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.WalkPlan;
import dev.ironwright.explorer.internal.simulation.RandomWalkSimulator;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.Checker;
import dev.ironwright.invariants.Monitors;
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
import java.util.function.Function;
import java.util.stream.Stream;

/// Explains a failed proof with a concrete counterexample: an execution from the explorer, or else
/// a counterexample to induction. Both are sought at several small sizes. If there is neither,
/// a shallow search at large sizes follows.
final class CounterexampleSearch {
    private static final int MAX_INSTANCES = 8;
    private static final int MAX_INDUCTION_INSTANCES = 4;
    private static final long MAX_STATES = 100_000;
    private static final Duration SEARCH_TIME = Duration.ofSeconds(5);
    private static final Duration INDUCTION_TIME = Duration.ofSeconds(10);
    private static final List<Integer> LARGE_SIZES = List.of(8, 20, 50);
    private static final int MAX_LARGE_INSTANCES = 9;
    private static final long MAX_LARGE_STATES = 20_000;
    private static final Duration LARGE_SEARCH_TIME = Duration.ofSeconds(2);
    private static final WalkPlan WALK_PLAN =
            new WalkPlan(0, 200, 100, false, WalkPlan.Choice.GUIDED);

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

    /// Returns a counterexample, or an undecided outcome that lists the searched instances. The
    /// violation of a claim is preferred to that of a lemma that exists only for the proof.
    ///
    /// @param requiredClaims the claims whose violation would be a counterexample
    /// @param claims those claims and the lemmas that the proof assumed
    ProofOutcome explain(
            OpenObligation obligation, List<ClaimType> requiredClaims, List<SymbolicClaim> claims) {
        var nearbySizes = modelSizes.nearby().stream().limit(MAX_INSTANCES).toList();
        // Lemmas cannot repair the initial states, so induction has nothing to explain there.
        int inductionInstanceCount =
                obligation.actionName().isPresent() ? MAX_INDUCTION_INSTANCES : 0;
        return firstOutcome(
                        nearbySizes,
                        MAX_INSTANCES,
                        size -> searchForViolation(size, searchPlan(), requiredClaims, obligation))
                .or(() ->
                        firstOutcome(
                                nearbySizes,
                                inductionInstanceCount,
                                size -> refuteInduction(size, claims, obligation)))
                .or(() ->
                        firstOutcome(
                                modelSizes.enlarged(LARGE_SIZES),
                                MAX_LARGE_INSTANCES,
                                size -> searchLargeInstance(size, requiredClaims, obligation)))
                .orElseGet(() ->
                        new ProofOutcome.Undecided(
                                ProofOutcome.Undecided.Cause.SOLVER,
                                Optional.of(obligation),
                                searchedInstances));
    }

    private Optional<ProofOutcome> firstOutcome(
            List<ModelSizes.SizedInstance> sizes,
            int maxInstances,
            Function<ModelSizes.SizedInstance, Optional<ProofOutcome>> search) {
        return sizes.stream()
                .limit(maxInstances)
                .takeWhile(_ -> !budget.isExhausted())
                .flatMap(size -> search.apply(size).stream())
                .findFirst();
    }

    /// Searches the first few levels. An error counts only if the open obligation is about errors,
    /// because a large instance may also exceed a limit of the explorer.
    private Optional<ProofOutcome> searchLargeInstance(
            ModelSizes.SizedInstance size, List<ClaimType> claims, OpenObligation obligation) {
        var plan =
                searchPlan()
                        .withMaxStates(MAX_LARGE_STATES)
                        .withMaxTime(shorter(LARGE_SEARCH_TIME));
        return searchForViolation(size, plan, claims, obligation)
                .filter(outcome ->
                        obligation.claimName().isEmpty()
                                || (outcome instanceof ProofOutcome.Violated(var _, var search)
                                        && search.verdict() instanceof Verdict.Violated));
    }

    private Optional<ProofOutcome> searchForViolation(
            ModelSizes.SizedInstance size,
            Plan plan,
            List<ClaimType> claims,
            OpenObligation obligation) {
        progressListener.accept("searching for a counterexample with " + size.description());
        searchedInstances.add(size.instance());
        var checkedClaims = Values.filter(claims, claim -> !Model.isProofOnly(claim.record()));
        boolean hasBothKinds = !checkedClaims.isEmpty() && checkedClaims.size() < claims.size();
        return findViolation(size.instance(), plan, claims)
                .map(violation ->
                        hasBothKinds
                                ? findViolation(size.instance(), plan, checkedClaims)
                                        .orElse(violation)
                                : violation)
                .map(violation -> new ProofOutcome.Violated(obligation, violation));
    }

    private Optional<Report> findViolation(Instance instance, Plan plan, List<ClaimType> claims) {
        var claimNames = enabledNames(instance, claims.stream().map(ClaimType::name));
        var report = Checker.check(instance.claiming(claimNames), plan, budget.control(), _ -> {});
        return Optional.of(
                        report.verdict() instanceof Verdict.HoldsWithin
                                ? withRandomWalks(report)
                                : report)
                .filter(search ->
                        search.verdict() instanceof Verdict.Violated
                                || search.verdict() instanceof Verdict.Failed);
    }

    /// Continues an incomplete search with random walks, which reach deeper states.
    private Report withRandomWalks(Report incompleteSearch) {
        var tables = new Tables(incompleteSearch.instance());
        var walks =
                new RandomWalkSimulator(tables, Monitors.of(tables), WALK_PLAN)
                        .run(budget.control(), shorter(LARGE_SEARCH_TIME), _ -> {});
        // The order tells reports that the counterexample may not be a shortest one.
        return incompleteSearch
                .withVerdict(walks.verdict())
                .withPlan(incompleteSearch.plan().withOrder(Order.DEPTH_FIRST));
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
