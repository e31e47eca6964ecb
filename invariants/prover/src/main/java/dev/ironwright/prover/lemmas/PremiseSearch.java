package dev.ironwright.prover.lemmas;

import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.protocols.Values;
import dev.ironwright.prover.lemmas.ProofGraph.Node;
import dev.ironwright.prover.lemmas.ProofGraph.Obligation;
import dev.ironwright.prover.logic.Interpretation;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.solver.Answer;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Finds few premises that leave an obligation no counterexample in a scope. A premise reaches
/// the solver only once a counterexample has violated it.
final class PremiseSearch {
    private static final int PREMISES_PER_ROUND = 4;
    private static final int CONFLICTS = 1_000;

    private final Obligation obligation;
    private final Scope scope;
    private final List<Term> assumptions;
    private final int goal;

    PremiseSearch(
            Obligation obligation, Scope scope, List<Term> assumptions, Set<Term> symmetricSizes) {
        this.obligation = obligation;
        this.scope = scope;
        this.assumptions = assumptions;
        goal = obligation.wireIn(scope, symmetricSizes);
    }

    /// Returns sufficient premises from among the candidates, if a short search finds them.
    Optional<List<Node>> among(List<Node> start, List<Node> candidates) {
        return find(start, candidates, Optional.empty());
    }

    /// Returns sufficient premises, or those with which the solver gave up. Counterexamples are
    /// found much sooner than refutations, so such an obligation is left to Z3.
    ///
    /// @param candidates the possible premises, best first
    /// @param learner returns a further candidate that a state violates
    Optional<List<Node>> find(
            List<Node> start,
            List<Node> candidates,
            Optional<Function<Interpretation, Optional<Node>>> learner) {
        if (goal == Circuit.FALSE) {
            return Optional.of(start);
        }
        var allowed = new ArrayList<>(Values.filter(candidates, obligation::mayAssume));
        var solver = newSolver();
        var assumed = new ArrayList<>(start);
        while (true) {
            var answer = solve(solver, assumed, conflictLimit(learner.isPresent()));

            if (answer == Answer.UNKNOWN) {
                obligation.markHard();
                return learner.map(
                        _ -> withoutIdlePremises(start, Values.filter(allowed, assumed::contains)));
            }
            if (answer == Answer.UNSAT) {
                boolean isKnown = assumed.equals(start) && obligation.passedCount() > 0;
                return Optional.of(
                        isKnown
                                ? start
                                : minimized(
                                        solver,
                                        coreOf(solver, Values.filter(allowed, assumed::contains)),
                                        obligation.passedCount() > 0 ? start : List.of()));
            }
            if (assumed.addAll(violated(allowed, PREMISES_PER_ROUND))) {
                continue;
            }
            if (learner.isEmpty()) {
                return Optional.empty();
            }
            solver.shrink(wiresOf(assumed), scope.state().presences());
            if (!assumed.addAll(violated(allowed, PREMISES_PER_ROUND))) {
                var state = scope.state().current();
                assert state.satisfies(obligation.violation())
                        : "the circuit agrees with its formula";
                var lemma = learner.get().apply(state);
                if (lemma.isEmpty()) {
                    return Optional.empty();
                }
                allowed.add(lemma.get());
                assumed.add(lemma.get());
            }
        }
    }

    private int conflictLimit(boolean learns) {
        return learns ? (obligation.passedCount() == 0 ? 4 : 2) * CONFLICTS : CONFLICTS;
    }

    private CircuitSolver newSolver() {
        var solver = new CircuitSolver(scope.circuit());
        assumptions.forEach(it -> solver.require(scope.wire(it)));
        solver.require(goal);
        if (obligation.assumesOwnNode()) {
            solver.require(obligation.node.wireIn(scope));
        }
        return solver;
    }

    private List<Integer> wiresOf(List<Node> nodes) {
        return Values.map(nodes, it -> it.wireIn(scope));
    }

    private Answer solve(CircuitSolver solver, List<Node> assumed, int maxConflicts) {
        HangGuard.checkDeadline();
        return solver.solve(wiresOf(assumed), maxConflicts);
    }

    private List<Node> violated(List<Node> nodes, int limit) {
        return nodes.stream()
                .filter(it -> !scope.circuit().isTrue(it.wireIn(scope)))
                .limit(limit)
                .toList();
    }

    private List<Node> coreOf(CircuitSolver solver, List<Node> assumed) {
        return Values.filter(assumed, it -> solver.isInCore(it.wireIn(scope)));
    }

    /// @param fixed the premises that an earlier scope needs
    private List<Node> minimized(CircuitSolver solver, List<Node> core, List<Node> fixed) {
        var kept = Values.filter(core, it -> !fixed.contains(it));
        var doubtful = Values.filter(kept, it -> !it.isGuess());
        if (!doubtful.isEmpty() && kept.size() > 1) {
            for (var node : doubtful.reversed()) {
                var rest = Values.filter(kept, it -> !it.equals(node));
                if (kept.contains(node)
                        && solve(solver, Values.concat(fixed, rest), CONFLICTS) == Answer.UNSAT) {
                    kept = coreOf(solver, rest);
                }
            }
        }
        return Values.concat(fixed, kept);
    }

    /// Without a refutation, keeps each premise after which the solver finds no more states.
    private List<Node> withoutIdlePremises(List<Node> start, List<Node> assumed) {
        var solver = newSolver();
        var kept = new ArrayList<>(start);
        while (kept.size() < assumed.size() && solve(solver, kept, 2 * CONFLICTS) == Answer.SAT) {
            var trial = new ArrayList<>(kept);
            do {
                if (!trial.addAll(violated(assumed, 1))) {
                    return assumed;
                }
            } while (solve(solver, trial, CONFLICTS / 2) == Answer.SAT);
            kept.add(trial.getLast());
        }
        return kept;
    }
}
