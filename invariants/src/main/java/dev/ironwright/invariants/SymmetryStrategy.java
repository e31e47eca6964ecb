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
    private final long startNanos = System.nanoTime();

    SymmetryStrategy(Instance instance, Plan plan, Control control, Progress.Listener listener) {
        this.instance = instance;
        this.plan = plan;
        this.control = control;
        this.listener = listener;
    }

    Report check() {
        var report =
                switch (plan.symmetry()) {
                    case OFF -> searchUnreduced("Symmetry reduction is disabled.");
                    case ON -> searchReduced();
                    case AUTO -> searchWithAutomaticSymmetry();
                };
        var finalReport =
                UnboundedFields.addForecast(
                                declaresSymmetry() ? report : report.withSymmetry(SymmetryUse.NONE))
                        .withPlan(plan);
        listener.on(new Progress.Ended(finalReport));
        return finalReport;
    }

    private boolean declaresSymmetry() {
        return !instance.setup().symmetries().isEmpty();
    }

    private boolean canReduce() {
        return plan.order() == Order.BREADTH_FIRST
                && !plan.keepsGoing()
                && plan.storage().identity() == Identity.FINGERPRINT
                && plan.storage().checkpoints().isEmpty();
    }

    private Report searchWithAutomaticSymmetry() {
        if (!declaresSymmetry() || !canReduce() || plan.maxStates() <= plan.many()) {
            return searchUnreduced(
                    "The state limit is too low to need symmetry reduction, or the"
                            + " search options do not support it.");
        }
        var firstReport = search(plan.withSymmetry(Plan.Symmetry.OFF).withMaxStates(plan.many()));
        if (!reachedStateLimit(firstReport)) {
            return firstReport.withSymmetry(
                    new SymmetryUse(
                            false,
                            "Symmetry reduction is skipped for fewer than %,d states."
                                            .formatted(plan.many())
                                    + " Use --symmetry on to force it."));
        }
        var reduced = search(plan.withSymmetry(Plan.Symmetry.ON));
        var later =
                asymmetry(reduced)
                        .map(mistake ->
                                searchUnreduced(
                                        "The declared symmetry is wrong: " + mistake.what()))
                        .orElse(reduced);
        return deeperReport(firstReport, later);
    }

    /// Returns the report of the restarted search, unless that search stopped at a smaller
    /// depth than the first one.
    private static Report deeperReport(Report first, Report later) {
        if (later.verdict() instanceof Verdict.HoldsWithin(var limit, int depth, var _)
                && first.verdict()
                        instanceof Verdict.HoldsWithin(var _, int firstDepth, var unreached)
                && depth < firstDepth) {
            var why =
                    later.symmetry().reduced()
                            ? "The search with symmetry reduction stopped at a smaller"
                                    + " depth, so the unreduced search is reported."
                            : later.symmetry().why();
            return first.withVerdict(new Verdict.HoldsWithin(limit, firstDepth, unreached))
                    .withSymmetry(new SymmetryUse(false, why));
        }
        return later;
    }

    private static boolean reachedStateLimit(Report report) {
        return report.verdict() instanceof Verdict.HoldsWithin(var limit, var _, var _)
                && limit == Verdict.Limit.STATES;
    }

    private static Optional<Mistake> asymmetry(Report report) {
        return report.verdict() instanceof Verdict.Failed(var mistake, var _)
                        && mistake.kind() == Mistake.Kind.NOT_SYMMETRIC
                ? Optional.of(mistake)
                : Optional.empty();
    }

    private Report searchUnreduced(String why) {
        return search(plan.withSymmetry(Plan.Symmetry.OFF))
                .withSymmetry(new SymmetryUse(false, why));
    }

    private Report searchReduced() {
        var report = search(plan.withSymmetry(Plan.Symmetry.ON));
        return asymmetry(report).isEmpty()
                ? report
                : report.withSymmetry(new SymmetryUse(false, "The declared symmetry is wrong."));
    }

    private Report search(Plan attempt) {
        var remaining = plan.maxTime().minusNanos(System.nanoTime() - startNanos);
        var timedPlan =
                attempt.withMaxTime(remaining.toMillis() < 1 ? Duration.ofMillis(1) : remaining);
        var tables = new Tables(instance, plan.optimizations());
        return Explorer.explore(
                tables, new Claims(tables), timedPlan, control, this::forwardProgress);
    }

    /// Forwards a progress event to the listener, unless it marks the end of an individual
    /// search.
    private void forwardProgress(Progress progress) {
        if (!(progress instanceof Progress.Ended)) {
            listener.on(progress);
        }
    }
}
