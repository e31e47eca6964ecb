package dev.ironwright.invariants.agreement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.ImmutableSet;

import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.reference.ReferenceExplorer.Findings;
import dev.ironwright.invariants.fixtures.Agreement;
import dev.ironwright.invariants.fixtures.TraceValidator;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Compares symbolic search with explicit search on one model.
final class SymbolicAgreement {
    /// The size up to which a model is also searched without optimizations.
    private static final int MAX_STATES_UNOPTIMIZED = 200;

    /// Deeper models are infinite, with channels that grow without bound.
    private static final int MAX_DEPTH = 60;

    private SymbolicAgreement() {}

    /// Returns the report of the symbolic search, or empty if the model has too many states or
    /// must be rejected.
    static Optional<Report> assertAgreement(Instance instance, Plan plan, long maxStates) {
        if (instance.setup().breaksConnections()) {
            assertThrows(
                    MistakeException.class,
                    () -> Agreement.check(instance, plan.withOrder(Order.SYMBOLIC)));
            return Optional.empty();
        }
        var bounded =
                plan.withMaxStates(maxStates).withMaxDepth(Math.min(plan.maxDepth(), MAX_DEPTH));
        var expected = Agreement.check(instance, bounded.withWorkers(1));
        if (expected.verdict() instanceof Verdict.HoldsWithin(var limit, int depth, var _)
                && (limit == Verdict.Limit.STATES || depth < plan.maxDepth())) {
            return Optional.empty();
        }
        var reports = new ArrayList<Report>();
        for (var mode : List.of(Optimizations.ON, Optimizations.EAGER, Optimizations.UNCACHED)) {
            if (!mode.enabled() && expected.census().distinct() > MAX_STATES_UNOPTIMIZED) {
                continue;
            }
            var report =
                    Agreement.check(
                            instance, plan.withOrder(Order.SYMBOLIC).withOptimizations(mode));
            assertEquals(outcome(expected), outcome(report), () -> mode + ": " + report.verdict());
            if (!(report.verdict() instanceof Verdict.Failed)) {
                new TraceValidator(instance).assertValidTraces(report);
            }
            reports.add(report);
        }
        return Optional.of(reports.getFirst());
    }

    /// Returns the parts of a report on which the symbolic and explicit-state searches must
    /// agree. State counts and coverage are included only if no counterexample or error ended
    /// the search.
    private static List<?> outcome(Report report) {
        if (report.verdict().counterexample().isPresent()
                || report.verdict() instanceof Verdict.Failed) {
            var findings = Findings.of(report);
            return List.of(findings.verdict(), findings.property(), findings.length());
        }
        return List.of(
                report.verdict(),
                report.census().distinct(),
                report.goals().keySet(),
                report.remarks().edge(),
                report.coverage().actions().stream().map(it -> it.enabled() > 0).toList(),
                ImmutableSet.copyOf(report.cells()),
                ImmutableSet.copyOf(report.crashes()));
    }
}
