package dev.ironwright.prover;

import com.google.common.collect.Sets;

import dev.ironwright.invariants.internal.advice.Advice;
import dev.ironwright.protocols.Assumed;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.Final;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Reachable;
import dev.ironwright.protocols.Temporal;
import dev.ironwright.protocols.Timed;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.prover.source.SourceIndex;
import dev.ironwright.prover.system.SymbolicClaim;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The claims that a proof must establish, and those that it may use as lemmas.
///
/// @param requiredClaims the requested safety claims, and the lemmas that they name
/// @param lemmas the other state invariants
/// @param omittedClaims the reason why each remaining claim is not attempted, by name
record ClaimSelection(
        List<ClaimType> requestedClaims,
        List<ClaimType> requiredClaims,
        List<ClaimType> livenessClaims,
        List<ClaimType> lemmas,
        Map<String, String> omittedClaims) {

    static final String NOT_REQUESTED = "not requested";
    private static final String GOAL = "a reachability goal";
    private static final String LIVENESS = "a liveness claim";
    static final String OTHER_BOUNDS =
            "a liveness claim that needs other bounds, and thus a separate proof";
    private static final String TIME_BOUND = "a time bound";

    /// The reasons for which a claim is not attempted.
    static final Set<String> OMISSION_REASONS =
            Set.of(NOT_REQUESTED, GOAL, LIVENESS, OTHER_BOUNDS, TIME_BOUND);

    /// Adds the claims marked [ProofOnly], except those that are nested in another protocol.
    static Model withProofOnlyClaims(Model model, SourceIndex sources) {
        var ownClasses = new HashSet<>(Model.parts(model.type()).toList());
        // The loader has found the liveness claims in other files that name no lemma.
        model.claims().forEach(it -> ownClasses.add(it.record()));
        return model.withAdditionalClaims(
                Values.filter(
                        proofOnlyClassesOf(model, sources),
                        it ->
                                Model.isProofOnly(it)
                                        || (isLivenessClaim(it) && !ownClasses.contains(it))));
    }

    private static boolean isLivenessClaim(Class<?> type) {
        return Temporal.class.isAssignableFrom(type)
                && type.isRecord()
                && !type.isAnnotationPresent(Assumed.class);
    }

    static List<Class<?>> proofOnlyClassesOf(Model model, SourceIndex sources) {
        var ownClasses = Model.parts(model.type()).toList();
        return Values.filter(
                sources.proofOnlyClasses(),
                type -> ownClasses.contains(type) || !isNestedInProtocol(type));
    }

    private static boolean isNestedInProtocol(Class<?> type) {
        var enclosingClass = type.getEnclosingClass();
        return enclosingClass != null
                && (Protocol.class.isAssignableFrom(enclosingClass)
                        || isNestedInProtocol(enclosingClass));
    }

    /// Classifies a model's claims.
    ///
    /// @throws ProofRequestException if a name is not that of a safety claim, or there is none
    static ClaimSelection of(Model model, ProofRequest request, ProofPlans plans) {
        var propertyNames = requestedNames(request, plans);
        var lemmaNames = request.strategy().lemmaNames();
        var safetyClaims = Values.filter(model.claims(), SymbolicClaim::isSafetyClaim);
        var safetyNames = Values.map(safetyClaims, ClaimType::name);
        var provableClaims =
                Values.filter(
                        model.claims(), it -> safetyClaims.contains(it) || it.is(Temporal.class));
        var provableNames = Values.map(provableClaims, ClaimType::name);
        var requested = requestedAmong(provableClaims, propertyNames, request, plans);
        if (requested.isEmpty() && propertyNames.isEmpty()) {
            throw new ProofRequestException(
                    "the model has no safety claims to prove; add a claim that implements"
                            + " Invariant");
        }
        for (var name : propertyNames) {
            if (!provableNames.contains(name)) {
                var problem =
                        model.claim(name).isPresent()
                                ? "only safety and liveness claims can be proved, and %s is not one"
                                : "no such property: %s";
                throw new ProofRequestException(
                        problem.formatted(name) + "; choose one of " + provableNames);
            }
        }

        var needed = neededFor(requested, request, plans);
        var requiredClaims = request.strategy().assumesLemmas() ? requested : needed;
        var lemmas =
                Values.filter(
                        plans.cover(needed) ? needed : safetyClaims,
                        claim ->
                                !requiredClaims.contains(claim)
                                        && lemmaNames.orElse(safetyNames).contains(claim.name())
                                        && SymbolicClaim.isStateInvariant(claim));
        var omittedClaims = new LinkedHashMap<String, String>();
        model.claims().stream()
                .filter(claim ->
                        !requiredClaims.contains(claim)
                                && !lemmas.contains(claim)
                                && !claim.is(Constraint.class)
                                && !claim.is(Final.class))
                .forEach(claim ->
                        omittedClaims.put(claim.name(), reasonToOmit(claim, request, plans)));
        return new ClaimSelection(
                requested,
                Values.filter(requiredClaims, safetyClaims::contains),
                Values.filter(requiredClaims, it -> !safetyClaims.contains(it)),
                lemmas,
                omittedClaims);
    }

    /// A liveness claim that needs other bounds than the safety claims is left out, unless it is
    /// named.
    private static List<ClaimType> requestedAmong(
            List<ClaimType> provable, List<String> names, ProofRequest request, ProofPlans plans) {
        var safety =
                Values.filter(
                        provable,
                        it ->
                                SymbolicClaim.isSafetyClaim(it)
                                        && (names.isEmpty() || names.contains(it.name())));
        var requested = new ArrayList<ClaimType>();
        for (var claim : provable) {
            boolean isNamed = names.contains(claim.name());
            if (SymbolicClaim.isSafetyClaim(claim)) {
                if (safety.contains(claim)) {
                    requested.add(claim);
                }
            } else if (isNamed || (request.includesLiveness() && plans.isLivenessTheorem(claim))) {
                var conflicts =
                        Sets.difference(
                                plans.conflictsBetween(List.of(claim), safety),
                                request.scope().fixedBounds().keySet());
                if (conflicts.isEmpty() || safety.isEmpty()) {
                    requested.add(claim);
                } else if (isNamed) {
                    throw new ProofRequestException(
                            "%s cannot share a proof with the safety claims, which fix %s to another value; to prove it alone, %s"
                                    .formatted(
                                            claim.name(),
                                            conflicts.iterator().next(),
                                            Advice.SELECT_CLAIM.text()));
                }
            }
        }
        return List.copyOf(requested);
    }

    private static List<String> requestedNames(ProofRequest request, ProofPlans plans) {
        var theorem = new ArrayList<>(plans.theorem());
        if (request.strategy().omitsConditionalClaims()
                && !plans.conditionalClaims().containsAll(theorem)) {
            theorem.removeAll(plans.conditionalClaims());
        }
        return request.propertyNames().isEmpty()
                ? Values.map(theorem, ClaimType::name)
                : request.propertyNames();
    }

    /// Assumed lemmas need no proofs, so their own lemmas are not needed.
    private static List<ClaimType> neededFor(
            List<ClaimType> requested, ProofRequest request, ProofPlans plans) {
        var needed = plans.withLemmas(requested);
        var direct = plans.allFor(requested).stream().flatMap(it -> it.lemmas().stream()).toList();
        return request.strategy().assumesLemmas() && plans.cover(needed)
                ? Values.filter(needed, direct::contains)
                : needed;
    }

    List<ClaimType> allRequiredClaims() {
        return Values.concat(requiredClaims, livenessClaims);
    }

    private static String reasonToOmit(ClaimType claim, ProofRequest request, ProofPlans plans) {
        if (SymbolicClaim.isSafetyClaim(claim)) {
            return NOT_REQUESTED;
        }
        if (claim.is(Temporal.class)
                && request.includesLiveness()
                && plans.isLivenessTheorem(claim)) {
            return OTHER_BOUNDS;
        }
        if (claim.is(Timed.class)) {
            return TIME_BOUND;
        }
        return claim.is(Reachable.class) ? GOAL : LIVENESS;
    }
}
