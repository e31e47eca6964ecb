package dev.ironwright.invariants.induction.inference;

import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.induction.lemma.BoundedLemma;
import dev.ironwright.invariants.induction.sample.StateSample;
import dev.ironwright.invariants.induction.solver.SolverResult;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// Presents an inductive set of lemmas: their names, source, dependencies and counterexamples.
final class InductiveProof {
    private final List<Prover> provers;
    private final Set<BoundedLemma> lemmas;
    private final Map<ProofGoal, String> namesByGoal = new LinkedHashMap<>();
    private final Map<ProofGoal, Set<ProofGoal>> dependenciesByGoal = new LinkedHashMap<>();
    private final Map<BoundedLemma, InferenceOutcome.InductionCounterexample>
            counterexamplesByLemma = new HashMap<>();

    /// @param usedNames the names that the model uses
    InductiveProof(List<Prover> provers, Set<BoundedLemma> lemmas, Set<String> usedNames) {
        this.provers = List.copyOf(provers);
        this.lemmas = lemmas;
        var takenNames = new HashSet<>(usedNames);
        for (var goal : provers.getFirst().rootGoals()) {
            namesByGoal.put(goal, goal instanceof ProofGoal.Property(var name) ? name : "(types)");
        }
        var claimName = firstClaimOf(provers.getFirst());
        for (var lemma : lemmas) {
            namesByGoal.put(
                    new ProofGoal.HelperLemma(lemma), lemma.reserveName(claimName, takenNames));
        }
    }

    /// Returns the name after which lemmas are numbered.
    static String firstClaimOf(Prover prover) {
        for (var goal : prover.rootGoals()) {
            if (goal instanceof ProofGoal.Property(var name)) {
                return name;
            }
        }
        return "";
    }

    List<Prover> provers() {
        return provers;
    }

    /// Checks every goal again under all lemmas, without relying on cached proofs.
    void verifyAllGoals() {
        for (var prover : provers) {
            for (var goal : namesByGoal.keySet()) {
                if (prover.problem().solver().solve(prover.inductionQuery(goal, lemmas))
                        instanceof SolverResult.Satisfiable) {
                    throw new IllegalStateException(
                            "the inferred lemmas do not preserve " + namesByGoal.get(goal));
                }
            }
        }
    }

    /// Computes the dependencies, and a counterexample that each lemma excludes.
    void computeDependencies() {
        // If the budget runs out, the dependencies that the existing proofs used must suffice.
        namesByGoal.keySet().forEach(goal -> dependenciesByGoal.put(goal, goalsUsedBy(goal)));
        for (var goal : namesByGoal.keySet()) {
            var dependencies = new LinkedHashSet<ProofGoal>();
            for (var prover : provers) {
                var otherGoals =
                        namesByGoal.keySet().stream()
                                .filter(it ->
                                        !it.equals(goal)
                                                && !(it instanceof ProofGoal.TypeCorrectness))
                                .toList();
                var violation = prover.violationFormula(goal);
                var removableAssumptions =
                        otherGoals.stream()
                                .filter(it -> !dependencies.contains(it))
                                .map(prover::violationFormula)
                                .filter(it -> !it.equals(violation))
                                .distinct()
                                .toList();
                var query = prover.inductionQuery(goal, lemmas);
                var knownAssumptions =
                        query.excludedFormulas().stream()
                                .filter(it -> !removableAssumptions.contains(it))
                                .toList();
                // Minimization keeps an assumption that merely makes the query easier.
                if (prover.problem().solver().solve(query.withExclusions(knownAssumptions))
                        instanceof SolverResult.Unsatisfiable) {
                    continue;
                }
                var unsatCore =
                        new HashSet<>(
                                prover.problem()
                                        .solver()
                                        .minimizeUnsatCore(query, removableAssumptions));
                otherGoals.stream()
                        .filter(it -> unsatCore.remove(prover.violationFormula(it)))
                        .forEach(dependencies::add);
            }
            dependenciesByGoal.put(goal, dependencies);
        }
        lemmas.forEach(lemma ->
                counterexampleWithout(lemma)
                        .ifPresent(counterexample ->
                                counterexamplesByLemma.put(lemma, counterexample)));
    }

    private Set<ProofGoal> goalsUsedBy(ProofGoal goal) {
        var usedGoals = new LinkedHashSet<>(provers.getFirst().rootGoals());
        provers.forEach(it ->
                it.cachedProof(goal, lemmas)
                        .orElse(lemmas)
                        .forEach(lemma -> usedGoals.add(new ProofGoal.HelperLemma(lemma))));
        usedGoals.removeIf(it -> it.equals(goal) || it instanceof ProofGoal.TypeCorrectness);
        return usedGoals;
    }

    private Optional<InferenceOutcome.InductionCounterexample> counterexampleWithout(
            BoundedLemma lemma) {
        var otherLemmas = new LinkedHashSet<>(lemmas);
        otherLemmas.remove(lemma);
        for (var prover : provers) {
            for (var goalDependencies : dependenciesByGoal.entrySet()) {
                if (goalDependencies.getValue().contains(new ProofGoal.HelperLemma(lemma))) {
                    var step = prover.findCounterexample(goalDependencies.getKey(), otherLemmas);
                    if (step.isPresent()) {
                        return Optional.of(
                                prover.toCounterexample(
                                        goalName(goalDependencies.getKey()),
                                        Optional.empty(),
                                        step.get()));
                    }
                }
            }
        }
        return Optional.empty();
    }

    private String goalName(ProofGoal goal) {
        return Objects.requireNonNull(namesByGoal.get(goal));
    }

    /// Evaluates the lemmas in the states of a sample.
    InferenceOutcome.Exploration validateIn(StateSample sample, FalseLemmas falseLemmas) {
        var violatedNames = new ArrayList<String>();
        Optional<Trace> trace = Optional.empty();
        for (var lemma : lemmas) {
            var stateIndex = falseLemmas.findViolation(lemma, sample);
            var name = goalName(new ProofGoal.HelperLemma(lemma));
            if (stateIndex.isPresent() && trace.isEmpty()) {
                trace = Optional.of(sample.traceTo(stateIndex.getAsInt()));
                violatedNames.addFirst(name);
            } else if (stateIndex.isPresent() || lemma.hasEvaluationError()) {
                violatedNames.add(name);
            }
        }
        return InferenceOutcome.Exploration.of(sample, violatedNames, trace);
    }

    InferenceOutcome.Inductive toOutcome(InferenceOutcome.Evidence evidence) {
        var inferredLemmas = new ArrayList<InferenceOutcome.InferredLemma>();
        var singleCopyMessages = new ArrayList<String>();
        for (var lemma : lemmas) {
            if (lemma.singleCopyMessageType().isPresent()) {
                singleCopyMessages.add(lemma.singleCopyMessageType().get().getSimpleName());
                continue;
            }
            var name = goalName(new ProofGoal.HelperLemma(lemma));
            inferredLemmas.add(
                    new InferenceOutcome.InferredLemma(
                            name,
                            lemma.comment(),
                            lemma.recordSource(name),
                            Optional.ofNullable(counterexamplesByLemma.get(lemma))));
        }
        var dependencies = new LinkedHashMap<String, List<String>>();
        dependenciesByGoal.forEach((goal, requiredGoals) ->
                dependencies.put(
                        goalName(goal), requiredGoals.stream().map(this::goalName).toList()));
        return new InferenceOutcome.Inductive(
                inferredLemmas,
                dependencies,
                singleCopyMessages,
                provers.getFirst().problem().space().derivedDomains(),
                evidence,
                Set.of());
    }
}
