package dev.ironwright.invariants.claims.cache;

import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.CacheAudit;
import dev.ironwright.invariants.claims.ClaimEvaluator;
import dev.ironwright.invariants.claims.PreparedClaim;
import dev.ironwright.invariants.claims.UncachedClaimCheck;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.Final;
import dev.ironwright.protocols.Reachable;
import dev.ironwright.protocols.model.Component;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/// Compares a sample of the results of a [CachedClaimChecker] with uncached evaluation. Only
/// assertions call it, and each method returns false only if a cache is wrong.
///
/// It evaluates copies of the claims, so that evaluation counts, premise coverage and
/// symmetry checks are the same with and without assertions.
final class CachedClaimAudit {

    private final Tables transitionTables;
    private final CacheContext cacheContext;
    private final List<PreparedClaim> claims;
    private final CacheAudit sampler;

    /// A violated invariant needs no audit, because its report evaluates the claim again.
    private final boolean auditsFalseResults;

    private volatile @Nullable List<UncachedReference> referenceClaims;

    /// The uncached copy of one claim.
    ///
    /// @param sourceEvaluators the evaluators of the original claim and of the abstractions that it
    ///   reads
    private record UncachedReference(
            ClaimEvaluator evaluatorCopy,
            UncachedClaimCheck uncachedCheck,
            List<ClaimEvaluator> sourceEvaluators) {}

    CachedClaimAudit(
            Tables transitionTables, CacheContext cacheContext, List<PreparedClaim> claims) {
        this.transitionTables = transitionTables;
        this.cacheContext = cacheContext;
        this.claims = claims;
        sampler = new CacheAudit(cacheContext.settings());
        auditsFalseResults =
                claims.size() == 1
                        && claims.stream()
                                .map(PreparedClaim::claimType)
                                .allMatch(it ->
                                        it.is(Constraint.class)
                                                || it.is(Reachable.class)
                                                || it.is(Final.class));
    }

    /// Audits a result of [CachedClaimChecker#holdsFromScratch].
    boolean confirmsFromScratch(boolean cachedResult, int[] stateBefore, int[] stateVector) {
        return !shouldAudit(cachedResult)
                || allClaimsPass(
                        sampler,
                        claim -> agreesWithUncached(claim, cachedResult, stateBefore, stateVector));
    }

    /// Audits a result of [CachedClaimChecker#holdsIfHeldBefore(Arrival)]. A search that continues
    /// after a violation ignores the result for the claims that were already false, and so
    /// does this.
    boolean confirmsIfHeldBefore(boolean cachedResult, Arrival successor) {
        var stateBefore = successor.before();
        var stateVector = successor.state();
        return !shouldAudit(cachedResult)
                || allClaimsPass(
                        sampler,
                        claim ->
                                stateBefore != null
                                                && !CacheAudit.isTrueWithoutError(() ->
                                                        holdsUncached(
                                                                claim, stateBefore, stateBefore))
                                        || agreesWithUncached(
                                                claim, cachedResult, stateVector, stateVector));
    }

    /// Audits a result of [CachedClaimChecker#holdsIfCheckedBefore], and its precondition that no
    /// claim is false in `stateBefore`.
    boolean confirmsIfCheckedBefore(boolean cachedResult, int[] stateBefore, int[] stateVector) {
        return !shouldAudit(cachedResult)
                || allClaimsPass(
                        sampler,
                        claim ->
                                confirmsResultAfterStep(
                                        claim, cachedResult, stateBefore, stateVector));
    }

    /// Audits a step that the [StepClaimCache] has cached as passing.
    ///
    /// @param stepSampler the sampler that selected the step
    boolean confirmsPassingStep(Arrival successor, CacheAudit stepSampler) {
        var stateBefore = Objects.requireNonNull(successor.before());
        return allClaimsPass(
                stepSampler,
                claim -> confirmsResultAfterStep(claim, true, stateBefore, successor.state()));
    }

    /// Audits a cached result by evaluating the claim again without caches. The audit passes,
    /// and returns true, if the claim holds in `stateBefore` and evaluates to `cachedResult`
    /// in `stateVector`.
    ///
    /// The audit also passes if the claim throws in `stateBefore`, because the search has
    /// already reported that error.
    private boolean confirmsResultAfterStep(
            UncachedReference claim, boolean cachedResult, int[] stateBefore, int[] stateVector) {
        if (CacheAudit.isTrueWithoutError(() -> holdsUncached(claim, stateBefore, stateBefore))) {
            return agreesWithUncached(claim, cachedResult, stateBefore, stateVector);
        }
        return CacheAudit.agreesWithUncached(
                false,
                () -> !holdsUncached(claim, stateBefore, stateBefore),
                claim.sourceEvaluators);
    }

    private boolean shouldAudit(boolean cachedResult) {
        return (cachedResult || auditsFalseResults) && sampler.shouldAuditResult();
    }

    private boolean agreesWithUncached(
            UncachedReference claim, boolean cachedResult, int[] stateBefore, int[] stateVector) {
        return CacheAudit.agreesWithUncached(
                cachedResult,
                () -> holdsUncached(claim, stateBefore, stateVector),
                claim.sourceEvaluators);
    }

    private boolean holdsUncached(UncachedReference claim, int[] stateBefore, int[] stateVector) {
        return claim.uncachedCheck.holdsForAllBindings(stateBefore, stateVector, transitionTables);
    }

    /// Returns true if `comparison` accepts every claim. Reports the number of claim
    /// evaluations to `auditSampler`, which waits longer before the next audit if this one was
    /// expensive.
    private boolean allClaimsPass(
            CacheAudit auditSampler, Predicate<UncachedReference> comparison) {
        for (var claim : referenceClaims()) {
            long evaluationCountBefore = claim.evaluatorCopy.evaluationCount();
            if (!comparison.test(claim)) {
                return false;
            }
            auditSampler.postponeNextSample(
                    claim.evaluatorCopy.evaluationCount() - evaluationCountBefore);
        }
        return true;
    }

    private List<UncachedReference> referenceClaims() {
        var cachedReferences = referenceClaims;
        if (cachedReferences == null) {
            cachedReferences = claims.stream().map(this::referenceFor).toList();
            referenceClaims = cachedReferences;
        }
        return cachedReferences;
    }

    private UncachedReference referenceFor(PreparedClaim claim) {
        var uncachedParts = cacheContext.abstractions().uncachedRegistry().observedParts();
        var evaluatorCopy =
                new ClaimEvaluator(
                        transitionTables, claim.claimType(), claim.evaluator().domains());
        var sourceEvaluators = new ArrayList<>(List.of(claim.evaluator()));
        for (var component : claim.claimType().components()) {
            if (component instanceof Component.Abstraction(var _, var refinement)) {
                sourceEvaluators.add(
                        cacheContext.observedParts().abstractionOf(refinement).evaluator());
            }
        }
        var uncachedCheck =
                new UncachedClaimCheck(
                        transitionTables,
                        uncachedParts,
                        PreparedClaim.of(evaluatorCopy, uncachedParts));
        return new UncachedReference(evaluatorCopy, uncachedCheck, sourceEvaluators);
    }
}
