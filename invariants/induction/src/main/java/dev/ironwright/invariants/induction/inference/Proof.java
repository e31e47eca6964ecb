package dev.ironwright.invariants.induction.inference;

import dev.ironwright.invariants.induction.lemma.JavaText;
import dev.ironwright.invariants.induction.lemma.Lemma;
import dev.ironwright.invariants.induction.lemma.LemmaText;
import dev.ironwright.invariants.induction.sample.Sample;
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
final class Proof {
    private final List<Prover> provers;
    private final Set<Lemma> lemmas;
    private final JavaText javaText;
    private final Map<Goal, String> names = new LinkedHashMap<>();
    private final Map<Goal, Set<Goal>> dependenciesByGoal = new LinkedHashMap<>();
    private final Map<Lemma, InferenceOutcome.Breach> counterexamplesByLemma = new HashMap<>();

    /// @param usedNames the names that the model uses
    Proof(List<Prover> provers, Set<Lemma> lemmas, JavaText javaText, Set<String> usedNames) {
        this.provers = List.copyOf(provers);
        this.lemmas = lemmas;
        this.javaText = javaText;
        var takenNames = new HashSet<>(usedNames);
        for (var goal : provers.getFirst().roots()) {
            names.put(goal, goal instanceof Goal.Property(var name) ? name : "(types)");
        }
        for (var lemma : lemmas) {
            names.put(new Goal.Helper(lemma), new LemmaText(lemma).name(takenNames));
        }
    }

    List<Prover> provers() {
        return provers;
    }

    /// Checks every goal again under all lemmas, without relying on cached proofs.
    void verify() {
        for (var prover : provers) {
            for (var goal : names.keySet()) {
                if (prover.problem().solver().solve(prover.query(goal, lemmas))
                        instanceof SolverResult.Found) {
                    throw new IllegalStateException(
                            "the inferred lemmas do not preserve " + names.get(goal));
                }
            }
        }
    }

    /// Computes the dependencies, and a counterexample that each lemma excludes.
    void explain() {
        // If the time runs out, the dependencies that the existing proofs used must suffice.
        names.keySet().forEach(goal -> dependenciesByGoal.put(goal, goalsUsedBy(goal)));
        for (var goal : names.keySet()) {
            var dependencies = new LinkedHashSet<Goal>();
            for (var prover : provers) {
                var otherGoals =
                        names.keySet().stream()
                                .filter(it -> !it.equals(goal) && !(it instanceof Goal.Types))
                                .toList();
                var violation = prover.violation(goal);
                var removableAssumptions =
                        otherGoals.stream()
                                .filter(it -> !dependencies.contains(it))
                                .map(prover::violation)
                                .filter(it -> !it.equals(violation))
                                .distinct()
                                .toList();
                var unsatCore =
                        new HashSet<>(
                                prover.problem()
                                        .solver()
                                        .smallCore(
                                                prover.query(goal, lemmas), removableAssumptions));
                otherGoals.stream()
                        .filter(it -> unsatCore.remove(prover.violation(it)))
                        .forEach(dependencies::add);
            }
            dependenciesByGoal.put(goal, dependencies);
        }
        lemmas.forEach(lemma ->
                counterexampleWithout(lemma)
                        .ifPresent(breach -> counterexamplesByLemma.put(lemma, breach)));
    }

    private Set<Goal> goalsUsedBy(Goal goal) {
        var usedGoals = new LinkedHashSet<>(provers.getFirst().roots());
        provers.forEach(it ->
                it.proof(goal, lemmas)
                        .orElse(lemmas)
                        .forEach(lemma -> usedGoals.add(new Goal.Helper(lemma))));
        usedGoals.removeIf(it -> it.equals(goal) || it instanceof Goal.Types);
        return usedGoals;
    }

    private Optional<InferenceOutcome.Breach> counterexampleWithout(Lemma lemma) {
        var otherLemmas = new LinkedHashSet<>(lemmas);
        otherLemmas.remove(lemma);
        for (var prover : provers) {
            for (var each : dependenciesByGoal.entrySet()) {
                if (each.getValue().contains(new Goal.Helper(lemma))) {
                    var step = prover.counterexample(each.getKey(), otherLemmas);
                    if (step.isPresent()) {
                        return Optional.of(
                                prover.breach(name(each.getKey()), Optional.empty(), step.get()));
                    }
                }
            }
        }
        return Optional.empty();
    }

    private String name(Goal goal) {
        return Objects.requireNonNull(names.get(goal));
    }

    /// Returns the names of the lemmas that are false in a state of a sample.
    List<String> violatedIn(Sample sample) {
        return lemmas.stream()
                .filter(lemma -> sample.find(lemma.violation(sample)).isPresent() || lemma.failed())
                .map(lemma -> name(new Goal.Helper(lemma)))
                .toList();
    }

    InferenceOutcome.Inductive outcome(InferenceOutcome.Evidence evidence) {
        var inferredLemmas = new ArrayList<InferenceOutcome.InferredLemma>();
        var singleCopies = new ArrayList<String>();
        for (var lemma : lemmas) {
            if (lemma.singleCopyOf().isPresent()) {
                singleCopies.add(lemma.singleCopyOf().get().getSimpleName());
                continue;
            }
            var text = new LemmaText(lemma);
            var name = name(new Goal.Helper(lemma));
            inferredLemmas.add(
                    new InferenceOutcome.InferredLemma(
                            name,
                            text.comment(),
                            text.record(name, javaText),
                            Optional.ofNullable(counterexamplesByLemma.get(lemma))));
        }
        var dependencies = new LinkedHashMap<String, List<String>>();
        dependenciesByGoal.forEach((goal, requiredGoals) ->
                dependencies.put(name(goal), requiredGoals.stream().map(this::name).toList()));
        return new InferenceOutcome.Inductive(
                inferredLemmas,
                dependencies,
                singleCopies,
                provers.getFirst().problem().space().derived(),
                evidence);
    }
}
