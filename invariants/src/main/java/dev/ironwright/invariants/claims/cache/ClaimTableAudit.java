package dev.ironwright.invariants.claims.cache;

import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.CacheAudit;
import dev.ironwright.invariants.claims.ClaimEvaluator;
import dev.ironwright.invariants.claims.ClaimTuples;
import dev.ironwright.invariants.claims.PreparedClaim;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.Final;
import dev.ironwright.protocols.Reachable;
import dev.ironwright.protocols.model.Component;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/// Compares a sample of the results of a [ClaimTable] with uncached evaluation. Only
/// assertions call it, and each method returns false only if a cache is wrong.
///
/// It evaluates copies of the claims, so that evaluation counts, premise coverage and
/// symmetry checks are the same with and without assertions.
final class ClaimTableAudit {

    private final Tables tables;
    private final CacheContext context;
    private final List<PreparedClaim> claims;
    private final CacheAudit sampler;

    /// A violated invariant needs no audit, because its report evaluates the claim again.
    private final boolean auditsFalseResults;

    private volatile @Nullable List<Reference> references;

    /// The uncached copy of one claim.
    ///
    /// @param sources the evaluators of the original claim and of the abstractions that it
    ///   reads
    private record Reference(
            ClaimEvaluator copy, ClaimTuples tuples, List<ClaimEvaluator> sources) {}

    ClaimTableAudit(Tables tables, CacheContext context, List<PreparedClaim> claims) {
        this.tables = tables;
        this.context = context;
        this.claims = claims;
        sampler = new CacheAudit(context.settings());
        auditsFalseResults =
                claims.size() == 1
                        && claims.stream()
                                .map(PreparedClaim::type)
                                .allMatch(it ->
                                        it.is(Constraint.class)
                                                || it.is(Reachable.class)
                                                || it.is(Final.class));
    }

    /// Audits a result of [ClaimTable#holdsFromScratch].
    boolean confirmsFromScratch(boolean holds, int[] before, int[] state) {
        return !isDue(holds)
                || allClaimsPass(sampler, claim -> agrees(claim, holds, before, state));
    }

    /// Audits a result of [ClaimTable#holdsIfHeldBefore(Arrival)]. A search that continues
    /// after a violation ignores the result for the claims that were already false, and so
    /// does this.
    boolean confirmsIfHeldBefore(boolean holds, Arrival step) {
        var before = step.before();
        var state = step.state();
        return !isDue(holds)
                || allClaimsPass(
                        sampler,
                        claim ->
                                before != null
                                                && !CacheAudit.isTrueWithoutError(
                                                        () -> holds(claim, before, before))
                                        || agrees(claim, holds, state, state));
    }

    /// Audits a result of [ClaimTable#holdsIfCheckedBefore], and its precondition that no
    /// claim is false in `before`.
    boolean confirmsIfCheckedBefore(boolean holds, int[] before, int[] state) {
        return !isDue(holds)
                || allClaimsPass(
                        sampler, claim -> confirmsResultAfterStep(claim, holds, before, state));
    }

    /// Audits a step that the [StepCache] has cached as passing.
    ///
    /// @param stepSampler the sampler that selected the step
    boolean confirmsPassingStep(Arrival step, CacheAudit stepSampler) {
        var before = Objects.requireNonNull(step.before());
        return allClaimsPass(
                stepSampler, claim -> confirmsResultAfterStep(claim, true, before, step.state()));
    }

    /// Verifies a cached result by evaluating the claim without caches. Returns true if the
    /// claim holds before the step and gives the cached result after it.
    ///
    /// A claim that throws before the step is not compared and also yields true, because the
    /// search has already reported that error.
    private boolean confirmsResultAfterStep(
            Reference claim, boolean holds, int[] before, int[] state) {
        if (CacheAudit.isTrueWithoutError(() -> holds(claim, before, before))) {
            return agrees(claim, holds, before, state);
        }
        return CacheAudit.agrees(false, () -> !holds(claim, before, before), claim.sources);
    }

    private boolean isDue(boolean holds) {
        return (holds || auditsFalseResults) && sampler.isDue();
    }

    private boolean agrees(Reference claim, boolean cachedResult, int[] before, int[] state) {
        return CacheAudit.agrees(cachedResult, () -> holds(claim, before, state), claim.sources);
    }

    private boolean holds(Reference claim, int[] before, int[] state) {
        return claim.tuples.holds(before, state, tables);
    }

    /// Returns true if the comparison succeeds for every claim. Also tells the sampler how
    /// many evaluations this took, so that an expensive audit delays the next one.
    private boolean allClaimsPass(CacheAudit auditSampler, Predicate<Reference> comparison) {
        for (var claim : references()) {
            long evaluationsBefore = claim.copy.evaluations();
            if (!comparison.test(claim)) {
                return false;
            }
            auditSampler.countEvaluations(claim.copy.evaluations() - evaluationsBefore);
        }
        return true;
    }

    private List<Reference> references() {
        var cachedReferences = references;
        if (cachedReferences == null) {
            cachedReferences = claims.stream().map(this::referenceFor).toList();
            references = cachedReferences;
        }
        return cachedReferences;
    }

    private Reference referenceFor(PreparedClaim claim) {
        var uncachedParts = context.abstractions().uncached().parts();
        var copy = new ClaimEvaluator(tables, claim.type(), claim.evaluator().domains());
        var sources = new ArrayList<>(List.of(claim.evaluator()));
        for (var component : claim.type().components()) {
            if (component instanceof Component.Abstraction(var _, var refinement)) {
                sources.add(context.parts().abstraction(refinement).evaluator());
            }
        }
        var tuples = new ClaimTuples(tables, uncachedParts, PreparedClaim.of(copy, uncachedParts));
        return new Reference(copy, tuples, sources);
    }
}
