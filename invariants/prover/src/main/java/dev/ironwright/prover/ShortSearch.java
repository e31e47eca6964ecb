package dev.ironwright.prover;

import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.WalkPlan;
import dev.ironwright.explorer.internal.simulation.RandomSearch;
import dev.ironwright.invariants.Checker;
import dev.ironwright.invariants.estimate.UnboundedFieldDetector;
import dev.ironwright.invariants.induction.budget.TimeBudget;
import dev.ironwright.invariants.internal.random.RandomSearches;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.protocols.model.UsualCause;
import dev.ironwright.prover.validation.ModelSizes;

import java.util.List;
import java.util.Optional;

/// A search for a violation, followed by random walks if it is incomplete. Its limits count states
/// and steps, so that its result does not depend on the speed of the machine.
///
/// @param maxStates the limit for an instance with few hosts and actions; others get less
record ShortSearch(long maxStates, TimeBudget budget) {
    /// The greatest number of pairs of a host and an action that does not reduce the limits.
    private static final int FULL_BRANCHING = 20;

    private static final int FIRST_DEPTH = 64;
    private static final int WALK_LENGTH = 100;
    private static final int STATES_PER_WALK = 250;
    private static final int MIN_WALK_COUNT = 4;

    /// Smaller searches precede every proof, and are too short to gain from restarted walks.
    private static final long MAX_STATES_WITHOUT_RESTARTS = 10_000;

    /// Returns the search that precedes every proof.
    static ShortSearch brief(TimeBudget budget) {
        return new ShortSearch(MAX_STATES_WITHOUT_RESTARTS, budget);
    }

    static Optional<ProofOutcome> violationIn(Report search) {
        return Optional.of(search)
                .filter(ShortSearch::isViolation)
                .map(it -> new ProofOutcome.Violated(OpenObligation.refutedBy(it.verdict()), it));
    }

    static boolean isOverflow(Report search) {
        return search.verdict() instanceof Verdict.Failed(var error, var _)
                && UsualCause.isOverflow(error);
    }

    static boolean isViolation(Report search) {
        return search.verdict() instanceof Verdict.Violated
                || search.verdict() instanceof Verdict.Failed;
    }

    /// Returns the names of the claims that the bounds of an instance enable.
    static List<String> enabledNames(Instance instance, List<ClaimType> claims) {
        return claims.stream()
                .map(ClaimType::name)
                .filter(name -> instance.model().claim(name).isPresent())
                .toList();
    }

    /// Prefers the violation of a claim to that of a lemma that exists only for the proof.
    Report run(ModelSizes.SizedInstance size, List<ClaimType> claims) {
        var report = search(size, claims);
        var checkedClaims = Values.filter(claims, claim -> !Model.isProofOnly(claim.record()));
        if (!isViolation(report) || checkedClaims.isEmpty() || checkedClaims.equals(claims)) {
            return report;
        }
        var withoutLemmas = search(size, checkedClaims);
        return isViolation(withoutLemmas) ? withoutLemmas : report;
    }

    /// A proof does not rely on a declared symmetry, so neither does this plan.
    Plan planFor(ModelSizes.SizedInstance size) {
        long states = maxStates * FULL_BRANCHING / Math.max(FULL_BRANCHING, size.branching());
        return Plan.DEFAULT
                .withWorkers(1)
                .withDeadlock(false)
                .withSymmetry(Plan.Symmetry.OFF)
                .withPartialOrder(Plan.PartialOrder.OFF)
                .withMaxStates(Math.max(1, states))
                .withMaxDepth(FIRST_DEPTH)
                .withMaxTime(budget.remaining());
    }

    private Report search(ModelSizes.SizedInstance size, List<ClaimType> claims) {
        var instance = size.instance().claiming(enabledNames(size.instance(), claims));
        var plan = planFor(size);
        var report = UnboundedFieldDetector.disabledDuring(() -> deepen(instance, plan));
        if (!(report.verdict() instanceof Verdict.HoldsWithin)) {
            return report;
        }
        int walkCount =
                Math.clamp(plan.maxStates() / STATES_PER_WALK, MIN_WALK_COUNT, Integer.MAX_VALUE);
        var walkPlan = new WalkPlan(0, walkCount, WALK_LENGTH, false, WalkPlan.Choice.GUIDED);
        var search = RandomSearches.of(instance, Optional.empty());
        var walks = search.plainWalks(walkPlan).run(budget.control(), walkLimits(plan), _ -> {});
        if (walks.verdict() instanceof Verdict.HoldsWithin
                && maxStates > MAX_STATES_WITHOUT_RESTARTS) {
            var options = new RandomSearch.Options(0, plan.maxStates(), WalkPlan.Choice.GUIDED);
            walks = search.run(options, walkLimits(plan), budget.control(), _ -> {});
        }
        return walks.verdict() instanceof Verdict.HoldsWithin
                ? report
                : RandomSearches.withFinding(report, walks);
    }

    private Plan walkLimits(Plan plan) {
        return plan.withMaxDepth(WALK_LENGTH).withMaxTime(budget.remaining());
    }

    /// Searches deeper only while there are few states, because deep states can be large.
    private Report deepen(Instance instance, Plan plan) {
        var report =
                Checker.check(
                        instance, plan.withMaxTime(budget.remaining()), budget.control(), _ -> {});
        boolean isNarrow =
                report.verdict() instanceof Verdict.HoldsWithin(var limit, var _, var _)
                        && limit == Verdict.Limit.DEPTH
                        && report.census().distinct() * plan.maxDepth() <= plan.maxStates();
        return isNarrow ? deepen(instance, plan.withMaxDepth(4 * plan.maxDepth())) : report;
    }
}
