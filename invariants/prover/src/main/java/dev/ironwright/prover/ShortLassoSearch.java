package dev.ironwright.prover;

import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.estimate.UnboundedFieldDetector;
import dev.ironwright.invariants.induction.budget.TimeBudget;
import dev.ironwright.invariants.liveness.LivenessChecker;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.protocols.AssumedBound;
import dev.ironwright.protocols.Assumption;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.prover.validation.ModelSizes;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Searches a limited number of states for a violation of a liveness claim.
record ShortLassoSearch(ModelSizes sizes, TimeBudget budget, Consumer<String> progressListener) {
    private static final int MAX_DEPTH = 256;

    /// Returns empty if the bounds disable the claim or have too many clocks, or the time is up.
    Optional<LivenessReport> run(ClaimType claim, ModelSizes.SizedInstance size, long maxStates) {
        if (!size.instance().model().claims().contains(claim)
                || sizes.hasTooManyClocks(size)
                || budget.isExhausted()) {
            return Optional.empty();
        }
        progressListener.accept("searching for a lasso with " + size.description());
        var plan = new ShortSearch(maxStates, budget).planFor(size).withMaxDepth(MAX_DEPTH);
        var instance = size.instance().claiming(List.of(claim.name()));
        var search = check(instance, plan);
        // A proof ignores an assumed limit on copies, so a counterexample must not need it either.
        var plain = instance.withoutAssumptions(it -> limitsCopies(it, instance));
        boolean assumesLimit =
                plain.setup().assumptions().size() < instance.setup().assumptions().size();
        return Optional.of(
                assumesLimit && refutes(search.report().verdict()) ? check(plain, plan) : search);
    }

    private LivenessReport check(Instance instance, Plan plan) {
        return UnboundedFieldDetector.disabledDuring(
                () -> LivenessChecker.check(instance, plan, budget.control(), _ -> {}));
    }

    private static boolean refutes(Verdict verdict) {
        return verdict instanceof Verdict.NotLive || verdict instanceof Verdict.BrokenLink;
    }

    private static boolean limitsCopies(Assumption assumption, Instance instance) {
        return assumption instanceof AssumedBound bound
                && instance.model().claims().stream()
                        .anyMatch(it ->
                                it.readsCopies()
                                        && bound.constraint().equals(Optional.of(it.record())));
    }

    /// Returns the outcome of a proof if a search at this size has refuted the claim.
    Optional<ProofOutcome> violationIn(
            LivenessReport search, ClaimType claim, ModelSizes.SizedInstance size) {
        var verdict = search.report().verdict();
        boolean isViolation =
                refutes(verdict) || (verdict instanceof Verdict.Failed && !sizes.exceedsBase(size));
        return isViolation
                ? Optional.of(
                        new ProofOutcome.Violated(LivenessRun.obligationOf(claim), search.report()))
                : Optional.empty();
    }
}
