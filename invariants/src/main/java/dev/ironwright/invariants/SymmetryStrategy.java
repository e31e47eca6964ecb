package dev.ironwright.invariants;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Storage.Identity;
import dev.ironwright.explorer.SymmetryUse;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.search.Explorer;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.Claims;
import dev.ironwright.invariants.estimate.UnboundedFields;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Mistake;

import java.time.Duration;
import java.util.Optional;

/// The reductions of a check, in the order in which they are tried. Each search has fresh tables.
///
/// With `--symmetry auto --por auto`:
///
/// 1. every state for itself, while there are few, so that counts are those of other tools;
/// 2. when there are many: with symmetry, if the model declares what is interchangeable;
/// 3. without symmetry, if what is declared turns out to be wrong.
///
/// Within 1 and 3 `PartialOrderStrategy` leaves out redundant orders of steps where a trial shows that it
/// is worth it.
final class SymmetryStrategy {

    private final Instance instance;
    private final Plan plan;
    private final Control control;
    private final Progress.Listener listener;
    private final long began = System.nanoTime();

    SymmetryStrategy(Instance instance, Plan plan, Control control, Progress.Listener listener) {
        this.instance = instance;
        this.plan = plan;
        this.control = control;
        this.listener = listener;
    }

    Report check() {
        var report =
                switch (plan.symmetry()) {
                    case OFF -> unreduced("The reduction is switched off.");
                    case ON -> reduced();
                    case AUTO -> asNeeded();
                };
        var told =
                UnboundedFields.said(declared() ? report : report.withSymmetry(SymmetryUse.NONE))
                        .withPlan(plan);
        listener.on(new Progress.Ended(told));
        return told;
    }

    private boolean declared() {
        return !instance.setup().symmetries().isEmpty();
    }

    private boolean canReduce() {
        return plan.order() == Order.BREADTH_FIRST
                && !plan.keepsGoing()
                && plan.storage().identity() == Identity.FINGERPRINT
                && plan.storage().checkpoints().isEmpty();
    }

    private Report asNeeded() {
        if (!declared() || !canReduce() || plan.maxStates() <= plan.many()) {
            return unreduced(
                    "This search is too small for it, or of a kind that it does not support.");
        }
        var small = search(plan.withSymmetry(Plan.Symmetry.OFF).withMaxStates(plan.many()));
        if (!stoppedAtMany(small)) {
            return small.withSymmetry(
                    new SymmetryUse(
                            false,
                            "There are fewer than %,d states, too few to need it; --symmetry on"
                                            .formatted(plan.many())
                                    + " reduces them."));
        }
        var reduced = search(plan.withSymmetry(Plan.Symmetry.ON));
        var later =
                asymmetry(reduced)
                        .map(wrong -> unreduced("The declared symmetry is wrong: " + wrong.what()))
                        .orElse(reduced);
        return further(small, later);
    }

    /// A search that began anew may be cut before it gets as far as the first one did, which then says more.
    private static Report further(Report first, Report later) {
        if (later.verdict() instanceof Verdict.HoldsWithin(var limit, int depth, var _)
                && first.verdict() instanceof Verdict.HoldsWithin(var _, int whole, var unreached)
                && depth < whole) {
            var why =
                    later.symmetry().reduced()
                            ? "Symmetry reduction was tried, and had not got as far in this time."
                            : later.symmetry().why();
            return first.withVerdict(new Verdict.HoldsWithin(limit, whole, unreached))
                    .withSymmetry(new SymmetryUse(false, why));
        }
        return later;
    }

    private static boolean stoppedAtMany(Report report) {
        return report.verdict() instanceof Verdict.HoldsWithin(var limit, var _, var _)
                && limit == Verdict.Limit.STATES;
    }

    private static Optional<Mistake> asymmetry(Report report) {
        return report.verdict() instanceof Verdict.Failed(var mistake, var _)
                        && mistake.kind() == Mistake.Kind.NOT_SYMMETRIC
                ? Optional.of(mistake)
                : Optional.empty();
    }

    private Report unreduced(String why) {
        return search(plan.withSymmetry(Plan.Symmetry.OFF))
                .withSymmetry(new SymmetryUse(false, why));
    }

    /// The search says itself what it made sure of, unless it failed.
    private Report reduced() {
        var report = search(plan.withSymmetry(Plan.Symmetry.ON));
        return asymmetry(report).isEmpty()
                ? report
                : report.withSymmetry(new SymmetryUse(false, "The declared symmetry is wrong."));
    }

    private Report search(Plan attempt) {
        var left = plan.maxTime().minusNanos(System.nanoTime() - began);
        var inTime = attempt.withMaxTime(left.toMillis() < 1 ? Duration.ofMillis(1) : left);
        var tables = new Tables(instance, plan.optimizations());
        return Explorer.explore(tables, new Claims(tables), inTime, control, this::pass);
    }

    /// The end of an attempt is not that of the check.
    private void pass(Progress progress) {
        if (!(progress instanceof Progress.Ended)) {
            listener.on(progress);
        }
    }
}
