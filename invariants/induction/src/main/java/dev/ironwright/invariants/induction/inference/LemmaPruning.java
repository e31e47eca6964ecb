package dev.ironwright.invariants.induction.inference;

import com.google.common.collect.Iterables;

import dev.ironwright.invariants.induction.lemma.BoundedLemma;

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
final class LemmaPruning {
    private static final int MAX_ROUNDS = 15;
    private static final int MAX_SOLVER_FAILURES = 2_000;
    private static final int BASE_LEMMA_WEIGHT = 100;

    private final List<Prover> provers;
    private final List<BoundedLemma> candidateLemmas;
    private final List<LemmaRequirement> requirements = new ArrayList<>();
    private Set<BoundedLemma> keptLemmas;

    /// Preserving the goal requires one of these lemmas.
    private record LemmaRequirement(ProofGoal goal, List<BoundedLemma> alternativeLemmas) {}

    LemmaPruning(List<Prover> provers, Set<BoundedLemma> inductiveLemmas) {
        this.provers = provers;
        candidateLemmas = List.copyOf(inductiveLemmas);
        keptLemmas = inductiveLemmas;
    }

    Set<BoundedLemma> keptLemmas() {
        return keptLemmas;
    }

    void run() {
        dropRedundantLemmas();
        for (int round = 0;
                round < MAX_ROUNDS && keptLemmas.size() < candidateLemmas.size();
                round++) {
            var cheaperLemmas = findCheaperSubset();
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
            for (var lemmaToDrop = lemma; remainingLemmas.remove(lemmaToDrop); ) {
                // The smallest instance refutes most attempts, at a fraction of the cost.
                var closure = ProofClosure.followProofs(provers.subList(0, 1), remainingLemmas);
                closure =
                        closure.unprovedGoal().isEmpty()
                                ? ProofClosure.followProofs(provers, remainingLemmas)
                                : closure;
                if (closure.unprovedGoal().isEmpty()) {
                    keptLemmas = closure.neededLemmas();
                    break;
                }
                addRequirement(closure.unprovedGoal().get());
                if (closure.unprovedGoal().get().goal()
                        instanceof ProofGoal.HelperLemma(var brokenLemma)) {
                    lemmaToDrop = brokenLemma;
                }
            }
        }
    }

    private void addRequirement(ProofClosure.UnprovedGoal unprovedGoal) {
        var space = unprovedGoal.prover().problem().space();
        var excludingLemmas =
                candidateLemmas.stream()
                        .filter(it ->
                                it.violationFormula(space)
                                        .holds(unprovedGoal.step().stateBefore()));
        requirements.add(new LemmaRequirement(unprovedGoal.goal(), excludingLemmas.toList()));
    }

    private boolean isInductive(Set<BoundedLemma> lemmas) {
        int initialRequirementCount = requirements.size();
        for (var prover : provers) {
            for (var goal :
                    Iterables.concat(
                            prover.rootGoals(),
                            Iterables.transform(lemmas, ProofGoal.HelperLemma::new))) {
                prover.findCounterexample(goal, lemmas)
                        .ifPresent(step ->
                                addRequirement(new ProofClosure.UnprovedGoal(prover, goal, step)));
            }
            if (requirements.size() > initialRequirementCount) {
                return false;
            }
        }
        return true;
    }

    private static int weight(BoundedLemma lemma) {
        return BASE_LEMMA_WEIGHT + lemma.cost();
    }

    private Optional<Set<BoundedLemma>> findCheaperSubset() {
        int maxWeight = keptLemmas.stream().mapToInt(LemmaPruning::weight).sum() - 1;
        if (maxWeight < 0) {
            return Optional.empty();
        }
        var chocoModel = new Model();
        var isChosen = chocoModel.boolVarArray(candidateLemmas.size());
        for (var requirement : requirements) {
            chocoModel.addClauses(
                    requirement.alternativeLemmas.stream()
                            .map(lemma -> isChosen[candidateLemmas.indexOf(lemma)])
                            .toArray(BoolVar[]::new),
                    requirement.goal instanceof ProofGoal.HelperLemma(var lemma)
                            ? new BoolVar[] {isChosen[candidateLemmas.indexOf(lemma)]}
                            : new BoolVar[0]);
        }
        var totalWeight = chocoModel.intVar(0, maxWeight, true);
        chocoModel
                .scalar(
                        isChosen,
                        candidateLemmas.stream().mapToInt(LemmaPruning::weight).toArray(),
                        "=",
                        totalWeight)
                .post();
        chocoModel.setObjective(Model.MINIMIZE, totalWeight);
        var solver = chocoModel.getSolver();
        solver.limitFail(MAX_SOLVER_FAILURES);
        Optional<Set<BoundedLemma>> bestSubset = Optional.empty();
        while (solver.solve()) {
            var subset = new LinkedHashSet<>(candidateLemmas);
            subset.removeIf(lemma -> isChosen[candidateLemmas.indexOf(lemma)].getValue() == 0);
            bestSubset = Optional.of(subset);
        }
        return bestSubset;
    }
}
