package dev.ironwright.prover.liveness;

import static dev.ironwright.prover.logic.Terms.and;
import static dev.ironwright.prover.logic.Terms.atMost;
import static dev.ironwright.prover.logic.Terms.equal;
import static dev.ironwright.prover.logic.Terms.not;
import static dev.ironwright.prover.logic.Terms.or;

import dev.ironwright.protocols.Values;
import dev.ironwright.prover.library.Links;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.solver.ObligationSolver.Effort;
import dev.ironwright.prover.system.SymbolicState;
import dev.ironwright.prover.system.SymbolicStep;
import dev.ironwright.prover.value.Equality;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.Value;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// Proves a `Chain` by the rule WF1 for the link at an arbitrary position. The position is the rank.
///
/// @param exampleLinks the links at one size, as sentences for the report
record ChainProof(Queries queries, SymbolicFairness fairness, List<String> exampleLinks) {
    private static final Term POSITION = Term.function("link!position", false, List.of());
    private static final Term NEXT = Terms.plus(POSITION, Terms.ONE);
    private static final String ADVICE =
            "If such a state is unreachable, a lemma is missing. Otherwise correct the links or the"
                    + " fairness.";
    private static final String LATE_ADVICE =
            "If such a state is unreachable, a lemma is missing. If the link waits for a stored"
                + " tick, add a @Rank method that returns the ticks that are left. Otherwise raise"
                + " its limit.";

    LivenessResult prove() {
        var claim = queries.claim();
        var state = queries.state();
        var links = claim.links(state);
        var link = links.elementAt(POSITION);
        var isCurrent = isCurrent(state);
        if (queries.refutes("no link is ever pending", Effort.QUICK, () -> isCurrent)) {
            return LivenessResult.Proved.vacuous(
                    claim, "no link is ever true while `reached()` is false");
        }

        var helpers =
                Values.filter(
                        fairness.fairSteps(),
                        it ->
                                it.kind() == FairStep.Kind.PACKET
                                        || (it.kind() == FairStep.Kind.HOST
                                                && !it.isConditional()
                                                && !it.call().name().endsWith("OneOf")));
        var timed = new TimedLink(queries, link.field(2), this::isCurrent);
        var advice = timed.mayBeTimed() ? ADVICE + " " + FairClocks.RULE : ADVICE;
        var failure =
                firstOpen(violations(link, timed, helpers), advice)
                        .or(() ->
                                firstOpen(
                                        Map.of("a timed link is late", timed.mayBeLate()),
                                        LATE_ADVICE));
        if (failure.isPresent()) {
            return failure.get();
        }
        var used = new LinkedHashSet<String>();
        Values.filter(helpers, it -> !isHelpEnabled(link, it).isFalse())
                .forEach(it -> used.add(it.fairness()));
        if (timed.mayBeTimed()) {
            used.add(FairClocks.NAME);
        }
        boolean isEntered =
                queries.refutes(
                        "every initial state is in the chain",
                        Effort.FULL,
                        () ->
                                queries.system()
                                        .anyInitialState(it -> not(hasReached(Terms.ZERO, it))));
        var rule =
                "Rank: the position in the chain. No step goes back or leaves it. The helpful step"
                        + " of each link is fair, stays enabled, and advances."
                        + (timed.mayBeTimed() ? " A timed link is left within its limit." : "");
        return new LivenessResult.Proved(
                claim,
                Values.prepend(rule, exampleLinks),
                List.copyOf(used),
                isEntered
                        ? List.of()
                        : List.of(
                                new Remark(
                                        Remark.Kind.CONDITIONAL,
                                        "the conclusion follows once a link holds, but an execution"
                                            + " may start outside the chain and never enter it.")));
    }

    private Optional<LivenessResult> firstOpen(Map<String, Term> violations, String advice) {
        var isCurrent = isCurrent(queries.state());
        for (var violation : violations.entrySet()) {
            var query = and(isCurrent, violation.getValue());
            if (!queries.refutes(
                    "it is false that " + violation.getKey(), Effort.FULL, () -> query)) {
                return Optional.of(
                        new LivenessResult.Open(
                                "it was not excluded that " + violation.getKey(),
                                advice,
                                queries.formulasOf(List.of(), query),
                                false));
            }
        }
        return Optional.empty();
    }

    private Map<String, Term> violations(Value link, TimedLink timed, List<FairStep> helpers) {
        var state = queries.state();
        var violations = new LinkedHashMap<String, Term>();
        var otherLinks = queries.claim().links(queries.system().arbitraryState("other!", Map.of()));
        violations.put(
                "the links or their helpful steps depend on the state",
                not(
                        and(
                                equal(queries.claim().links(state).size(), otherLinks.size()),
                                Equality.of(
                                        link.field(2), otherLinks.elementAt(POSITION).field(2)))));
        for (var name : queries.system().stepNames()) {
            violations.put(
                    name + " goes back or leaves the chain",
                    queries.anyStep(name, step -> not(hasReached(POSITION, step.after()))));
        }
        for (var helper : helpers) {
            Function<SymbolicStep, Term> fails =
                    step ->
                            Failures.and(
                                    fairness.anyDeclaration(
                                            helper,
                                            () ->
                                                    fairness.mayBeTakenBy(
                                                            helper,
                                                            state,
                                                            step,
                                                            it -> isHelper(link, helper, it))),
                                    () -> not(hasReached(NEXT, step.after())));
            helper.actions()
                    .forEach(it ->
                            violations.merge(
                                    "the helpful step " + it.name() + " does not advance",
                                    queries.anyStep(it.name(), fails),
                                    Terms::or));
        }
        violations.put(
                "a helpful step is unfair or disabled",
                and(
                        not(or(Values.map(helpers, it -> isHelpEnabled(link, it)))),
                        not(timed.ticksAgain(fairness))));
        return violations;
    }

    private Term isCurrent(SymbolicState state) {
        var links = queries.claim().links(state);
        return and(
                Terms.below(POSITION, links.size()),
                links.elementAt(POSITION).field(1).condition(),
                not(hasReached(NEXT, state)));
    }

    /// A weakly fair step must be enabled throughout its link, so not even a passing fault may stop it.
    private Term isHelpEnabled(Value link, FairStep helper) {
        return fairness.anyDeclaration(
                helper,
                () ->
                        fairness.isEnabled(
                                helper,
                                queries.state(),
                                it ->
                                        and(
                                                isHelper(link, helper, it),
                                                helper.isStrong()
                                                        ? Terms.TRUE
                                                        : fairness.isNeverInterrupted(
                                                                helper, it))));
    }

    private static Term isHelper(Value link, FairStep helper, Value subject) {
        return Equality.of(
                link.field(2),
                helper.kind() == FairStep.Kind.PACKET
                        ? Links.delivery(subject)
                        : Links.action(helper.actions().getFirst().record(), subject));
    }

    /// Returns the condition that the goal or a link from `first` on holds. The explicit positions only guide the solver.
    private Term hasReached(Term first, SymbolicState state) {
        var links = queries.claim().links(state);
        UnaryOperator<Term> holds =
                i ->
                        Failures.and(
                                and(atMost(first, i), Terms.below(i, links.size())),
                                () -> links.elementAt(i).field(1).condition());
        var nearby =
                Values.map(List.of(0, 1, 2), it -> holds.apply(Terms.plus(first, Term.number(it))));
        return or(
                queries.claim().goal(state),
                or(nearby),
                SymbolicCollection.indices(links.size()).anyMatch(it -> holds.apply(it.term())));
    }
}
