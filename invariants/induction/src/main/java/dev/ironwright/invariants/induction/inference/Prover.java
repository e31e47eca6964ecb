package dev.ironwright.invariants.induction.inference;

import dev.ironwright.invariants.induction.budget.InductionLimits;
import dev.ironwright.invariants.induction.counterexample.CounterexampleReplayer;
import dev.ironwright.invariants.induction.domain.InductionException;
import dev.ironwright.invariants.induction.domain.ObservedValues;
import dev.ironwright.invariants.induction.formula.Formula;
import dev.ironwright.invariants.induction.lemma.Lemma;
import dev.ironwright.invariants.induction.moves.Escape;
import dev.ironwright.invariants.induction.moves.FactStep;
import dev.ironwright.invariants.induction.solver.InductionProblem;
import dev.ironwright.invariants.induction.solver.Query;
import dev.ironwright.invariants.induction.solver.SolverResult;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Proves goals for one instance, and caches the lemmas that each proof used.
final class Prover {
    private final Instance instance;
    private final ObservedValues observedValues;
    private final InductionLimits limits;
    private final List<String> properties;
    private final Map<Goal, List<Set<Lemma>>> proofs = new HashMap<>();
    private InductionProblem problem;
    private int wideningCount;

    /// @throws InductionException if the instance is too large, or a property is unsupported
    Prover(
            InductionProblem problem,
            ObservedValues observedValues,
            InductionLimits limits,
            List<String> properties) {
        this.observedValues = observedValues;
        this.limits = limits;
        this.properties = properties;
        this.problem = requireSupportedProperties(problem);
        instance = problem.space().instance();
    }

    private InductionProblem requireSupportedProperties(InductionProblem candidate) {
        for (var name : properties) {
            if (candidate.violation(name).isEmpty()) {
                throw new InductionException(candidate.refusal(name));
            }
        }
        return candidate;
    }

    InductionProblem problem() {
        return problem;
    }

    /// Returns the goals that must be preserved whatever the lemmas are.
    List<Goal> roots() {
        return Stream.<Goal>concat(
                        properties.stream().map(Goal.Property::new), Stream.of(new Goal.Types()))
                .toList();
    }

    Formula violation(Goal goal) {
        return switch (goal) {
            case Goal.Property(var name) -> problem.violation(name).orElseThrow();
            case Goal.Helper(var lemma) -> lemma.violation(problem.space());
            case Goal.Types _ -> Formula.ESCAPES;
        };
    }

    Query query(Goal goal, Collection<Lemma> lemmas) {
        var assumedFalse = new ArrayList<>(problem.constraints());
        properties.forEach(name -> assumedFalse.add(violation(new Goal.Property(name))));
        lemmas.forEach(lemma -> assumedFalse.add(lemma.violation(problem.space())));
        var violation = violation(goal);
        return problem.step(
                assumedFalse, goal instanceof Goal.Types ? violation : Formula.next(violation));
    }

    /// Returns the lemmas of a known proof that uses only the given ones.
    Optional<Set<Lemma>> proof(Goal goal, Set<Lemma> lemmas) {
        return proofs.getOrDefault(goal, List.of()).reversed().stream()
                .filter(lemmas::containsAll)
                .findFirst();
    }

    /// Returns a simplified step that breaks a goal although the properties and lemmas hold before.
    Optional<FactStep> counterexample(Goal goal, Set<Lemma> lemmas) {
        if (proof(goal, lemmas).isPresent()) {
            return Optional.empty();
        }
        var query =
                query(goal, lemmas.stream().sorted(Comparator.comparingInt(Lemma::cost)).toList());
        return switch (problem.solver().solve(query)) {
            case SolverResult.Found(var step) ->
                    Optional.of(problem.solver().simplify(query, step));
            case SolverResult.Impossible(var unsatCore) -> {
                var formulas = new HashSet<>(unsatCore);
                var usedLemmas = new LinkedHashSet<>(lemmas);
                usedLemmas.removeIf(lemma -> !formulas.remove(lemma.violation(problem.space())));
                proofs.computeIfAbsent(goal, _ -> new ArrayList<>()).add(usedLemmas);
                yield Optional.empty();
            }
        };
    }

    void forgetProofs() {
        proofs.clear();
    }

    int widenings() {
        return wideningCount;
    }

    /// Enlarges the derived domains by the values that steps produce.
    ///
    /// @return false if there are none, or if the domains would become too large
    boolean widen(Set<Lemma> lemmas) {
        wideningCount++;
        if (!problem.widen(query(new Goal.Types(), lemmas).excluded())) {
            return false;
        }
        try {
            problem =
                    requireSupportedProperties(
                            InductionProblem.fitting(instance, observedValues, limits));
        } catch (InductionException _) {
            return false;
        }
        forgetProofs();
        return true;
    }

    InferenceOutcome.Breach breach(String claim, Optional<String> lemma, FactStep step) {
        return new InferenceOutcome.Breach(
                instance,
                claim,
                lemma,
                step.action().orElseThrow(),
                new CounterexampleReplayer(problem.space()).trace(step),
                step.escape().map(Escape::description));
    }
}
