package dev.ironwright.invariants.induction.solver;

import com.google.common.primitives.Ints;

import dev.ironwright.invariants.induction.budget.Work;
import dev.ironwright.invariants.induction.domain.GlobalStateConverter;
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
    private static final int SPARE_VARIABLE_COUNT = 6_000;

    /// The effort to show that a formula is not needed in a core. A proof from fewer formulas can
    /// take a hundred times as long as the original one.
    private static final int MAX_CONFLICTS_PER_REMOVAL = 1_000;

    private final StateSpace space;
    private final TransitionSet transitions;
    private SatProblem satProblem;
    private StepEncoding encoding;
    private int variableLimit = -1;
    private long callCount;

    StepSolver(StateSpace space, TransitionSet transitions) {
        this.space = space;
        this.transitions = transitions;
        satProblem = new SatProblem();
        encoding = new StepEncoding(space, transitions, satProblem);
    }

    public long callCount() {
        return callCount;
    }

    /// Solves a query. A solution is confirmed by evaluating the query on it.
    public SolverResult solve(SolverQuery query) {
        return solve(query, Long.MAX_VALUE).orElseThrow();
    }

    private Optional<SolverResult> solve(SolverQuery query, long maxConflicts) {
        if (query.goal().isFalse()) {
            return Optional.of(new SolverResult.Unsatisfiable(List.of()));
        }
        discardUnusedClauses();
        callCount++;
        var assumptions = new LinkedHashSet<Integer>();
        assumptions.add(
                query.allowedActions().isPresent()
                        ? -encoding.idleLiteral()
                        : encoding.idleLiteral());
        for (var actionName : TransitionSet.actionNames(space.instance())) {
            if (query.allowedActions()
                    .filter(allowedActions -> !allowedActions.contains(actionName))
                    .isPresent()) {
                assumptions.add(-Objects.requireNonNull(encoding.actionLiterals().get(actionName)));
            }
        }
        assumptions.add(encoding.literalFor(query.goal(), false, true));
        query.excludedFormulas().forEach(formula -> assumptions.add(negationLiteral(formula)));
        if (variableLimit < 0) {
            variableLimit = satProblem.variableCount() * 3 / 2 + SPARE_VARIABLE_COUNT;
        }
        return satProblem
                .solve(Ints.toArray(assumptions), maxConflicts)
                .map(it -> toResult(query, it));
    }

    private SolverResult toResult(SolverQuery query, boolean isSatisfiable) {
        if (isSatisfiable) {
            return new SolverResult.Satisfiable(
                    evaluateInState(query, encoding.solutionState())
                            .orElseThrow(() ->
                                    new IllegalStateException(
                                            "the solver's solution does not satisfy the query")));
        }
        var unsatCore = satProblem.unsatCoreVariables();
        return new SolverResult.Unsatisfiable(
                query.excludedFormulas().stream()
                        .filter(formula -> unsatCore.contains(Math.abs(negationLiteral(formula))))
                        .toList());
    }

    private int negationLiteral(Formula formula) {
        return encoding.literalFor(formula, false, false);
    }

    /// Rebuilds the SAT problem once it has grown too large, because clauses for lemmas that
    /// are no longer in use slow down every solver call.
    private void discardUnusedClauses() {
        if (variableLimit >= 0 && satProblem.variableCount() > variableLimit) {
            satProblem = new SatProblem();
            encoding = new StepEncoding(space, transitions, satProblem);
            variableLimit = -1;
        }
    }

    /// Evaluates a query in one state, without the solver.
    public Optional<FactStep> evaluateInState(SolverQuery query, BitSet state) {
        Work.QUERY_EVALUATION.charge(1);
        return transitions
                .stepsOrState(state, query.allowedActions())
                .filter(step -> step.satisfies(query.goal()))
                .findFirst()
                .filter(_ -> query.admitsState(state));
    }

    /// Returns a subset of `removableFormulas` that keeps an unsatisfiable query unsatisfiable.
    /// It is minimal, except for formulas whose removal makes the query much harder.
    public List<Formula> minimizeUnsatCore(SolverQuery query, List<Formula> removableFormulas) {
        var requiredFormulas =
                query.excludedFormulas().stream()
                        .filter(it -> !removableFormulas.contains(it))
                        .toList();
        var keptFormulas = new ArrayList<>(removableFormulas);
        if (solve(query) instanceof SolverResult.Unsatisfiable(var unsatCore)) {
            keptFormulas.retainAll(unsatCore);
        }
        for (var candidateFormula : List.copyOf(keptFormulas).reversed()) {
            var remainingFormulas =
                    keptFormulas.stream().filter(it -> !it.equals(candidateFormula));
            if (keptFormulas.contains(candidateFormula)
                    && solve(
                                            query.withExclusions(
                                                    Stream.concat(
                                                                    requiredFormulas.stream(),
                                                                    remainingFormulas)
                                                            .toList()),
                                            MAX_CONFLICTS_PER_REMOVAL)
                                    .orElse(null)
                            instanceof SolverResult.Unsatisfiable(var unsatCore)) {
                keptFormulas.retainAll(unsatCore);
            }
        }
        return keptFormulas;
    }

    /// Simplifies a solution: removes packets and resets variables to their initial values, as long
    /// as the same action still satisfies the query.
    public FactStep simplifySolution(SolverQuery query, FactStep solution) {
        var sameActionQuery =
                solution.actionName()
                        .map(actionName -> query.restrictedToActions(Set.of(actionName)))
                        .orElse(query);
        var initialState = initialFacts();
        var simplestStep = solution;
        BitSet stateAtPassStart;
        do {
            stateAtPassStart = simplestStep.stateBefore();
            for (int factId = stateAtPassStart.length();
                    (factId = stateAtPassStart.previousSetBit(factId - 1)) >= 0; ) {
                var simplerState = (BitSet) simplestStep.stateBefore().clone();
                int slot = space.slotOf(factId);
                simplerState.clear(factId);
                if (slot >= 0) {
                    simplerState.set(initialState.nextSetBit(space.firstFactId(slot)));
                } else if (space.factAt(factId) instanceof Packet) {
                    simplerState.clear(factId + 1);
                }
                if (!simplerState.equals(simplestStep.stateBefore())) {
                    simplestStep =
                            evaluateInState(sameActionQuery, simplerState).orElse(simplestStep);
                }
            }
        } while (!simplestStep.stateBefore().equals(stateAtPassStart));
        return simplestStep;
    }

    /// Returns the facts that a simplified solution probably depends on: its packets, the variables
    /// that the step accesses, and those that could not be reset.
    public BitSet essentialFacts(FactStep simplifiedStep) {
        var facts = (BitSet) simplifiedStep.stateBefore().clone();
        var initialState = initialFacts();
        initialState.clear(space.firstFactId(space.slotCount()), space.size());
        facts.andNot(initialState);
        simplifiedStep
                .transition()
                .ifPresent(transition -> transition.factsBefore().forEach(facts::set));
        return facts;
    }

    private BitSet initialFacts() {
        return new GlobalStateConverter(space)
                .toFacts(space.initialStates().getFirst())
                .orElseThrow();
    }
}
