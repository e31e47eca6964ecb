package dev.ironwright.prover;

import com.google.common.base.Suppliers;
import com.google.common.collect.Comparators;

import dev.ironwright.explorer.Edge;
import dev.ironwright.explorer.Remarks;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.StrayValues;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.Checker;
import dev.ironwright.invariants.induction.budget.TimeBudget;
import dev.ironwright.protocols.Chooses;
import dev.ironwright.protocols.Deadline;
import dev.ironwright.protocols.FairOnly;
import dev.ironwright.protocols.Faults;
import dev.ironwright.protocols.LimitedSkew;
import dev.ironwright.protocols.Timed;
import dev.ironwright.protocols.Timely;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.prover.liveness.FairStep;
import dev.ironwright.prover.liveness.Remark;
import dev.ironwright.prover.validation.ModelSizes;
import dev.ironwright.prover.validation.TimelyWalks;
import dev.ironwright.prover.validation.TimelyWalks.Evidence;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;

/// Tests claims that assume time limits on the compiled model. A lasso ignores those limits, so
/// this takes the place of a [ShortLassoSearch].
final class TimelySearch {
    /// With more clocks, a walk ends before much time has passed.
    private static final int MAX_HOSTS = 6;

    /// A deadline may be due only after the setup's last tick.
    private static final int EXTENDED_LAST_TICK = 64;

    private final ModelSizes sizes;
    private final List<FairStep> fairSteps;
    private final TimeBudget budget;
    private final Supplier<List<ModelSizes.SizedInstance>> smallSizes;
    private final Map<WalksKey, TimelyWalks> walks = new HashMap<>();

    private record WalksKey(Object bounds, int lastTick, List<ClaimType> limits) {}

    TimelySearch(ModelSizes sizes, List<FairStep> fairSteps, TimeBudget budget) {
        this.sizes = sizes;
        this.fairSteps = fairSteps;
        this.budget = budget;
        smallSizes = Suppliers.memoize(() -> Values.append(sizes.nearby(), sizes.smallest()));
    }

    /// Returns a violation at the first small bounds that satisfy the claim's assumptions.
    Optional<ProofOutcome> shortCheck(ClaimType claim) {
        return smallInstanceFor(claim).flatMap(it -> violationIn(it, claim));
    }

    /// Returns a violation at any of these sizes, or else with clocks that run for longer.
    Optional<ProofOutcome> search(ClaimType claim, List<ModelSizes.SizedInstance> suspects) {
        var instances = new ArrayList<Instance>();
        var small = smallInstanceFor(claim);
        small.ifPresent(instances::add);
        suspects.stream()
                .map(ModelSizes.SizedInstance::instance)
                .filter(it -> suits(it, claim))
                .forEach(instances::add);
        small.map(TimelySearch::extended).ifPresent(instances::add);
        return instances.stream().flatMap(it -> violationIn(it, claim).stream()).findFirst();
    }

    /// Returns a remark unless a timely execution is known to which the claim applies, and in
    /// which time passes.
    ///
    /// @param named the instances that the model names for this purpose
    Optional<Remark> witnessRemarkOf(ClaimType claim, List<Instance> named) {
        var instances = new ArrayList<>(Values.filter(named, it -> suits(it, claim)));
        smallInstanceFor(claim).ifPresent(instances::add);
        if (instances.isEmpty()) {
            return Optional.of(
                    Remark.noWitness(
                            "no timely execution was tested: no small instance with clocks is known"
                                    + " to satisfy its assumptions"));
        }
        // A choice has no trigger, and cannot be evaluated without its value.
        if (claim.is(Chooses.class)) {
            return Optional.empty();
        }
        var best = Evidence.IDLE;
        for (var instance : instances) {
            for (var tried : List.of(instance, extended(instance))) {
                if (best != Evidence.WITNESS) {
                    best = Comparators.max(best, walksOf(tried, claim).evidenceFor(claim));
                }
            }
        }
        return gapIn(best, claim).map(Remark::noWitness);
    }

    private static Optional<String> gapIn(Evidence evidence, ClaimType claim) {
        var end = claim.is(Deadline.class) ? "`due()`" : "its time limits";
        return switch (evidence) {
            case IDLE ->
                    Optional.of(
                            claim.is(Deadline.class)
                                    ? "`pending()` was false throughout some random timely"
                                            + " executions"
                                    : "random timely executions did not trigger it");
            case TOO_LATE ->
                    Optional.of(
                            "timely executions are tested only until tick %s, which is before %s"
                                    .formatted(TimelyWalks.LAST_WITNESS_TICK, end));
            case TIME_STOPS ->
                    Optional.of(
                            "in random timely executions, time stopped before the clocks passed "
                                    + end);
            case WITNESS -> Optional.empty();
        };
    }

    private Optional<Instance> smallInstanceFor(ClaimType claim) {
        return Optional.of(sizes.base().instance())
                .filter(it -> suits(it, claim))
                .or(() ->
                        smallSizes.get().stream()
                                .map(ModelSizes.SizedInstance::instance)
                                .filter(it -> suits(it, claim))
                                .findFirst());
    }

    private static boolean suits(Instance instance, ClaimType claim) {
        return instance.hosts().size() <= MAX_HOSTS
                && lastTickOf(instance) > 0
                && instance.model().claims().contains(claim)
                && TimelyWalks.holdIn(instance, claim.assumptions());
    }

    private static Instance extended(Instance instance) {
        return instance.withClocksTo(Math.max(lastTickOf(instance), EXTENDED_LAST_TICK));
    }

    private static int lastTickOf(Instance instance) {
        return instance.setup().faults().clocks().map(Faults.Clocks::last).orElse(0);
    }

    private TimelyWalks walksOf(Instance instance, ClaimType claim) {
        var limits =
                Values.filter(
                        claim.assumptions(),
                        it ->
                                it.is(Timely.class)
                                        || it.is(FairOnly.class)
                                        || it.is(LimitedSkew.class));
        var key = new WalksKey(instance.bounds(), lastTickOf(instance), limits);
        return walks.computeIfAbsent(key, _ -> new TimelyWalks(instance, fairSteps, limits));
    }

    /// A finite execution cannot refute an untimed claim.
    private Optional<ProofOutcome> violationIn(Instance instance, ClaimType claim) {
        return claim.is(Timed.class)
                ? walksOf(instance, claim)
                        .violationOf(claim)
                        .map(it ->
                                new ProofOutcome.Violated(
                                        LivenessRun.obligationOf(claim), reportOf(instance, it)))
                : Optional.empty();
    }

    /// Presents a violation as the finding of a random search that follows a minimal check.
    private Report reportOf(Instance instance, Verdict.Violated violation) {
        var plan = new ShortSearch(1, budget).planFor(sizes.base());
        var check = Checker.check(instance.claiming(List.of()), plan, budget.control(), _ -> {});
        var checked = instance.claiming(List.of(violation.property()));
        var remarks =
                new Remarks(
                        OptionalInt.empty(),
                        Optional.empty(),
                        Edge.NONE,
                        List.of(),
                        StrayValues.NONE,
                        List.of(),
                        /* foundAtRandom= */ true);
        return new Report(checked, plan, violation, check.census(), check.reached(), check.manner())
                .withRemarks(remarks);
    }
}
