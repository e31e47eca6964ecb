package dev.ironwright.invariants;

import com.google.common.collect.Comparators;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.PartialOrderUse;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.SearchShortcut;
import dev.ironwright.explorer.Storage;
import dev.ironwright.explorer.Storage.Identity;
import dev.ironwright.explorer.SymmetryUse;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.internal.algorithm.Explorer;
import dev.ironwright.explorer.search.SearchContext;
import dev.ironwright.explorer.search.StateObserver;
import dev.ironwright.explorer.symmetry.SymmetrySampling;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.monitor.ClaimMonitor;
import dev.ironwright.invariants.estimate.UnboundedFieldDetector;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Mistake;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;

/// Decides whether a check uses symmetry reduction. With `--symmetry auto`, it runs up to three
/// independent searches:
///
/// 1. without symmetry, up to a state limit, so that small counts match those of other tools;
/// 2. with symmetry, if that limit is reached and the model declares a symmetry;
/// 3. without symmetry again, if the declared symmetry turns out to be invalid, or was only
///    sampled and the code does not establish it.
///
/// Searches 1 and 3 may use partial-order reduction (see `PartialOrderStrategy`).
///
/// With `--symmetry on`, a small search whose symmetry was only sampled is confirmed by a search
/// without symmetry.
final class SymmetryStrategy {

    private static final String SETS_NEED_NO_SYMMETRY =
            "A search over sets of states does not use symmetry reduction.";

    private final Instance instance;
    private final Plan requestedPlan;
    private final Control control;
    private final Progress.Listener listener;
    private final BiFunction<Tables, Plan, StateObserver> observerFactory;
    private final long startNanos = System.nanoTime();

    /// A lower bound on the number of states without symmetry reduction, from the reduced search.
    private volatile double minUnreducedSize;

    SymmetryStrategy(
            Instance instance,
            Plan requestedPlan,
            Control control,
            Progress.Listener listener,
            BiFunction<Tables, Plan, StateObserver> observerFactory) {
        this.instance = instance;
        this.requestedPlan = requestedPlan;
        this.control = control;
        this.listener = listener;
        this.observerFactory = observerFactory;
    }

    Report check() {
        var report =
                switch (SearchShortcut.SYMMETRY.supports(instance)
                        ? requestedPlan.symmetry()
                        : Plan.Symmetry.OFF) {
                    case OFF -> searchWithoutSymmetry(explainDisabledSymmetry());
                    case ON -> searchWithSymmetry();
                    case AUTO -> searchWithAutomaticSymmetry();
                };
        var finalReport =
                UnboundedFieldDetector.addForecast(
                                declaresSymmetry() ? report : report.withSymmetry(SymmetryUse.NONE))
                        .withPlan(requestedPlan);
        listener.on(new Progress.Ended(finalReport));
        return finalReport;
    }

    private String explainDisabledSymmetry() {
        var unsupported = SearchShortcut.SYMMETRY.firstUnsupportedIn(instance);
        if (unsupported.isPresent()) {
            return "Symmetry reduction does not support " + unsupported.get().description() + ".";
        }
        if (!requestedPlan.optimizations().enabled()) {
            return "--no-optimizations disables symmetry reduction.";
        }
        if (requestedPlan.order() == Order.SYMBOLIC) {
            return "Symbolic search does not use symmetry reduction.";
        }
        if (requestedPlan.order() == Order.HOST_SETS) {
            return SETS_NEED_NO_SYMMETRY;
        }
        if (requestedPlan.order() != Order.BREADTH_FIRST) {
            return "Symmetry reduction requires breadth-first search.";
        }
        return "Symmetry reduction is disabled by --symmetry off, or by --exact, --from, --cluster,"
                + " checkpoints or the liveness command.";
    }

    private boolean declaresSymmetry() {
        return !instance.setup().symmetries().isEmpty();
    }

    private boolean supportsSymmetryReduction() {
        return requestedPlan.order() == Order.BREADTH_FIRST
                && !requestedPlan.keepsGoing()
                && requestedPlan.storage().identity() == Identity.FINGERPRINT
                && requestedPlan.storage().checkpoints().isEmpty();
    }

    private Report searchWithAutomaticSymmetry() {
        if (!declaresSymmetry()
                || !supportsSymmetryReduction()
                || requestedPlan.maxStates() <= requestedPlan.many()) {
            return searchWithoutSymmetry(
                    "The state limit is too low to need symmetry reduction, or the"
                            + " search options do not support it.");
        }
        var firstReport =
                runSearch(
                        requestedPlan
                                .withSymmetry(Plan.Symmetry.OFF)
                                .withMaxStates(requestedPlan.many()));
        if (firstReport.census().symbolic().isPresent()) {
            return firstReport.withSymmetry(new SymmetryUse(false, SETS_NEED_NO_SYMMETRY));
        }
        if (!reachedStateLimit(firstReport)) {
            return firstReport.withSymmetry(
                    new SymmetryUse(
                            false,
                            String.format(
                                            Locale.ROOT,
                                            "Symmetry reduction is skipped for fewer than %,d"
                                                    + " states.",
                                            requestedPlan.many())
                                    + " Use --symmetry on to force it."));
        }
        var reducedReport = runSearch(requestedPlan.withSymmetry(Plan.Symmetry.ON));
        var laterReport =
                reasonToDistrust(reducedReport)
                        .map(this::searchWithoutSymmetry)
                        .orElse(reducedReport);
        return deeperReport(firstReport, laterReport);
    }

    /// A counterexample is a real execution even if the symmetry is wrong, but its absence counts
    /// only if the symmetry was verified completely or established from the code.
    private static Optional<String> reasonToDistrust(Report reducedReport) {
        boolean foundNothing =
                switch (reducedReport.verdict()) {
                    case Verdict.Holds _, Verdict.HoldsWithin _, Verdict.Unreached _ -> true;
                    default -> false;
                };
        if (foundNothing && reducedReport.symmetry().sampled()) {
            return Optional.of(
                    "The search was repeated without symmetry reduction. "
                            + reducedReport.symmetry().why());
        }
        return asymmetryError(reducedReport)
                .map(modelError -> "The declared symmetry is wrong: " + modelError.what());
    }

    /// Chooses which of two searches to report. The later search is preferred, unless both
    /// stopped at a limit and the first one reached a greater depth.
    private static Report deeperReport(Report earlierReport, Report laterReport) {
        if (laterReport.verdict() instanceof Verdict.HoldsWithin(var limit, int laterDepth, var _)
                && earlierReport.verdict()
                        instanceof Verdict.HoldsWithin(var _, int earlierDepth, var unreachedGoals)
                && laterDepth < earlierDepth) {
            var reason =
                    laterReport.symmetry().reduced()
                            ? "The search with symmetry reduction stopped at a smaller"
                                    + " depth, so the unreduced search is reported."
                            : laterReport.symmetry().why();
            return earlierReport
                    .withVerdict(new Verdict.HoldsWithin(limit, earlierDepth, unreachedGoals))
                    .withSymmetry(new SymmetryUse(false, reason));
        }
        return laterReport;
    }

    private static boolean reachedStateLimit(Report report) {
        return report.verdict() instanceof Verdict.HoldsWithin(var limit, var _, var _)
                && limit == Verdict.Limit.STATES;
    }

    private static Optional<Mistake> asymmetryError(Report report) {
        return report.verdict() instanceof Verdict.Failed(var modelError, var _)
                        && modelError.kind() == Mistake.Kind.NOT_SYMMETRIC
                ? Optional.of(modelError)
                : Optional.empty();
    }

    private Report searchWithoutSymmetry(String reason) {
        return runSearch(requestedPlan.withSymmetry(Plan.Symmetry.OFF))
                .withSymmetry(new SymmetryUse(false, reason));
    }

    private Report searchWithSymmetry() {
        var report = runSearch(requestedPlan.withSymmetry(Plan.Symmetry.ON));
        return asymmetryError(report).isEmpty()
                ? confirmIfSampled(report)
                : report.withSymmetry(new SymmetryUse(false, "The declared symmetry is wrong."));
    }

    /// Repeats a small search without the reduction if its verdict relies on a sample. This costs
    /// less than comparing every step under every permutation. If a limit ends the repetition,
    /// the report remains marked as sampled. A repetition that cannot finish is kept short.
    private Report confirmIfSampled(Report reducedReport) {
        if (!reducedReport.symmetry().sampled()
                || requestedPlan.optimizations() != Optimizations.ON
                || reducedReport.census().distinct() >= SymmetrySampling.MAX_STATES_TO_CONFIRM
                || !finishedWithoutCounterexample(reducedReport)) {
            return reducedReport;
        }
        var storage = requestedPlan.storage();
        var unreducedPlan =
                requestedPlan
                        .withSymmetry(Plan.Symmetry.OFF)
                        .withPartialOrder(Plan.PartialOrder.OFF)
                        .withSelectedSets(false)
                        .withMaxStates(SymmetrySampling.confirmationStateLimit(minUnreducedSize))
                        .withStorage(
                                new Storage(
                                        storage.identity(),
                                        storage.memory(),
                                        storage.room(),
                                        Optional.empty()));
        listener.on(new Progress.Began(Progress.Phase.SYMMETRY_CONFIRMATION));
        var unreducedReport =
                searchOnce(
                        withRemainingTime(unreducedPlan),
                        (_, _) -> StateObserver.NONE,
                        this::forwardConfirmationProgress);
        var timedReport = reducedReport.withAddedTime(unreducedReport.census().elapsed());
        if (unreducedReport.verdict() instanceof Verdict.HoldsWithin
                && !finishedWithoutCounterexample(unreducedReport)) {
            return timedReport;
        }
        if (!unreducedReport.verdict().equals(reducedReport.verdict())) {
            return unreducedReport
                    .withAddedTime(reducedReport.census().elapsed())
                    .withSymmetry(
                            new SymmetryUse(
                                    false,
                                    "The declared symmetry is wrong: the search with symmetry"
                                        + " reduction gave another verdict, so the unreduced search"
                                        + " is reported."));
        }
        return timedReport.withSymmetry(
                new SymmetryUse(
                        true,
                        String.format(
                                Locale.ROOT,
                                "The symmetry was only sampled, so a search of all %,d states"
                                        + " without the reduction confirmed the verdict.",
                                unreducedReport.census().distinct())));
    }

    /// Returns true if the search covered all states up to the depth limit and found no error.
    private static boolean finishedWithoutCounterexample(Report report) {
        return switch (report.verdict()) {
            case Verdict.Holds _, Verdict.Unreached _ -> true;
            case Verdict.HoldsWithin(var limit, var _, var _) -> limit == Verdict.Limit.DEPTH;
            default -> false;
        };
    }

    /// Runs a search and returns its report. Saturation and partial-order reduction can call
    /// model code with inputs that an ordinary search never produces. If the model hangs
    /// during such a search, the search may therefore be repeated without that optimization.
    private Report runSearch(Plan searchPlan) {
        var report = searchOnce(withRemainingTime(searchPlan));
        if (!hangs(report)) {
            return report;
        }
        if (report.census().symbolic().isPresent() && !report.census().hasDepth()) {
            return searchByLevels(searchPlan).orElse(report);
        }
        boolean mayHaveUsedPartialOrder =
                switch (searchPlan.partialOrder()) {
                    case OFF -> false;
                    case ON -> true;
                    case AUTO ->
                            report.partialOrder().reduced()
                                    || report.census().distinct() >= searchPlan.many();
                };
        if (!mayHaveUsedPartialOrder
                || !supportsSymmetryReduction()
                || searchPlan.symmetry() == Plan.Symmetry.ON) {
            return report;
        }
        // The reduction evaluates claims on pairs of host states that may never occur together.
        return searchOnce(withRemainingTime(searchPlan.withPartialOrder(Plan.PartialOrder.OFF)))
                .withPartialOrder(
                        new PartialOrderUse(
                                false,
                                "All interleavings are explored, because model code did not return"
                                        + " during partial-order reduction."));
    }

    /// Repeats a search over sets level by level, with a short time limit, after the model hung.
    /// Unlike saturation and host sets, this search does not run the model in states
    /// beyond a violation. Returns the new report, or empty if the search hangs too or stops
    /// at a limit.
    private Optional<Report> searchByLevels(Plan searchPlan) {
        var levelPlan = withRemainingTime(searchPlan).withMaxDepth(Integer.MAX_VALUE - 1);
        var maxTime =
                Comparators.min(levelPlan.maxTime(), requestedPlan.stepTime().multipliedBy(3));
        return Optional.of(searchOnce(levelPlan.withMaxTime(maxTime)))
                .filter(it -> !hangs(it) && !(it.verdict() instanceof Verdict.HoldsWithin));
    }

    private static boolean hangs(Report report) {
        return report.verdict() instanceof Verdict.Failed(var modelError, var _)
                && modelError.kind() == Mistake.Kind.STEP_HANGS;
    }

    private Plan withRemainingTime(Plan searchPlan) {
        return searchPlan.withTimeSpent(Duration.ofNanos(System.nanoTime() - startNanos));
    }

    private Report searchOnce(Plan timedPlan) {
        return searchOnce(timedPlan, observerFactory, this::forwardProgress);
    }

    private Report searchOnce(
            Plan timedPlan,
            BiFunction<Tables, Plan, StateObserver> searchObserverFactory,
            Progress.Listener searchListener) {
        var tables = new Tables(instance, requestedPlan.optimizations());
        // A requested limit counts single states. The limit that only ends the first search does
        // not.
        boolean selectsSets =
                timedPlan.selectsSets() && requestedPlan.maxStates() == Long.MAX_VALUE;
        return Explorer.explore(
                new SearchContext(
                        tables,
                        new ClaimMonitor(tables),
                        timedPlan.withSelectedSets(selectsSets),
                        control,
                        searchListener,
                        searchObserverFactory.apply(tables, timedPlan),
                        size -> minUnreducedSize = size));
    }

    private void forwardConfirmationProgress(Progress progress) {
        if (progress instanceof Progress.Snapshot(var _, var census, long memory)) {
            listener.on(
                    new Progress.Snapshot(Progress.Phase.SYMMETRY_CONFIRMATION, census, memory));
        }
    }

    /// Forwards a progress event to the listener. End-of-search events are dropped, because
    /// one check may run several searches but must report its end only once.
    private void forwardProgress(Progress progress) {
        if (!(progress instanceof Progress.Ended)) {
            listener.on(progress);
        }
    }
}
