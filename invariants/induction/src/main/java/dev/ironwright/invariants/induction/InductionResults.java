package dev.ironwright.invariants.induction;

import dev.ironwright.invariants.induction.InductionReport.Consecution;
import dev.ironwright.invariants.induction.InductionReport.Implication;
import dev.ironwright.invariants.induction.InductionReport.Initiation;
import dev.ironwright.invariants.induction.budget.TimeBudget;
import dev.ironwright.invariants.induction.domain.FieldDomain;
import dev.ironwright.invariants.induction.domain.Size;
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
    private final Map<String, Initiation> initiation = new HashMap<>();
    private List<PacketCopyBound> copies = List.of();
    private List<Size> sizes = List.of();
    private BigInteger states = BigInteger.ZERO;
    private List<FieldDomain> domains = List.of();
    private final Map<String, List<String>> dependencies = new LinkedHashMap<>();
    private final Map<String, InductionAnswer> refinements = new LinkedHashMap<>();
    private long solverCallCount;

    /// The result of one proof obligation, with the number of cases examined and the time
    /// spent.
    private record ObligationResult(InductionAnswer answer, long cases, Duration time) {

        static final ObligationResult NOT_STARTED =
                new ObligationResult(new InductionAnswer.Unknown(""), 0, Duration.ZERO);
    }

    InductionResults(Instance instance, InductionRequest request, TimeBudget budget) {
        this.instance = instance;
        this.request = request;
        this.budget = budget;
    }

    /// Returns all proof obligations, in report order.
    List<ClaimObligation> obligations() {
        var actions = TransitionSet.actions(instance);
        var claimNames = new LinkedHashSet<>(request.invariants());
        claimNames.add(InductionReport.TYPES);
        var obligations = new ArrayList<ClaimObligation>();
        claimNames.forEach(claimName ->
                actions.forEach(action ->
                        obligations.add(new ClaimObligation(claimName, Optional.of(action)))));
        request.properties()
                .forEach(name -> obligations.add(new ClaimObligation(name, Optional.empty())));
        return obligations;
    }

    synchronized void record(Initiation each) {
        initiation.put(each.invariant(), each);
    }

    synchronized void record(StateSpace space) {
        sizes = space.sizes();
        states = space.states();
        domains = space.derived();
    }

    synchronized void record(List<PacketCopyBound> copyBounds, long solverCalls) {
        copies = copyBounds;
        solverCallCount = solverCalls;
    }

    /// Lists the model's refinements that were not requested as not checked.
    synchronized void expectRefinements(Model model) {
        for (var claim : model.claims()) {
            if (claim.is(Refinement.class) && !request.properties().contains(claim.name())) {
                var reason =
                        instance.model().claim(claim.name()).isPresent()
                                ? "it is checked only after the invariants are shown to be"
                                        + " inductive"
                                : "it reads ghost variables that the invariants do not mention";
                refinements.put(claim.name(), new InductionAnswer.Unknown(reason));
            }
        }
    }

    synchronized void recordRefinement(String refinement, InductionAnswer answer) {
        refinements.put(refinement, answer);
    }

    synchronized void recordDependencies(String invariant, List<String> requiredInvariants) {
        dependencies.put(invariant, requiredInvariants);
    }

    synchronized boolean isDecided(ClaimObligation obligation) {
        return !resultsByObligation
                .getOrDefault(obligation, ObligationResult.NOT_STARTED)
                .answer
                .equals(ObligationResult.NOT_STARTED.answer);
    }

    synchronized int decidedCount() {
        return resultsByObligation.size();
    }

    /// Returns whether every action is known to preserve an invariant.
    synchronized boolean isPreserved(String invariant) {
        return TransitionSet.actions(instance).stream()
                .map(action ->
                        resultsByObligation.getOrDefault(
                                new ClaimObligation(invariant, Optional.of(action)),
                                ObligationResult.NOT_STARTED))
                .allMatch(each -> each.answer instanceof InductionAnswer.Holds);
    }

    /// Records the size of an obligation and the time spent on it.
    synchronized void recordEffort(ClaimObligation obligation, long cases, Duration time) {
        resultsByObligation.put(
                obligation,
                new ObligationResult(
                        resultsByObligation.getOrDefault(obligation, ObligationResult.NOT_STARTED)
                                .answer,
                        cases,
                        time));
    }

    synchronized void record(ClaimObligation obligation, InductionAnswer answer) {
        var previous = resultsByObligation.getOrDefault(obligation, ObligationResult.NOT_STARTED);
        resultsByObligation.put(
                obligation, new ObligationResult(answer, previous.cases, previous.time));
    }

    synchronized InductionReport report() {
        var matrix = new ArrayList<Consecution>();
        var implications = new ArrayList<Implication>();
        for (var obligation : obligations()) {
            var recordedResult =
                    resultsByObligation.getOrDefault(obligation, ObligationResult.NOT_STARTED);
            var answer =
                    recordedResult.answer.equals(ObligationResult.NOT_STARTED.answer)
                            ? undecided()
                            : recordedResult.answer;
            obligation
                    .action()
                    .ifPresentOrElse(
                            action ->
                                    matrix.add(
                                            new Consecution(
                                                    obligation.claim(),
                                                    action,
                                                    answer,
                                                    recordedResult.cases,
                                                    recordedResult.time)),
                            () ->
                                    implications.add(
                                            new Implication(
                                                    obligation.claim(),
                                                    answer,
                                                    recordedResult.time)));
        }
        return new InductionReport(
                instance,
                sizes,
                states,
                request.invariants().stream().map(this::initiationResult).toList(),
                matrix,
                implications,
                copies,
                domains,
                dependencies,
                refinements,
                solverCallCount,
                budget.elapsed(),
                budget.isCancelled());
    }

    private InductionAnswer undecided() {
        return new InductionAnswer.Unknown(budget.why());
    }

    private Initiation initiationResult(String invariant) {
        return Optional.ofNullable(initiation.get(invariant))
                .orElseGet(() ->
                        new Initiation(invariant, Optional.empty(), Optional.of(budget.why())));
    }
}
