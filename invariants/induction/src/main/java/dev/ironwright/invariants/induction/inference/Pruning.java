package dev.ironwright.invariants.induction.inference;

import com.google.common.collect.Iterables;

import dev.ironwright.invariants.induction.lemma.Lemma;

import org.chocosolver.solver.Model;
import org.chocosolver.solver.variables.BoolVar;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Removes lemmas from an inductive set. The set remains inductive if this is interrupted.
///
/// Lemmas are first dropped one at a time, the most complex first. That leaves a set from which
/// none can be removed, but a different subset may be smaller. Choco therefore picks a cheaper
/// subset that excludes all counterexamples seen so far, and the SAT solver either confirms it or
/// finds further counterexamples.
final class Pruning {
    private static final int MAX_ROUNDS = 15;
    private static final int MAX_SOLVER_FAILURES = 2_000;
    private static final int COST_OF_A_LEMMA = 400;

    private final List<Prover> provers;
    private final List<Lemma> candidates;
    private final List<Requirement> requirements = new ArrayList<>();
    private Set<Lemma> keptLemmas;

    /// Preserving the goal requires one of these lemmas.
    private record Requirement(Goal goal, List<Lemma> alternatives) {}

    Pruning(List<Prover> provers, Set<Lemma> inductiveLemmas) {
        this.provers = provers;
        candidates = List.copyOf(inductiveLemmas);
        keptLemmas = inductiveLemmas;
    }

    Set<Lemma> kept() {
        return keptLemmas;
    }

    void run() {
        dropRedundantLemmas();
        for (int round = 0; round < MAX_ROUNDS && keptLemmas.size() < candidates.size(); round++) {
            var cheaperLemmas = cheaperSubset();
            if (cheaperLemmas.isEmpty()) {
                return;
            }
            if (isInductive(cheaperLemmas.get())) {
                keptLemmas = cheaperLemmas.get();
                dropRedundantLemmas();
            }
        }
    }

    private void dropRedundantLemmas() {
        for (var lemma :
                keptLemmas.stream().sorted(Comparator.comparingInt(it -> -it.cost())).toList()) {
            var remainingLemmas = new LinkedHashSet<>(keptLemmas);
            // A lemma that only supported the dropped one, or depended on it, may go as well.
            for (var next = lemma; remainingLemmas.remove(next); ) {
                // The smallest instance refutes most attempts, at a fraction of the cost.
                var closure = Closure.of(provers.subList(0, 1), remainingLemmas);
                closure = closure.open().isEmpty() ? Closure.of(provers, remainingLemmas) : closure;
                if (closure.open().isEmpty()) {
                    keptLemmas = closure.needed();
                    break;
                }
                addRequirement(closure.open().get());
                if (closure.open().get().goal() instanceof Goal.Helper(var brokenLemma)) {
                    next = brokenLemma;
                }
            }
        }
    }

    private void addRequirement(Closure.Open unprovedGoal) {
        var space = unprovedGoal.prover().problem().space();
        var excludingLemmas =
                candidates.stream()
                        .filter(it -> it.violation(space).holds(unprovedGoal.step().before()));
        requirements.add(new Requirement(unprovedGoal.goal(), excludingLemmas.toList()));
    }

    private boolean isInductive(Set<Lemma> lemmas) {
        int knownRequirements = requirements.size();
        for (var prover : provers) {
            for (var goal :
                    Iterables.concat(
                            prover.roots(), Iterables.transform(lemmas, Goal.Helper::new))) {
                prover.counterexample(goal, lemmas)
                        .ifPresent(step -> addRequirement(new Closure.Open(prover, goal, step)));
            }
            if (requirements.size() > knownRequirements) {
                return false;
            }
        }
        return true;
    }

    private static int weight(Lemma lemma) {
        return COST_OF_A_LEMMA + lemma.cost();
    }

    private Optional<Set<Lemma>> cheaperSubset() {
        int limit = keptLemmas.stream().mapToInt(Pruning::weight).sum() - 1;
        if (limit < 0) {
            return Optional.empty();
        }
        var model = new Model();
        var isChosen = model.boolVarArray(candidates.size());
        for (var requirement : requirements) {
            model.addClauses(
                    requirement.alternatives.stream()
                            .map(lemma -> isChosen[candidates.indexOf(lemma)])
                            .toArray(BoolVar[]::new),
                    requirement.goal instanceof Goal.Helper(var lemma)
                            ? new BoolVar[] {isChosen[candidates.indexOf(lemma)]}
                            : new BoolVar[0]);
        }
        var totalWeight = model.intVar(0, limit, true);
        model.scalar(
                        isChosen,
                        candidates.stream().mapToInt(Pruning::weight).toArray(),
                        "=",
                        totalWeight)
                .post();
        model.setObjective(Model.MINIMIZE, totalWeight);
        var solver = model.getSolver();
        solver.limitFail(MAX_SOLVER_FAILURES);
        Optional<Set<Lemma>> best = Optional.empty();
        while (solver.solve()) {
            var subset = new LinkedHashSet<>(candidates);
            subset.removeIf(lemma -> isChosen[candidates.indexOf(lemma)].getValue() == 0);
            best = Optional.of(subset);
        }
        return best;
    }
}
