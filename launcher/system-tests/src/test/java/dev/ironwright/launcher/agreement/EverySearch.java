package dev.ironwright.launcher.agreement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Maps;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.SearchShortcut;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.Checker;
import dev.ironwright.invariants.liveness.LivenessChecker;
import dev.ironwright.protocols.Temporal;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Checks a small model with no optimization, and by every search with all of them forced.
final class EverySearch {

    /// The random search is off, because it could find what a faulty shortcut misses.
    private static final Plan PLAIN =
            Plan.DEFAULT
                    .withWorkers(1)
                    .withRandomSearch(false)
                    .withSelectedSets(false)
                    .withSymmetry(Plan.Symmetry.OFF)
                    .withPartialOrder(Plan.PartialOrder.OFF);

    /// A deeper model is often infinite, with values that grow in every step.
    private static final int MAX_DEPTH = 100;

    /// Iterative deepening, and a search that separates every order of a set, repeat much work.
    private static final int MAX_STATES_OF_SLOW_SEARCHES = 500;

    /// Some test models have few states, but hang or have millions of steps.
    private static final Duration MAX_TIME = Duration.ofSeconds(5);

    private EverySearch() {}

    /// Asserts that verdicts, goals and counts agree.
    ///
    /// @return the report of the plain search; empty if the model is too large or has an error
    static Optional<Report> assertAgreement(
            Instance instance, boolean findsDeadlocks, int maxStates) {
        var plan = PLAIN.withDeadlock(findsDeadlocks);
        var uncached = plan.withOptimizations(Optimizations.UNCACHED);
        Report plain;
        try {
            plain =
                    check(
                            instance,
                            uncached.withMaxStates(maxStates)
                                    .withMaxDepth(MAX_DEPTH)
                                    .withMaxTime(MAX_TIME)
                                    .withStepTime(MAX_TIME));
        } catch (MistakeException _) {
            return Optional.empty();
        }
        if (plain.verdict() instanceof Verdict.HoldsWithin
                || plain.verdict() instanceof Verdict.Failed) {
            return Optional.empty();
        }
        searchesFor(plain, plan).forEach((name, it) -> assertAgrees(name, plain, it));
        if (plain.exploredAll()
                && instance.model().claims().stream().anyMatch(it -> it.is(Temporal.class))) {
            assertEquals(
                    liveness(instance, uncached),
                    liveness(instance, plan.withOptimizations(Optimizations.EAGER)),
                    "liveness");
        }
        return Optional.of(plain);
    }

    private static Map<String, Plan> searchesFor(Report plain, Plan plan) {
        var eager = plan.withOptimizations(Optimizations.EAGER);
        var plans = new LinkedHashMap<String, Plan>();
        plans.put("eager", eager);
        plans.put("direct", plan.withOptimizations(Optimizations.DIRECT));
        plans.put("switching", plan.withOptimizations(Optimizations.SWITCHING).withWorkers(2));
        plans.put("partial order", eager.withPartialOrder(Plan.PartialOrder.ON));
        if (!plain.instance().setup().symmetries().isEmpty()) {
            plans.put("symmetry", eager.withSymmetry(Plan.Symmetry.ON));
        }
        boolean isTiny = plain.census().distinct() <= MAX_STATES_OF_SLOW_SEARCHES;
        if (isTiny) {
            plans.put("no optimizations", plan.withOptimizations(Optimizations.OFF));
        }
        for (var order : Order.values()) {
            // Past a counterexample, the model may be infinite, or have errors.
            boolean isApplicable =
                    switch (order) {
                        case BREADTH_FIRST -> false;
                        case DEPTH_FIRST -> plain.exploredAll();
                        case ITERATIVE_DEEPENING -> isTiny;
                        case SYMBOLIC ->
                                SearchShortcut.SYMBOLIC.supports(plain.instance())
                                        && plain.instance().hosts().size() <= 16;
                        case HOST_SETS -> true;
                    };
            if (isApplicable) {
                // Without a threshold, no breadth-first search replaces the findings of the host
                // sets.
                plans.put(order.label(), eager.withOrder(order).withMany(1));
            }
        }
        return plans;
    }

    private static void assertAgrees(String search, Report plain, Plan plan) {
        // Host sets finish a host's local steps before they check a claim, and past a
        // counterexample those may be infinite, or hang.
        boolean mayNotEnd = plan.order() == Order.HOST_SETS && !plain.exploredAll();
        Report report;
        try {
            report = check(plain.instance(), mayNotEnd ? plan.withMaxTime(MAX_TIME) : plan);
        } catch (MistakeException e) {
            if (rejectsSymmetry(plan, e.mistake())) {
                return;
            }
            throw new AssertionError(search, e);
        }
        if (report.verdict() instanceof Verdict.Failed(var mistake, var _)
                && rejectsSymmetry(plan, mistake)) {
            return;
        }
        if (mayNotEnd && (report.verdict() instanceof Verdict.HoldsWithin || hangs(report))) {
            return;
        }
        var message = search + ": " + report.verdict();
        var shortest = plain.verdict().counterexample();
        if (shortest.isPresent()) {
            // Another order of steps can reach another failure first.
            int length = report.verdict().counterexample().map(Trace::length).orElse(-1);
            assertTrue(length >= shortest.get().length(), message);
            if (plan.order() == Order.BREADTH_FIRST
                    && plan.partialOrder() == Plan.PartialOrder.OFF) {
                assertEquals(shortest.get().length(), length, message);
            }
            return;
        }
        assertEquals(plain.verdict(), report.verdict(), message);
        assertEquals(plain.goals().keySet(), report.goals().keySet(), message);
        assertEquals(exercised(plain), exercised(report), message);
        boolean isReduced =
                plan.symmetry() == Plan.Symmetry.ON || plan.partialOrder() == Plan.PartialOrder.ON;
        if (!isReduced && plan.optimizations() != Optimizations.OFF) {
            assertEquals(plain.census().distinct(), report.census().distinct(), message);
        }
    }

    private static boolean hangs(Report report) {
        return report.verdict() instanceof Verdict.Failed it
                && it.mistake().kind() == Mistake.Kind.STEP_HANGS;
    }

    /// Some test models declare a false symmetry on purpose.
    private static boolean rejectsSymmetry(Plan plan, Mistake mistake) {
        return plan.symmetry() == Plan.Symmetry.ON && mistake.kind() == Mistake.Kind.NOT_SYMMETRIC;
    }

    /// Returns the facts from which doubts about vacuous claims and unused actions are derived.
    private static List<?> exercised(Report report) {
        var coverage = report.coverage();
        return List.of(
                Values.map(coverage.actions(), it -> it.action() + " " + (it.enabled() > 0)),
                Values.map(coverage.claims(), it -> it.claim() + " " + (it.tuples() > 0)),
                Values.map(
                        coverage.claims(),
                        it -> Maps.transformValues(it.premises(), count -> count > 0)));
    }

    private static List<String> liveness(Instance instance, Plan plan) {
        var result = LivenessChecker.check(instance, plan, new Control(), Progress.Listener.SILENT);
        return Values.map(
                result.claimResults(),
                it -> it.claimName() + " " + it.verdict().getClass().getSimpleName());
    }

    private static Report check(Instance instance, Plan plan) {
        return Checker.check(instance, plan, new Control(), Progress.Listener.SILENT);
    }
}
