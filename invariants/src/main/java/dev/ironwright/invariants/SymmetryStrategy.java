package dev.ironwright.invariants;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Storage.Identity;
import dev.ironwright.explorer.SymmetryUse;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.internal.algorithm.Explorer;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.monitor.Claims;
import dev.ironwright.invariants.estimate.UnboundedFields;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Mistake;

import java.time.Duration;
import java.util.Optional;

/// Decides whether a check uses symmetry reduction. With `--symmetry auto`, it runs up to three
/// independent searches:
///
/// 1. without symmetry, up to a state limit, so that small counts match those of other tools;
/// 2. with symmetry, if that limit is reached and the model declares a symmetry;
/// 3. without symmetry again, if the declared symmetry turns out to be invalid.
///
/// Searches 1 and 3 may use partial-order reduction (see `PartialOrderStrategy`).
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
                    case OFF -> unreduced("Symmetry reduction is disabled.");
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
                    "The state limit is too low to need symmetry reduction, or the"
                            + " search options do not support it.");
        }
        var small = search(plan.withSymmetry(Plan.Symmetry.OFF).withMaxStates(plan.many()));
        if (!stoppedAtMany(small)) {
            return small.withSymmetry(
                    new SymmetryUse(
                            false,
                            "Symmetry reduction is skipped for fewer than %,d states."
                                            .formatted(plan.many())
                                    + " Use --symmetry on to force it."));
        }
        var reduced = search(plan.withSymmetry(Plan.Symmetry.ON));
        var later =
                asymmetry(reduced)
                        .map(wrong -> unreduced("The declared symmetry is wrong: " + wrong.what()))
                        .orElse(reduced);
        return further(small, later);
    }

    /// Prefers the first report if the restarted search stopped at a smaller depth.
    private static Report further(Report first, Report later) {
        if (later.verdict() instanceof Verdict.HoldsWithin(var limit, int depth, var _)
                && first.verdict() instanceof Verdict.HoldsWithin(var _, int whole, var unreached)
                && depth < whole) {
            var why =
                    later.symmetry().reduced()
                            ? "The search with symmetry reduction stopped at a smaller"
                                    + " depth, so the unreduced search is reported."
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

    /// Forwards progress, except the end of an individual search.
    private void pass(Progress progress) {
        if (!(progress instanceof Progress.Ended)) {
            listener.on(progress);
        }
    }
}
