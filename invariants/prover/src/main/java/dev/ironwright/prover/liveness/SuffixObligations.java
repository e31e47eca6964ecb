package dev.ironwright.prover.liveness;

import static dev.ironwright.prover.logic.Terms.and;
import static dev.ironwright.prover.logic.Terms.not;

import dev.ironwright.protocols.Values;
import dev.ironwright.prover.logic.Operator;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.solver.ObligationSolver.Premise;
import dev.ironwright.prover.system.SymbolicState;
import dev.ironwright.prover.system.SymbolicStep;
import dev.ironwright.prover.value.Failures;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/// The obligations of a [ComposedProof] about the states and steps of a suffix of an execution.
/// Each may assume what is known of that suffix so far. The first one that stays open ends the
/// proof.
final class SuffixObligations {
    static final String CORRECT_CLAIM = "correct the claim or the step";

    private final Queries queries;
    private final List<String> recurringSteps;
    private final SymbolicState state;
    private final TemporalClaim claim;
    private final List<Premise> premises = new ArrayList<>();

    /// The premises about the bounds that have quantifiers. They slow the queries about steps, and
    /// few of those need them.
    private final List<Premise> costlyPremises = new ArrayList<>();

    /// The conditions that the state after a step is in the suffix too.
    private final List<Function<SymbolicState, Term>> nextConditions = new ArrayList<>();

    private final List<Method> constantRanks = new ArrayList<>();
    private Optional<LivenessResult> failure = Optional.empty();

    SuffixObligations(Queries queries, SymbolicFairness fairness) {
        this.queries = queries;
        recurringSteps = fairness.recurringSteps();
        state = queries.state();
        claim = queries.claim();
    }

    Optional<LivenessResult> failure() {
        return failure;
    }

    List<Term> constantRanks() {
        return Values.map(constantRanks, it -> claim.rank(state, it));
    }

    void assume(EventualFact fact) {
        var premise = new Premise(fact.name(), fact.holdsIn(state));
        premises.add(premise);
        if (!fact.readsState() && premise.formula().anySubterm(it -> it.is(Operator.EXISTS))) {
            costlyPremises.add(premise);
        }
        // Other lemmas hold after a step too, but there are many, and few steps need them.
        if (fact.readsState() && (fact.isAssumed() || fact.chooses())) {
            nextConditions.add(next -> {
                var after = fact.holdsIn(next);
                return after.isRenamingOf(premise.formula()) ? Terms.TRUE : after;
            });
        }
    }

    void assume(String name, Term condition) {
        premises.add(new Premise(name, condition));
    }

    /// Continues by contradiction, with a suffix in which work stays pending.
    void supposeGoalStaysFalse() {
        assume("the goal stays false", isPending());
        nextConditions.add(next -> not(claim.to(next)));
    }

    /// Shows that a rank stops changing, and continues with a suffix in which it has.
    void requireFallingRank(Method rank) {
        var now = claim.rank(state, rank);
        var name = "`" + rank.getName() + "()`";
        require(name + " is not negative", () -> Terms.less(now, Terms.ZERO));
        requireOfSteps(
                "leaves " + name + " no higher",
                step -> Terms.less(now, claim.rank(step.after(), rank)));
        constantRanks.add(rank);
    }

    Term isPending() {
        return and(claim.from(state), not(claim.to(state)));
    }

    Term staysPending(SymbolicStep step) {
        return and(isPending(), not(claim.to(step.after())));
    }

    Term falsifies(SymbolicStep step, Function<SymbolicState, Term> condition) {
        var before = condition.apply(state);
        var after = condition.apply(step.after());
        return after.isRenamingOf(before) ? Terms.FALSE : and(before, not(after));
    }

    Term staysInSuffix(SymbolicStep step) {
        var conditions = new ArrayList<Term>();
        for (var rank : constantRanks) {
            conditions.add(Terms.equal(claim.rank(state, rank), claim.rank(step.after(), rank)));
        }
        nextConditions.forEach(it -> conditions.add(it.apply(step.after())));
        return and(conditions);
    }

    void requireOfSteps(String text, Function<SymbolicStep, Term> violation) {
        requireOfSteps(text, CORRECT_CLAIM, violation);
    }

    /// Shows that no step of the suffix satisfies a condition.
    void requireOfSteps(String text, String remedy, Function<SymbolicStep, Term> violation) {
        Function<SymbolicStep, Term> inSuffix =
                it -> Failures.and(violation.apply(it), () -> staysInSuffix(it));
        var usual = Values.filter(premises, it -> !costlyPremises.contains(it));
        for (var name : recurringSteps) {
            var title = name + " " + text;
            Supplier<Term> anyStep = () -> queries.anyStep(name, inSuffix);
            boolean isDone =
                    failure.isEmpty()
                            && !costlyPremises.isEmpty()
                            && queries.openQuery(title, usual, anyStep).isEmpty();
            if (!isDone) {
                require(title, remedy, anyStep);
            }
        }
    }

    /// Shows that no step of the whole execution satisfies a condition.
    void requireOfAllSteps(String text, String remedy, Function<SymbolicStep, Term> violation) {
        for (var name : queries.system().stepNames()) {
            require(name + " " + text, remedy, List.of(), () -> queries.anyStep(name, violation));
        }
    }

    void requireOfAllSteps(String text, Function<SymbolicStep, Term> violation) {
        requireOfAllSteps(text, CORRECT_CLAIM, violation);
    }

    void require(String text, Supplier<Term> violation) {
        require(text, CORRECT_CLAIM, violation);
    }

    /// Shows that no state of the suffix satisfies a condition.
    ///
    /// @param remedy what to do if the obligation is false
    void require(String text, String remedy, Supplier<Term> violation) {
        require(text, remedy, premises, violation);
    }

    private void require(
            String text, String remedy, List<Premise> known, Supplier<Term> violation) {
        if (failure.isEmpty()) {
            var advice =
                    "If an invariant, a liveness lemma or an assumption excludes the counterexample, name it in the uses of %s. Otherwise %s."
                            .formatted(claim.type().name(), remedy);
            queries.openQuery(text, known, violation)
                    .ifPresent(query -> fail("it was not shown that " + text, advice, query));
        }
    }

    void fail(String problem, String advice) {
        fail(problem, advice, List.of());
    }

    private void fail(String problem, String advice, List<Term> query) {
        failure =
                failure.or(
                        () -> Optional.of(new LivenessResult.Open(problem, advice, query, false)));
    }
}
