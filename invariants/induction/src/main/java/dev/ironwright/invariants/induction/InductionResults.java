package dev.ironwright.invariants.induction;

import dev.ironwright.invariants.induction.InductionReport.Consecution;
import dev.ironwright.invariants.induction.InductionReport.Implication;
import dev.ironwright.invariants.induction.InductionReport.Initiation;
import dev.ironwright.invariants.induction.budget.TimeBudget;
import dev.ironwright.invariants.induction.domain.DomainSize;
import dev.ironwright.invariants.induction.domain.FieldDomain;
import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.invariants.induction.moves.TransitionSet;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Accumulates the results of an induction check. Any thread can request a partial report.
final class InductionResults {

    private final Instance instance;
    private final InductionRequest request;
    private final TimeBudget budget;
    private final Map<ClaimObligation, ObligationResult> resultsByObligation = new HashMap<>();
    private final Map<String, Initiation> initiationByInvariant = new HashMap<>();
    private List<PacketCopyBound> packetCopyBounds = List.of();
    private List<DomainSize> domainSizes = List.of();
    private BigInteger stateCount = BigInteger.ZERO;
    private List<FieldDomain> fieldDomains = List.of();
    private final Map<String, List<String>> dependencies = new LinkedHashMap<>();
    private final Map<String, ObligationOutcome> refinementOutcomes = new LinkedHashMap<>();
    private long solverCallCount;

    /// The result of one proof obligation, with the number of cases examined and the time
    /// spent.
    private record ObligationResult(
            ObligationOutcome outcome, long transitionCount, Duration timeSpent) {

        static final ObligationResult NOT_STARTED =
                new ObligationResult(new ObligationOutcome.Unknown(""), 0, Duration.ZERO);
    }

    InductionResults(Instance instance, InductionRequest request, TimeBudget budget) {
        this.instance = instance;
        this.request = request;
        this.budget = budget;
    }

    /// Returns all proof obligations, in report order.
    List<ClaimObligation> obligations() {
        var actionNames = TransitionSet.actionNames(instance);
        var claimNames = new LinkedHashSet<>(request.invariantNames());
        claimNames.add(InductionReport.TYPE_INVARIANT_NAME);
        var obligations = new ArrayList<ClaimObligation>();
        claimNames.forEach(claimName ->
                actionNames.forEach(actionName ->
                        obligations.add(new ClaimObligation(claimName, Optional.of(actionName)))));
        request.propertyNames()
                .forEach(name -> obligations.add(new ClaimObligation(name, Optional.empty())));
        return obligations;
    }

    synchronized void recordInitiation(Initiation initiationResult) {
        initiationByInvariant.put(initiationResult.invariantName(), initiationResult);
    }

    synchronized void recordStateSpace(StateSpace stateSpace) {
        domainSizes = stateSpace.domainSizes();
        stateCount = stateSpace.stateCount();
        fieldDomains = stateSpace.derivedDomains();
    }

    synchronized void recordCopyBounds(List<PacketCopyBound> copyBounds, long callCount) {
        packetCopyBounds = copyBounds;
        solverCallCount = callCount;
    }

    /// Lists the model's refinements that were not requested as not checked.
    synchronized void markRefinementsUnchecked(Model model) {
        for (var claim : model.claims()) {
            if (claim.is(Refinement.class) && !request.propertyNames().contains(claim.name())) {
                var reason =
                        instance.model().claim(claim.name()).isPresent()
                                ? "it is checked only after the invariants are shown to be"
                                        + " inductive"
                                : "it reads ghost variables that the invariants do not mention";
                refinementOutcomes.put(claim.name(), new ObligationOutcome.Unknown(reason));
            }
        }
    }

    synchronized void recordRefinement(String refinementName, ObligationOutcome outcome) {
        refinementOutcomes.put(refinementName, outcome);
    }

    synchronized void recordDependencies(String invariantName, List<String> requiredInvariants) {
        dependencies.put(invariantName, requiredInvariants);
    }

    synchronized boolean isDecided(ClaimObligation obligation) {
        return !resultsByObligation
                .getOrDefault(obligation, ObligationResult.NOT_STARTED)
                .outcome
                .equals(ObligationResult.NOT_STARTED.outcome);
    }

    synchronized int decidedCount() {
        return resultsByObligation.size();
    }

    /// Returns whether every action is known to preserve an invariant.
    synchronized boolean isPreserved(String invariantName) {
        return TransitionSet.actionNames(instance).stream()
                .map(actionName ->
                        resultsByObligation.getOrDefault(
                                new ClaimObligation(invariantName, Optional.of(actionName)),
                                ObligationResult.NOT_STARTED))
                .allMatch(obligationResult ->
                        obligationResult.outcome instanceof ObligationOutcome.Holds);
    }

    /// Records the size of an obligation and the time spent on it.
    synchronized void recordEffort(
            ClaimObligation obligation, long transitionCount, Duration timeSpent) {
        resultsByObligation.put(
                obligation,
                new ObligationResult(
                        resultsByObligation.getOrDefault(obligation, ObligationResult.NOT_STARTED)
                                .outcome,
                        transitionCount,
                        timeSpent));
    }

    synchronized void recordOutcome(ClaimObligation obligation, ObligationOutcome outcome) {
        var previousResult =
                resultsByObligation.getOrDefault(obligation, ObligationResult.NOT_STARTED);
        resultsByObligation.put(
                obligation,
                new ObligationResult(
                        outcome, previousResult.transitionCount, previousResult.timeSpent));
    }

    synchronized InductionReport buildReport() {
        var consecutionResults = new ArrayList<Consecution>();
        var implications = new ArrayList<Implication>();
        for (var obligation : obligations()) {
            var recordedResult =
                    resultsByObligation.getOrDefault(obligation, ObligationResult.NOT_STARTED);
            var outcome =
                    recordedResult.outcome.equals(ObligationResult.NOT_STARTED.outcome)
                            ? undecidedOutcome()
                            : recordedResult.outcome;
            obligation
                    .actionName()
                    .ifPresentOrElse(
                            actionName ->
                                    consecutionResults.add(
                                            new Consecution(
                                                    obligation.claimName(),
                                                    actionName,
                                                    outcome,
                                                    recordedResult.transitionCount,
                                                    recordedResult.timeSpent)),
                            () ->
                                    implications.add(
                                            new Implication(
                                                    obligation.claimName(),
                                                    outcome,
                                                    recordedResult.timeSpent)));
        }
        return new InductionReport(
                instance,
                domainSizes,
                stateCount,
                request.invariantNames().stream().map(this::initiationResult).toList(),
                consecutionResults,
                implications,
                packetCopyBounds,
                fieldDomains,
                dependencies,
                refinementOutcomes,
                solverCallCount,
                budget.elapsed(),
                budget.isCancelled());
    }

    private ObligationOutcome undecidedOutcome() {
        return new ObligationOutcome.Unknown(budget.undecidedReason());
    }

    private Initiation initiationResult(String invariantName) {
        return Optional.ofNullable(initiationByInvariant.get(invariantName))
                .orElseGet(() ->
                        new Initiation(
                                invariantName,
                                Optional.empty(),
                                Optional.of(budget.undecidedReason())));
    }
}
