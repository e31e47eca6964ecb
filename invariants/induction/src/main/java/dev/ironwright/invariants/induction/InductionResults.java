package dev.ironwright.invariants.induction;

import dev.ironwright.invariants.induction.InductionReport.Consecution;
import dev.ironwright.invariants.induction.InductionReport.Implication;
import dev.ironwright.invariants.induction.InductionReport.Initiation;
import dev.ironwright.invariants.induction.budget.TimeBudget;
import dev.ironwright.invariants.induction.domain.Size;
import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.invariants.induction.moves.Moves;
import dev.ironwright.invariants.induction.solver.CaseSearch;
import dev.ironwright.protocols.model.Instance;

import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Accumulates the results of an induction check. Any thread can request a partial report.
final class InductionResults {

    private final Instance instance;
    private final InductionRequest question;
    private final TimeBudget budget;
    private final Map<ClaimQuery, Told> told = new HashMap<>();
    private final Map<String, Initiation> initiation = new HashMap<>();
    private List<PacketCopyBound> copies = List.of();
    private List<Size> sizes = List.of();
    private BigInteger states = BigInteger.ZERO;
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
    List<ClaimQuery> asks() {
        var actions = new ArrayList<String>();
        instance.model().actions().forEach(action -> actions.add(action.name()));
        if (instance.setup().network().loses()) {
            actions.add(Moves.LOSS);
        }
        var rows = new ArrayList<>(question.invariants());
        rows.add(InductionReport.TYPES);
        var all = new ArrayList<ClaimQuery>();
        rows.forEach(row ->
                actions.forEach(action -> all.add(new ClaimQuery(row, Optional.of(action)))));
        question.properties().forEach(name -> all.add(new ClaimQuery(name, Optional.empty())));
        return all;
    }

    synchronized void tell(Initiation each) {
        initiation.put(each.invariant(), each);
    }

    synchronized void tell(StateSpace space) {
        sizes = space.sizes();
        states = space.states();
    }

    synchronized void tell(List<PacketCopyBound> all) {
        copies = all;
    }

    /// Adds to what was spent on a question.
    synchronized void spent(ClaimQuery ask, CaseSearch search, Duration time) {
        problems += search.problems();
        var sofar = told.getOrDefault(ask, Told.NOTHING);
        told.put(ask, new Told(sofar.answer, search.cases(), sofar.time.plus(time)));
    }

    synchronized void tell(ClaimQuery ask, InductionAnswer answer) {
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
