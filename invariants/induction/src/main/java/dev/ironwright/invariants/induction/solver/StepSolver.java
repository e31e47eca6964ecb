package dev.ironwright.invariants.induction.solver;

import com.google.common.primitives.Ints;

import dev.ironwright.invariants.induction.domain.GlobalStates;
import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.invariants.induction.formula.Formula;
import dev.ironwright.invariants.induction.moves.FactStep;
import dev.ironwright.invariants.induction.moves.TransitionSet;
import dev.ironwright.protocols.Packet;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Answers queries about the steps of one instance with a single incremental SAT problem.
public final class StepSolver {
    private static final int SPARE_VARIABLES = 6_000;

    /// The effort to show that a formula is not needed in a core. A proof from fewer formulas can
    /// take a hundred times as long as the original one.
    private static final int CONFLICTS_PER_REMOVAL = 1_000;

    private final StateSpace space;
    private final TransitionSet transitions;
    private Clauses clauses;
    private StepEncoding encoding;
    private int variableLimit = -1;
    private long callCount;

    StepSolver(StateSpace space, TransitionSet transitions) {
        this.space = space;
        this.transitions = transitions;
        clauses = new Clauses();
        encoding = new StepEncoding(space, transitions, clauses);
    }

    public long calls() {
        return callCount;
    }

    /// Solves a query. A solution is confirmed by evaluating the query on it.
    public SolverResult solve(Query query) {
        return solve(query, Long.MAX_VALUE).orElseThrow();
    }

    private Optional<SolverResult> solve(Query query, long maxConflicts) {
        if (query.goal().isFalse()) {
            return Optional.of(new SolverResult.Impossible(List.of()));
        }
        discardUnusedClauses();
        callCount++;
        var assumptions = new LinkedHashSet<Integer>();
        assumptions.add(query.actions().isPresent() ? -encoding.idle() : encoding.idle());
        for (var action : TransitionSet.actions(space.instance())) {
            if (query.actions()
                    .filter(allowedActions -> !allowedActions.contains(action))
                    .isPresent()) {
                assumptions.add(-Objects.requireNonNull(encoding.actions().get(action)));
            }
        }
        assumptions.add(encoding.literal(query.goal(), false, true));
        query.excluded().forEach(formula -> assumptions.add(negation(formula)));
        if (variableLimit < 0) {
            variableLimit = clauses.variables() * 3 / 2 + SPARE_VARIABLES;
        }
        return clauses.solve(Ints.toArray(assumptions), maxConflicts)
                .map(it -> toResult(query, it));
    }

    private SolverResult toResult(Query query, boolean satisfiable) {
        if (satisfiable) {
            return new SolverResult.Found(
                    evaluate(query, encoding.solution())
                            .orElseThrow(() ->
                                    new IllegalStateException(
                                            "the solver's solution does not satisfy the query")));
        }
        var core = clauses.core();
        return new SolverResult.Impossible(
                query.excluded().stream()
                        .filter(formula -> core.contains(Math.abs(negation(formula))))
                        .toList());
    }

    private int negation(Formula formula) {
        return encoding.literal(formula, false, false);
    }

    /// Rebuilds the SAT problem once it has grown too large, because clauses for lemmas that
    /// are no longer in use slow down every solver call.
    private void discardUnusedClauses() {
        if (variableLimit >= 0 && clauses.variables() > variableLimit) {
            clauses = new Clauses();
            encoding = new StepEncoding(space, transitions, clauses);
            variableLimit = -1;
        }
    }

    /// Evaluates a query in one state, without the solver.
    public Optional<FactStep> evaluate(Query query, BitSet state) {
        return transitions
                .stepsOrState(state, query.actions())
                .filter(step -> step.satisfies(query.goal()))
                .findFirst()
                .filter(_ -> query.admits(state));
    }

    /// Returns a subset of `removable` that keeps an unsatisfiable query unsatisfiable. It is
    /// minimal, except for formulas whose removal makes the query much harder.
    public List<Formula> smallCore(Query query, List<Formula> removable) {
        var requiredFormulas =
                query.excluded().stream().filter(it -> !removable.contains(it)).toList();
        var keptFormulas = new ArrayList<>(removable);
        if (solve(query) instanceof SolverResult.Impossible(var core)) {
            keptFormulas.retainAll(core);
        }
        for (var candidate : List.copyOf(keptFormulas).reversed()) {
            var remainingFormulas = keptFormulas.stream().filter(it -> !it.equals(candidate));
            if (keptFormulas.contains(candidate)
                    && solve(
                                            query.excluding(
                                                    Stream.concat(
                                                                    requiredFormulas.stream(),
                                                                    remainingFormulas)
                                                            .toList()),
                                            CONFLICTS_PER_REMOVAL)
                                    .orElse(null)
                            instanceof SolverResult.Impossible(var core)) {
                keptFormulas.retainAll(core);
            }
        }
        return keptFormulas;
    }

    /// Simplifies a solution: removes packets and resets variables to their initial values, as long
    /// as the same action still satisfies the query.
    public FactStep simplify(Query query, FactStep solution) {
        var sameActionQuery =
                solution.action().map(action -> query.by(Set.of(action))).orElse(query);
        var initial = initialFacts();
        var best = solution;
        BitSet start;
        do {
            start = best.before();
            for (int fact = start.length(); (fact = start.previousSetBit(fact - 1)) >= 0; ) {
                var simplerState = (BitSet) best.before().clone();
                int slot = space.slotOf(fact);
                simplerState.clear(fact);
                if (slot >= 0) {
                    simplerState.set(initial.nextSetBit(space.first(slot)));
                } else if (space.fact(fact) instanceof Packet) {
                    simplerState.clear(fact + 1);
                }
                if (!simplerState.equals(best.before())) {
                    best = evaluate(sameActionQuery, simplerState).orElse(best);
                }
            }
        } while (!best.before().equals(start));
        return best;
    }

    /// Returns the facts that a simplified solution probably depends on: its packets, the variables
    /// that the step accesses, and those that could not be reset.
    public BitSet essentialFacts(FactStep simplifiedStep) {
        var facts = (BitSet) simplifiedStep.before().clone();
        var initial = initialFacts();
        initial.clear(space.first(space.slots()), space.size());
        facts.andNot(initial);
        simplifiedStep.move().ifPresent(move -> move.before().forEach(facts::set));
        return facts;
    }

    private BitSet initialFacts() {
        return new GlobalStates(space).facts(space.initial().getFirst()).orElseThrow();
    }
}
