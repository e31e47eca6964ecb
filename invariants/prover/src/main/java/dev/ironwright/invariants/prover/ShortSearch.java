package dev.ironwright.invariants.prover;

import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.WalkPlan;
import dev.ironwright.explorer.internal.simulation.RandomWalkSimulator;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.Checker;
import dev.ironwright.invariants.Monitors;
import dev.ironwright.invariants.estimate.UnboundedFieldDetector;
import dev.ironwright.invariants.induction.budget.TimeBudget;
import dev.ironwright.invariants.prover.validation.ModelSizes;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import java.util.List;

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
        var tables = new Tables(instance);
        var walks =
                new RandomWalkSimulator(tables, Monitors.of(tables), walkPlan)
                        .run(budget.control(), budget.remaining(), _ -> {});
        // The order tells reports that the counterexample may not be a shortest one.
        var walked =
                report.withVerdict(walks.verdict()).withPlan(plan.withOrder(Order.DEPTH_FIRST));
        return isViolation(walked) ? walked : report;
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
