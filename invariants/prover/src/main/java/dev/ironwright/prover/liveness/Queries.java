package dev.ironwright.prover.liveness;

import static dev.ironwright.prover.logic.Terms.and;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;

import dev.ironwright.protocols.Values;
import dev.ironwright.prover.logic.Aggregates;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.solver.ObligationSolver;
import dev.ironwright.prover.solver.ObligationSolver.Effort;
import dev.ironwright.prover.solver.ObligationSolver.Premise;
import dev.ironwright.prover.solver.QueryFolder;
import dev.ironwright.prover.system.Cases;
import dev.ironwright.prover.system.SymbolicState;
import dev.ironwright.prover.system.SymbolicStep;
import dev.ironwright.prover.system.TransitionSystem;
import dev.ironwright.prover.value.Failures;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// Poses the obligations of one liveness claim to the solver, with the proved invariants as premises.
public final class Queries {

    /// The result of a safety proof.
    ///
    /// @param state the state of which the premises are true
    /// @param relatedTo returns the premises without the guesses that cannot concern a formula
    /// @param stepsFrom returns the steps of one name from that state
    public record Invariants(
            SymbolicState state,
            List<Premise> premises,
            Function<Term, List<Premise>> relatedTo,
            Function<String, Cases<SymbolicStep>> stepsFrom) {}

    /// Identifies an obligation, apart from the facts that it assumes.
    private record Key(Object subject, String name) {}

    private record Attempt(Key key, Set<Fact> facts, Effort effort) {}

    private final TransitionSystem system;
    private final TemporalClaim claim;
    private final SymbolicState state;
    private final List<Premise> premises;
    private final ObligationSolver solver;
    private final Invariants invariants;
    private final ListMultimap<Key, Set<Fact>> proofs = ArrayListMultimap.create();
    private final Set<Attempt> failedAttempts = new HashSet<>();
    private final Map<Key, IdentityHashMap<SymbolicStep, Term>> violations = new HashMap<>();
    private final List<QueryFolder.Entry> entries = new ArrayList<>();

    public Queries(
            TransitionSystem system,
            TemporalClaim claim,
            Invariants invariants,
            ObligationSolver solver) {
        this.system = system;
        this.claim = claim;
        this.solver = solver;
        this.invariants = invariants;
        state = invariants.state;
        premises = Values.append(invariants.premises, new Premise("on the tuple", claim.applies()));
    }

    TransitionSystem system() {
        return system;
    }

    TemporalClaim claim() {
        return claim;
    }

    SymbolicState state() {
        return state;
    }

    /// Returns the obligations that the solver has discharged.
    public List<QueryFolder.Entry> entries() {
        return List.copyOf(entries);
    }

    /// Returns the formulas whose models are the states with these facts and a further condition.
    List<Term> formulasOf(List<Fact> facts, Term condition) {
        return Values.append(
                Values.concat(ObligationSolver.formulasOf(premises), Values.map(facts, Fact::now)),
                condition);
    }

    boolean refutes(String name, Effort effort, Supplier<Term> violation) {
        return refutes(claim, name, List.of(), effort, violation);
    }

    /// Shows that a condition is false in every reachable state that has the facts.
    ///
    /// @param subject together with the name, identifies the condition
    boolean refutes(
            Object subject,
            String name,
            List<Fact> facts,
            Effort effort,
            Supplier<Term> violation) {
        var attempt = new Attempt(new Key(subject, name), Set.copyOf(facts), effort);
        if (proofs.get(attempt.key).stream().anyMatch(attempt.facts::containsAll)) {
            return true;
        }
        if (failedAttempts.contains(attempt)) {
            return false;
        }

        // A quick query has no sizes. In the others they belong to the goal, so that they are
        // compared.
        var assumed =
                new ArrayList<>(
                        effort == Effort.QUICK
                                ? Values.map(
                                        premises,
                                        it ->
                                                new Premise(
                                                        it.name(),
                                                        Fact.withoutCounting(it.formula())))
                                : premises);
        facts.forEach(it -> assumed.add(new Premise(it.text(), Fact.withoutCounting(it.now()))));
        var counting =
                facts.stream()
                        .filter(_ -> effort != Effort.QUICK)
                        .flatMap(it -> it.now().conjuncts().stream())
                        .filter(Aggregates::occurIn)
                        .toList();
        var goal = and(Failures.attempt(violation).result(), and(counting));
        var title = claim.type().name() + ": " + name;
        var result =
                effort == Effort.MATCHING
                        ? refuteByMatching(title, assumed, goal)
                        : solver.refute(title, assumed, goal, effort);
        if (!result.isProved()) {
            failedAttempts.add(attempt);
            return false;
        }
        if (!goal.isFalse()) {
            entries.add(
                    new QueryFolder.Entry(
                            title,
                            "proved",
                            Values.map(assumed, Premise::name),
                            result.queryFiles()));
        }
        proofs.put(attempt.key, attempt.facts);
        return true;
    }

    /// Tries with full effort to show that a condition is false wherever some premises hold. Returns
    /// the query if it stays open.
    Optional<List<Term>> openQuery(String name, List<Premise> known, Supplier<Term> violation) {
        var goal = Failures.attempt(violation).result();
        if (goal.isFalse()) {
            return Optional.empty();
        }
        var assumed = withInvariants(known, goal);
        var title = claim.type().name() + ": " + name;
        var result = solver.refute(title, assumed, goal, Effort.WITH_OTHER_SEEDS);
        if (!result.isProved()) {
            return Optional.of(Values.append(ObligationSolver.formulasOf(assumed), goal));
        }
        entries.add(
                new QueryFolder.Entry(
                        title, "proved", Values.map(assumed, Premise::name), result.queryFiles()));
        return Optional.empty();
    }

    /// Returns true if a short query shows that no reachable state satisfies these premises.
    boolean excludes(String name, List<Premise> known) {
        return solver.findsContradiction(
                claim.type().name() + ": " + name, withInvariants(known, Terms.TRUE));
    }

    private List<Premise> withInvariants(List<Premise> known, Term goal) {
        var related =
                invariants.relatedTo.apply(and(goal, and(ObligationSolver.formulasOf(known))));
        return Values.concat(Values.append(related, premises.getLast()), known);
    }

    private ObligationSolver.Result refuteByMatching(
            String title, List<Premise> assumed, Term goal) {
        UnaryOperator<Term> weaken =
                it -> Instantiation.restrictTo(claim, Instantiation.expandSmallRanges(it));
        var weakened =
                Values.map(assumed, it -> new Premise(it.name(), weaken.apply(it.formula())));
        var result = solver.refute(title, weakened, weaken.apply(goal), Effort.MATCHING);
        return result.isProved()
                ? result
                : solver.refute(
                        title, assumed, Instantiation.expandSmallRanges(goal), Effort.MATCHING);
    }

    /// Returns the condition that a step can go in a way that satisfies a condition.
    Term anyStep(String stepName, Function<SymbolicStep, Term> condition) {
        return invariants.stepsFrom.apply(stepName).anyMatch(condition);
    }

    /// Shows that a condition is false for each of the steps, as far as the facts allow them.
    boolean noStep(
            Object subject,
            String name,
            List<String> stepNames,
            List<Fact> facts,
            Function<SymbolicStep, Term> violation) {
        var known =
                violations.computeIfAbsent(new Key(subject, name), _ -> new IdentityHashMap<>());
        Function<SymbolicStep, Term> isAllowedViolation =
                step ->
                        Failures.and(
                                known.computeIfAbsent(step, violation),
                                () -> and(Values.map(facts, it -> it.next(step.after()))));
        return stepNames.stream()
                .allMatch(it ->
                        refutes(
                                subject,
                                name + " in " + it,
                                facts,
                                Effort.QUICK,
                                () -> anyStep(it, isAllowedViolation)));
    }
}
