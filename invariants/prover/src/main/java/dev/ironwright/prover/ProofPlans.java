package dev.ironwright.prover;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;

import dev.ironwright.explorer.Plan;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Assumed;
import dev.ironwright.protocols.Chain;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.Temporal;
import dev.ironwright.protocols.Theorem;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.prover.contract.ContractPlan;
import dev.ironwright.prover.system.SymbolicClaim;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The [Proof] and [Theorem] annotations of a model.
///
/// @param actionPlan the invariants and contracts that keep actions from throwing
/// @param theorem the claims that are proved by default, or empty for all safety claims
/// @param conditionalClaims the claims of the theorem that are declared to rest on tested contracts
/// @param options the annotation of the theorem
record ProofPlans(
        Map<ClaimType, Plan> plansByClaim,
        Plan actionPlan,
        List<ClaimType> theorem,
        List<ClaimType> conditionalClaims,
        Optional<Theorem> options) {

    /// The annotations of a claim.
    ///
    /// @param lemmas the claims that they name
    record Plan(List<ClaimType> lemmas, List<Proof> annotations) {
        static final Plan NONE = new Plan(List.of(), List.of());

        /// Returns true if the lemmas imply the claim in the same state.
        boolean isImplication() {
            return annotations.stream().anyMatch(ProofPlans::isImplication);
        }

        boolean isByInduction() {
            return annotations.stream().anyMatch(Proof::byInduction);
        }

        boolean names(Class<?> contract) {
            return annotations.stream()
                    .flatMap(it -> Stream.of(it.contracts()))
                    .anyMatch(it -> ContractPlan.contractsIn(it).contains(contract));
        }

        boolean namesDuring(String step, Class<?> type) {
            return annotations.stream()
                    .filter(it ->
                            it.during() == void.class || it.during().getSimpleName().equals(step))
                    .anyMatch(it -> List.of(it.uses()).contains(type));
        }

        /// Returns true if each lemma is named for particular steps.
        boolean isByStep() {
            return annotations.stream()
                    .noneMatch(it -> it.during() == void.class && it.uses().length > 0);
        }

        boolean uses(Class<?> type) {
            return annotations.stream().anyMatch(it -> List.of(it.uses()).contains(type));
        }

        private boolean hasOtherKindThan(Proof proof) {
            return !annotations.isEmpty() && isImplication() != ProofPlans.isImplication(proof);
        }

        private boolean conflictsWith(Proof proof) {
            return annotations.stream().anyMatch(it -> it.during() == proof.during());
        }

        private Plan plus(Model model, Proof proof, Class<?> owner) {
            return new Plan(
                    Values.concat(lemmas, lemmasOf(model, proof, owner)),
                    Values.append(annotations, proof));
        }
    }

    /// Reads the annotations.
    ///
    /// @param proofOnlyClasses the model's classes that the protocol may not contain
    /// @throws dev.ironwright.protocols.model.MistakeException if they are malformed
    static ProofPlans of(Model model, List<Class<?>> proofOnlyClasses) {
        return of(model, proofOnlyClasses, Optional.empty());
    }

    /// Like the other overload, but may read only the [Proof] annotations of the named lemmas.
    static ProofPlans of(
            Model model, List<Class<?>> proofOnlyClasses, Optional<List<String>> lemmaNames) {
        var owners = new LinkedHashSet<>(Values.prepend(model.type(), proofOnlyClasses));
        model.claims().forEach(claim -> owners.add(claim.record()));
        model.actions().forEach(action -> owners.add(action.record()));
        var actionPlan = Plan.NONE;
        var plans = new LinkedHashMap<ClaimType, Plan>();
        // A lemma may add itself to the proof of another claim, which has annotations of its own.
        var ownPlans = new HashMap<ClaimType, Plan>();
        for (var owner :
                Sets.filter(
                        owners,
                        it ->
                                lemmaNames.isEmpty()
                                        || lemmaNames.get().contains(it.getSimpleName()))) {
            for (var proof : annotationsOf(owner)) {
                requireSettings(model, proof.set(), owner);
                requireSettings(model, witnessOf(proof).toArray(String[]::new), owner);
                var subject = proof.of() == void.class ? owner : proof.of();
                if (Action.class.isAssignableFrom(subject)) {
                    actionPlan = actionPlan.plus(model, proof, owner);
                    continue;
                }
                var claim = claimOf(model, subject, owner);
                requireApplicable(model, claim, proof, owner);
                var plan = plans.getOrDefault(claim, Plan.NONE);
                boolean isAddition = subject != owner && Invariant.class.isAssignableFrom(owner);
                if (plan.hasOtherKindThan(proof)
                        || !isAddition
                                && ownPlans.getOrDefault(claim, Plan.NONE).conflictsWith(proof)) {
                    throw Mistake.malformed(
                            owner, claim.name() + " has two @Proof annotations", "Merge them.");
                }
                plans.put(claim, plan.plus(model, proof, owner));
                if (!isAddition) {
                    ownPlans.put(
                            claim,
                            ownPlans.getOrDefault(claim, Plan.NONE).plus(model, proof, owner));
                }
            }
        }
        new LemmaCycles(plans).rejectCircularArguments();

        return withTheorem(
                model,
                plans,
                actionPlan,
                Values.filter(List.copyOf(owners), it -> it.isAnnotationPresent(Theorem.class)));
    }

    private static ProofPlans withTheorem(
            Model model, Map<ClaimType, Plan> plans, Plan actionPlan, List<Class<?>> owners) {
        if (owners.isEmpty()) {
            return new ProofPlans(plans, actionPlan, List.of(), List.of(), Optional.empty());
        }
        var owner = owners.getLast();
        if (owners.size() > 1) {
            throw Mistake.malformed(owner, "the model has two @Theorem annotations", "Merge them.");
        }
        var theorem = Objects.requireNonNull(owner.getAnnotation(Theorem.class));
        requireSettings(model, theorem.set(), owner);
        var claims = Values.map(List.of(theorem.value()), it -> claimOf(model, it, owner));
        List.of(theorem.liveness()).forEach(it -> claimOf(model, it, owner));
        var conditional =
                Values.map(List.of(theorem.assumingContracts()), it -> claimOf(model, it, owner));
        return new ProofPlans(
                plans,
                actionPlan,
                Values.concat(claims, conditional),
                conditional,
                Optional.of(theorem));
    }

    /// Returns true if the claims include the whole theorem, and an export needs no others.
    boolean sufficeForExport(List<ClaimType> claims) {
        return options.filter(Theorem::sufficesForExport).isPresent()
                && !theorem.isEmpty()
                && claims.containsAll(theorem);
    }

    private static void requireSettings(Model model, String[] settings, Class<?> owner) {
        for (var setting : settings) {
            if (model.bounds().bounds().stream()
                    .noneMatch(it -> setting.startsWith(it.name() + "="))) {
                throw Mistake.malformed(
                        owner,
                        '"' + setting + "\" does not set a bound",
                        "Write NAME=VALUE, without spaces.");
            }
        }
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

    private static void requireApplicable(
            Model model, ClaimType claim, Proof proof, Class<?> owner) {
        boolean isImplication = isImplication(proof);
        if (isImplication && (proof.uses().length > 0 || !SymbolicClaim.isStateInvariant(claim))) {
            throw Mistake.malformed(
                    owner,
                    "the @Proof of " + claim.name() + " cannot have followsFrom or byInduction",
                    "It applies only to a state invariant, and only instead of uses.");
        }

        boolean namesAction =
                model.actions().stream().anyMatch(it -> it.record() == proof.during());
        if (proof.during() != void.class && (isImplication || !namesAction)) {
            throw Mistake.malformed(
                    owner,
                    "the @Proof of " + claim.name() + " has an invalid during",
                    "Name an action of this model, together with uses.");
        }
    }

    private static boolean isImplication(Proof proof) {
        return proof.followsFrom().length > 0 || proof.byInduction();
    }

    /// Returns the annotations that concern claims and actions.
    private static List<Proof> annotationsOf(Class<?> owner) {
        var proofs =
                Values.filter(
                        List.of(owner.getAnnotationsByType(Proof.class)),
                        it -> !ContractPlan.isPlan(it, owner));
        if (proofs.stream().anyMatch(it -> it.hides().length > 0)) {
            throw Mistake.malformed(
                    owner,
                    "only the @Proof of a contract can have hides",
                    "Remove it. The proof of a claim never sees opaque code.");
        }
        return proofs;
    }

    private static List<ClaimType> lemmasOf(Model model, Proof proof, Class<?> owner) {
        for (var type : proof.contracts()) {
            if (ContractPlan.contractsIn(type).isEmpty()) {
                throw Mistake.malformed(
                        owner,
                        type.getSimpleName() + " is not a contract",
                        "Name a lemma in uses or followsFrom.");
            }
        }
        var lemmas = new ArrayList<ClaimType>();
        for (var type : Values.concat(List.of(proof.uses()), List.of(proof.followsFrom()))) {
            if (Temporal.class.isAssignableFrom(type)) {
                requireLivenessOwner(type, proof, owner);
            }
            if (type.isAnnotationPresent(Assumed.class)) {
                continue;
            }
            var lemma = claimOf(model, type, owner);
            if (!SymbolicClaim.isStateInvariant(lemma) && !lemma.is(Temporal.class)) {
                throw Mistake.malformed(
                        owner,
                        lemma.name() + " cannot be a lemma",
                        "Name only claims that implement Invariant or Witnessed.");
            }
            lemmas.add(lemma);
        }
        return lemmas;
    }

    private static void requireLivenessOwner(Class<?> lemma, Proof proof, Class<?> owner) {
        if (!Temporal.class.isAssignableFrom(owner)
                || Chain.class.isAssignableFrom(owner)
                || proof.of() != void.class
                || proof.during() != void.class) {
            throw Mistake.malformed(
                    owner,
                    lemma.getSimpleName() + " cannot be a lemma here",
                    "It holds only eventually. Name it in the uses of a liveness claim other than a"
                            + " Chain, without of and during.");
        }
    }

    /// Returns true if `--liveness` requests this liveness claim.
    boolean isLivenessTheorem(ClaimType claim) {
        var listed = options.map(it -> List.of(it.liveness())).orElse(List.of());
        return listed.isEmpty()
                ? !(Model.isProofOnly(claim.record())
                        && new LemmaCycles(plansByClaim).servesAnotherClaim(claim))
                : listed.contains(claim.record());
    }

    boolean allowsAnyClock() {
        return options.filter(Theorem::anyClock).isPresent();
    }

    boolean allowsGuesses() {
        return options.map(Theorem::guesses).orElse(true);
    }

    /// Returns true if a proof with this plan may use a contract: it names it, or no plan does.
    boolean shows(Class<?> contract, Plan plan) {
        return plan.names(contract)
                || (!actionPlan.names(contract)
                        && plansByClaim.values().stream().noneMatch(it -> it.names(contract)));
    }

    /// Returns true if the proof of some claim or action selects its contracts.
    boolean selectsContracts() {
        return allFor(List.copyOf(plansByClaim.keySet())).stream()
                .flatMap(it -> it.annotations.stream())
                .anyMatch(it -> it.contracts().length > 0);
    }

    /// Returns the plans of these claims and that of the actions.
    List<Plan> allFor(List<ClaimType> claims) {
        return Values.prepend(actionPlan, Values.map(claims, it -> of(it).orElse(Plan.NONE)));
    }

    /// Returns the bounds that the annotations fix for a proof of these claims.
    Map<String, String> settingsFor(List<ClaimType> claims) {
        var values = valuesOf(options.map(it -> List.of(it.set())).orElse(List.of()));
        values.putAll(ownSettingsOf(claims));
        return values;
    }

    /// Returns the bounds that two groups of claims fix to different values.
    Set<String> conflictsBetween(List<ClaimType> claims, List<ClaimType> others) {
        return Maps.difference(ownSettingsOf(claims), ownSettingsOf(others))
                .entriesDiffering()
                .keySet();
    }

    private Map<String, String> ownSettingsOf(List<ClaimType> claims) {
        return valuesOf(
                allFor(withLemmas(claims)).stream()
                        .flatMap(it -> it.annotations.stream())
                        .flatMap(it -> Stream.of(it.set()))
                        .toList());
    }

    /// Returns the bounds at which the annotations of these claims promise a witness.
    List<Map<String, String>> witnessSettingsOf(List<ClaimType> claims) {
        return claims.stream()
                .flatMap(it -> of(it).stream())
                .flatMap(it -> it.annotations.stream())
                .filter(it -> !it.witness().isBlank())
                .map(it -> valuesOf(witnessOf(it)))
                .distinct()
                .toList();
    }

    private static List<String> witnessOf(Proof proof) {
        return Splitter.on(CharMatcher.whitespace())
                .omitEmptyStrings()
                .splitToList(proof.witness());
    }

    private static Map<String, String> valuesOf(List<String> settings) {
        var values = new LinkedHashMap<String, String>();
        settings.stream().map(it -> it.split("=", 2)).forEach(it -> values.put(it[0], it[1]));
        return values;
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
        var needed = new ArrayList<>(new LinkedHashSet<>(Values.concat(claims, actionPlan.lemmas)));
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
