package dev.ironwright.prover;

import dev.ironwright.protocols.FairOnly;
import dev.ironwright.protocols.Temporal;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.prover.system.SynchronyStart;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// How the liveness claims of a proof rest on each other and on assumptions.
///
/// @param required the claims to prove
record LivenessPlan(Model model, ProofPlans plans, List<ClaimType> required) {

    /// Returns the required claims, each after those of its lemmas that do not rest on it.
    List<ClaimType> inOrder() {
        var ordered = new LinkedHashSet<ClaimType>();
        var visited = new HashSet<ClaimType>();
        required.forEach(it -> addAfterLemmas(it, visited, ordered));
        return ordered.stream().filter(required::contains).toList();
    }

    private void addAfterLemmas(ClaimType claim, Set<ClaimType> visited, Set<ClaimType> ordered) {
        if (visited.add(claim)) {
            lemmasOf(claim).forEach(it -> addAfterLemmas(it, visited, ordered));
            ordered.add(claim);
        }
    }

    /// Returns the liveness claims that a claim names.
    List<ClaimType> lemmasOf(ClaimType claim) {
        return Values.filter(planOf(claim).lemmas(), it -> it.is(Temporal.class));
    }

    /// Returns the lemmas that the required claims name, but that are not to be proved.
    List<ClaimType> unprovedLemmas() {
        return required.stream()
                .flatMap(it -> lemmasOf(it).stream())
                .filter(it -> !required.contains(it))
                .distinct()
                .toList();
    }

    boolean isOnCycle(ClaimType claim) {
        return new LemmaCycles(plans.plansByClaim()).restsOnItself(claim);
    }

    boolean isLemma(ClaimType claim) {
        return required.stream().anyMatch(it -> lemmasOf(it).contains(claim));
    }

    /// Returns the assumptions and the liveness claims that a claim names.
    List<ClaimType> premisesOf(ClaimType claim) {
        var named =
                Values.filter(model.assumptionsOf(claim), it -> planOf(claim).uses(it.record()));
        return Values.concat(named, lemmasOf(claim));
    }

    /// Returns the assumptions of all required claims.
    List<ClaimType> assumptions() {
        return required.stream()
                .flatMap(it -> model.assumptionsOf(it).stream())
                .distinct()
                .toList();
    }

    /// Returns the limits on the fairness that the proof of a claim may use. A lemma must hold under
    /// those of every claim that rests on it.
    List<ClaimType> fairnessLimitsOf(ClaimType claim) {
        return model.claims().stream()
                .filter(it ->
                        it.is(Temporal.class) && plans.withLemmas(List.of(it)).contains(claim))
                .flatMap(it -> model.assumptionsOf(it).stream())
                .filter(it -> it.is(FairOnly.class) || SynchronyStart.isDeclaredBy(it.record()))
                .distinct()
                .toList();
    }

    private ProofPlans.Plan planOf(ClaimType claim) {
        return plans.of(claim).orElse(ProofPlans.Plan.NONE);
    }
}
