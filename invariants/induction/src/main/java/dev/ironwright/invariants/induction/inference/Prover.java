package dev.ironwright.invariants.induction.inference;

import dev.ironwright.invariants.induction.budget.InductionLimits;
import dev.ironwright.invariants.induction.counterexample.CounterexampleReplayer;
import dev.ironwright.invariants.induction.domain.InductionException;
import dev.ironwright.invariants.induction.domain.ObservedValues;
import dev.ironwright.invariants.induction.formula.Formula;
import dev.ironwright.invariants.induction.lemma.BoundedLemma;
import dev.ironwright.invariants.induction.moves.DomainViolation;
import dev.ironwright.invariants.induction.moves.FactStep;
import dev.ironwright.invariants.induction.solver.InductionProblem;
import dev.ironwright.invariants.induction.solver.SolverQuery;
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
    private final List<String> propertyNames;
    private final Map<ProofGoal, List<Set<BoundedLemma>>> proofsByGoal = new HashMap<>();
    private InductionProblem problem;
    private int wideningCount;

    /// @throws InductionException if the instance is too large, or a property is unsupported
    Prover(
            InductionProblem problem,
            ObservedValues observedValues,
            InductionLimits limits,
            List<String> propertyNames) {
        this.observedValues = observedValues;
        this.limits = limits;
        this.propertyNames = propertyNames;
        this.problem = requireSupportedProperties(problem);
        instance = problem.space().instance();
    }

    private InductionProblem requireSupportedProperties(InductionProblem candidateProblem) {
        for (var name : propertyNames) {
            if (candidateProblem.violationFormula(name).isEmpty()) {
                throw new InductionException(candidateProblem.unsupportedReason(name));
            }
        }
        return candidateProblem;
    }

    InductionProblem problem() {
        return problem;
    }

    /// Returns the goals that must be preserved whatever the lemmas are.
    List<ProofGoal> rootGoals() {
        return Stream.<ProofGoal>concat(
                        propertyNames.stream().map(ProofGoal.Property::new),
                        Stream.of(new ProofGoal.TypeCorrectness()))
                .toList();
    }

    Formula violationFormula(ProofGoal goal) {
        return switch (goal) {
            case ProofGoal.Property(var name) -> problem.violationFormula(name).orElseThrow();
            case ProofGoal.HelperLemma(var lemma) -> lemma.violationFormula(problem.space());
            case ProofGoal.TypeCorrectness _ -> Formula.LEAVES_DOMAINS;
        };
    }

    SolverQuery inductionQuery(ProofGoal goal, Collection<BoundedLemma> lemmas) {
        var excludedFormulas = new ArrayList<>(problem.constraintViolations());
        propertyNames.forEach(
                name -> excludedFormulas.add(violationFormula(new ProofGoal.Property(name))));
        lemmas.forEach(lemma -> excludedFormulas.add(lemma.violationFormula(problem.space())));
        var violation = violationFormula(goal);
        return problem.stepQuery(
                excludedFormulas,
                goal instanceof ProofGoal.TypeCorrectness
                        ? violation
                        : Formula.inNextState(violation));
    }

    /// Returns the lemmas of a known proof that uses only the given ones.
    Optional<Set<BoundedLemma>> cachedProof(ProofGoal goal, Set<BoundedLemma> lemmas) {
        return proofsByGoal.getOrDefault(goal, List.of()).reversed().stream()
                .filter(lemmas::containsAll)
                .findFirst();
    }

    /// Returns a simplified step that breaks a goal although the properties and lemmas hold before.
    Optional<FactStep> findCounterexample(ProofGoal goal, Set<BoundedLemma> lemmas) {
        if (cachedProof(goal, lemmas).isPresent()) {
            return Optional.empty();
        }
        var query =
                inductionQuery(
                        goal,
                        lemmas.stream()
                                .sorted(Comparator.comparingInt(BoundedLemma::cost))
                                .toList());
        return switch (problem.solver().solve(query)) {
            case SolverResult.Satisfiable(var step) ->
                    Optional.of(problem.solver().simplifySolution(query, step));
            case SolverResult.Unsatisfiable(var unsatCore) -> {
                var coreFormulas = new HashSet<>(unsatCore);
                var usedLemmas = new LinkedHashSet<>(lemmas);
                usedLemmas.removeIf(
                        lemma -> !coreFormulas.remove(lemma.violationFormula(problem.space())));
                proofsByGoal.computeIfAbsent(goal, _ -> new ArrayList<>()).add(usedLemmas);
                yield Optional.empty();
            }
        };
    }

    void forgetProofs() {
        proofsByGoal.clear();
    }

    int wideningCount() {
        return wideningCount;
    }

    /// Enlarges the derived domains by the values that steps produce.
    ///
    /// @return false if there are none, or if the domains would become too large
    boolean widenDomains(Set<BoundedLemma> lemmas) {
        wideningCount++;
        if (!problem.widenDomains(
                inductionQuery(new ProofGoal.TypeCorrectness(), lemmas).excludedFormulas())) {
            return false;
        }
        try {
            problem =
                    requireSupportedProperties(
                            InductionProblem.withLargestDomains(instance, observedValues, limits));
        } catch (InductionException _) {
            return false;
        }
        forgetProofs();
        return true;
    }

    InferenceOutcome.InductionCounterexample toCounterexample(
            String claimName, Optional<String> lemmaDescription, FactStep step) {
        return new InferenceOutcome.InductionCounterexample(
                instance,
                claimName,
                lemmaDescription,
                step.actionName().orElseThrow(),
                new CounterexampleReplayer(problem.space()).toTrace(step),
                step.domainViolation().map(DomainViolation::description));
    }
}
