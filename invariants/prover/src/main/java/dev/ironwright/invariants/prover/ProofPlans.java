package dev.ironwright.invariants.prover;

import dev.ironwright.invariants.prover.system.SymbolicClaim;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.Theorem;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.Model;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// The [Proof] and [Theorem] annotations of a model.
///
/// @param actionLemmas the invariants that keep actions from throwing
/// @param theorem the claims that are proved by default, or empty for all safety claims
record ProofPlans(
        Map<ClaimType, Plan> plansByClaim,
        List<ClaimType> actionLemmas,
        List<ClaimType> theorem,
        boolean allowsAnyClock) {

    /// The declared lemmas of a claim.
    ///
    /// @param isImplication whether they imply it in the same state
    record Plan(List<ClaimType> lemmas, boolean isImplication) {}

    /// Reads the annotations.
    ///
    /// @param proofOnlyClasses the model's classes that the protocol may not contain
    /// @throws dev.ironwright.protocols.model.MistakeException if they are malformed
    static ProofPlans of(Model model, List<Class<?>> proofOnlyClasses) {
        var owners = new LinkedHashSet<>(Values.prepend(model.type(), proofOnlyClasses));
        model.claims().forEach(claim -> owners.add(claim.record()));
        model.actions().forEach(action -> owners.add(action.record()));
        var actionLemmas = new ArrayList<ClaimType>();
        var plans = new LinkedHashMap<ClaimType, Plan>();
        for (var owner : owners) {
            for (var proof : owner.getAnnotationsByType(Proof.class)) {
                var subject = proof.of() == void.class ? owner : proof.of();
                if (Action.class.isAssignableFrom(subject)) {
                    actionLemmas.addAll(lemmasOf(model, proof.uses(), owner));
                    continue;
                }
                var claim = claimOf(model, subject, owner);
                if (plans.put(claim, planOf(model, claim, proof, owner)) != null) {
                    throw Mistake.malformed(
                            owner, claim.name() + " has two @Proof annotations", "Merge them.");
                }
            }
        }
        plans.keySet().forEach(claim -> requireAcyclic(plans, List.of(claim)));

        owners.removeIf(it -> !it.isAnnotationPresent(Theorem.class));
        if (owners.isEmpty()) {
            return new ProofPlans(plans, actionLemmas, List.of(), false);
        }
        var owner = owners.getLast();
        if (owners.size() > 1) {
            throw Mistake.malformed(owner, "the model has two @Theorem annotations", "Merge them.");
        }
        var theorem = Objects.requireNonNull(owner.getAnnotation(Theorem.class));
        return new ProofPlans(
                plans,
                actionLemmas,
                Arrays.stream(theorem.value()).map(it -> claimOf(model, it, owner)).toList(),
                theorem.anyClock());
    }

    private static ClaimType claimOf(Model model, Class<?> type, Class<?> owner) {
        return model.claims().stream()
                .filter(it -> it.record() == type)
                .findFirst()
                .orElseThrow(() ->
                        Mistake.malformed(
                                owner,
                                type.getSimpleName() + " is not a claim of this model",
                                "Name a claim, as in @Proof(of = Agreement.class, uses ="
                                        + " OneVote.class)."));
    }

    private static Plan planOf(Model model, ClaimType claim, Proof proof, Class<?> owner) {
        boolean isImplication = proof.followsFrom().length > 0;
        if (isImplication && (proof.uses().length > 0 || !SymbolicClaim.isStateInvariant(claim))) {
            throw Mistake.malformed(
                    owner,
                    "the @Proof of " + claim.name() + " cannot have followsFrom",
                    "It applies only to a state invariant, and only instead of uses.");
        }
        return new Plan(
                lemmasOf(model, isImplication ? proof.followsFrom() : proof.uses(), owner),
                isImplication);
    }

    private static List<ClaimType> lemmasOf(Model model, Class<?>[] types, Class<?> owner) {
        var lemmas = Arrays.stream(types).map(it -> claimOf(model, it, owner)).toList();
        for (var lemma : lemmas) {
            if (!SymbolicClaim.isStateInvariant(lemma)) {
                throw Mistake.malformed(
                        owner,
                        lemma.name() + " cannot be a lemma",
                        "Name only claims that implement Invariant or Witnessed.");
            }
        }
        return lemmas;
    }

    private static void requireAcyclic(Map<ClaimType, Plan> plans, List<ClaimType> path) {
        var plan = plans.get(path.getLast());
        if (plan == null || !plan.isImplication) {
            return;
        }
        for (var lemma : plan.lemmas) {
            var longerPath = Values.append(path, lemma);
            if (path.contains(lemma)) {
                var names = String.join(" follows from ", Values.map(longerPath, ClaimType::name));
                throw Mistake.malformed(
                        lemma.record(),
                        "the argument is circular: " + names,
                        "Prove one of them by induction, with uses.");
            }
            requireAcyclic(plans, longerPath);
        }
    }

    /// Returns a copy for a proof that does not use the model's own lemmas.
    ProofPlans withoutLemmas() {
        return new ProofPlans(Map.of(), List.of(), theorem, allowsAnyClock);
    }

    Optional<Plan> of(ClaimType claim) {
        return Optional.ofNullable(plansByClaim.get(claim));
    }

    /// Returns true if each of the claims names its lemmas.
    boolean cover(List<ClaimType> claims) {
        return plansByClaim.keySet().containsAll(claims);
    }

    /// Returns the claims, and the lemmas that they and the actions name directly or indirectly.
    List<ClaimType> withLemmas(List<ClaimType> claims) {
        var needed = new ArrayList<>(new LinkedHashSet<>(Values.concat(claims, actionLemmas)));
        for (int i = 0; i < needed.size(); i++) {
            for (var lemma : of(needed.get(i)).map(Plan::lemmas).orElse(List.of())) {
                if (!needed.contains(lemma)) {
                    needed.add(lemma);
                }
            }
        }
        return needed;
    }
}
