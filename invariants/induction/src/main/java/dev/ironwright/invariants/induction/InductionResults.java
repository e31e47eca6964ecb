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
    private final InductionRequest question;
    private final TimeBudget budget;
    private final Map<ClaimObligation, Told> told = new HashMap<>();
    private final Map<String, Initiation> initiation = new HashMap<>();
    private List<PacketCopyBound> copies = List.of();
    private List<Size> sizes = List.of();
    private BigInteger states = BigInteger.ZERO;
    private List<FieldDomain> domains = List.of();
    private final Map<String, List<String>> needs = new LinkedHashMap<>();
    private final Map<String, InductionAnswer> refinements = new LinkedHashMap<>();
    private long problems;

    /// The result of one proof obligation, with the number of cases examined and the time
    /// spent.
    private record Told(InductionAnswer answer, long cases, Duration time) {

        static final Told NOTHING = new Told(new InductionAnswer.Unknown(""), 0, Duration.ZERO);
    }

    InductionResults(Instance instance, InductionRequest question, TimeBudget budget) {
        this.instance = instance;
        this.question = question;
        this.budget = budget;
    }

    /// Everything that is asked, in the order of reports.
    List<ClaimObligation> asks() {
        var actions = TransitionSet.actions(instance);
        var rows = new LinkedHashSet<>(question.invariants());
        rows.add(InductionReport.TYPES);
        var all = new ArrayList<ClaimObligation>();
        rows.forEach(row ->
                actions.forEach(action -> all.add(new ClaimObligation(row, Optional.of(action)))));
        question.properties().forEach(name -> all.add(new ClaimObligation(name, Optional.empty())));
        return all;
    }

    synchronized void tell(Initiation each) {
        initiation.put(each.invariant(), each);
    }

    synchronized void tell(StateSpace space) {
        sizes = space.sizes();
        states = space.states();
        domains = space.derived();
    }

    synchronized void tell(List<PacketCopyBound> all, long solverCalls) {
        copies = all;
        problems = solverCalls;
    }

    /// Lists the model's refinements that were not requested as not checked.
    synchronized void expectRefinements(Model whole) {
        for (var claim : whole.claims()) {
            if (claim.is(Refinement.class) && !question.properties().contains(claim.name())) {
                var why =
                        instance.model().claim(claim.name()).isPresent()
                                ? "it is checked only after the invariants are shown to be"
                                        + " inductive"
                                : "it reads ghost variables that the invariants do not mention";
                refinements.put(claim.name(), new InductionAnswer.Unknown(why));
            }
        }
    }

    synchronized void refines(String refinement, InductionAnswer answer) {
        refinements.put(refinement, answer);
    }

    synchronized void needs(String invariant, List<String> others) {
        needs.put(invariant, others);
    }

    synchronized boolean isDecided(ClaimObligation ask) {
        return !told.getOrDefault(ask, Told.NOTHING).answer.equals(Told.NOTHING.answer);
    }

    synchronized int decided() {
        return told.size();
    }

    /// Returns whether every action is known to preserve an invariant.
    synchronized boolean isPreserved(String invariant) {
        return TransitionSet.actions(instance).stream()
                .map(action ->
                        told.getOrDefault(
                                new ClaimObligation(invariant, Optional.of(action)), Told.NOTHING))
                .allMatch(each -> each.answer instanceof InductionAnswer.Holds);
    }

    /// Records the size of an obligation and the time spent on it.
    synchronized void spent(ClaimObligation ask, long cases, Duration time) {
        told.put(ask, new Told(told.getOrDefault(ask, Told.NOTHING).answer, cases, time));
    }

    synchronized void tell(ClaimObligation ask, InductionAnswer answer) {
        var sofar = told.getOrDefault(ask, Told.NOTHING);
        told.put(ask, new Told(answer, sofar.cases, sofar.time));
    }

    synchronized InductionReport report() {
        var matrix = new ArrayList<Consecution>();
        var implications = new ArrayList<Implication>();
        for (var ask : asks()) {
            var known = told.getOrDefault(ask, Told.NOTHING);
            var answer = known.answer.equals(Told.NOTHING.answer) ? undecided() : known.answer;
            ask.action()
                    .ifPresentOrElse(
                            action ->
                                    matrix.add(
                                            new Consecution(
                                                    ask.claim(),
                                                    action,
                                                    answer,
                                                    known.cases,
                                                    known.time)),
                            () ->
                                    implications.add(
                                            new Implication(ask.claim(), answer, known.time)));
        }
        return new InductionReport(
                instance,
                sizes,
                states,
                question.invariants().stream().map(this::initially).toList(),
                matrix,
                implications,
                copies,
                domains,
                needs,
                refinements,
                problems,
                budget.elapsed(),
                budget.isCancelled());
    }

    private InductionAnswer undecided() {
        return new InductionAnswer.Unknown(budget.why());
    }

    private Initiation initially(String invariant) {
        return Optional.ofNullable(initiation.get(invariant))
                .orElseGet(() ->
                        new Initiation(invariant, Optional.empty(), Optional.of(budget.why())));
    }
}
