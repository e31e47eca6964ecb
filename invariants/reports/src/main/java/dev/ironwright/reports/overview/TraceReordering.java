package dev.ironwright.reports.overview;

import com.google.common.collect.Comparators;

import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.WalkReport;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.explorer.steps.Watchdog;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.protocols.model.Instance;

import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Reorders the independent steps of a random counterexample, so that lower views come first. This
/// happens once, before the trace is shown or saved, so its steps have the same numbers everywhere.
public final class TraceReordering {

    private static final int MAX_STEPS = 200;

    /// The new order passes through other states, in which the model may hang.
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final Instance instance;
    private final Verdict.Violated original;
    private final List<OverviewStep> steps;

    private TraceReordering(Instance instance, Verdict.Violated original) {
        this.instance = instance;
        this.original = original;
        steps = OverviewStep.of(instance, original.trace(), _ -> false);
    }

    /// Returns a report with the reordered counterexample. The report is unchanged unless a replay
    /// of the new order violates the same claim at its end, and no claim earlier.
    public static WalkReport applyTo(Instance instance, WalkReport report) {
        if (!(report.verdict() instanceof Verdict.Violated violation)
                || violation.trace().length() <= TraceOverview.MIN_FOLDED_STEPS
                || violation.trace().length() > MAX_STEPS) {
            return report;
        }
        try {
            var verdict =
                    Watchdog.callWithTimeout(
                                    "reordering",
                                    TIMEOUT,
                                    () -> new TraceReordering(instance, violation).reorder())
                            .orElse(violation);
            return new WalkReport(
                    report.plan(),
                    verdict,
                    report.lengths(),
                    report.reach(),
                    report.shrunkFrom(),
                    report.elapsed());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return report;
        } catch (ExecutionException _) {
            // The model fails in one of the other states.
            return report;
        }
    }

    private Verdict.Violated reorder() {
        return ViewField.guess(steps)
                .map(it -> it.viewsOf(steps))
                .filter(views -> !Comparators.isInOrder(views, Comparator.naturalOrder()))
                .flatMap(this::replayByView)
                .orElse(original);
    }

    private Optional<Verdict.Violated> replayByView(List<ViewField.View> views) {
        var generator = SuccessorGenerator.along(instance, original.trace());
        var claims = new StateClaims(instance);
        var remaining =
                IntStream.range(0, steps.size())
                        .boxed()
                        .sorted(Comparator.comparing(views::get))
                        .collect(Collectors.toCollection(LinkedHashSet::new));
        var trace = new Trace(original.trace().initial(), List.of());
        while (!remaining.isEmpty()) {
            if (!claims.violations(trace).isEmpty() || !claims.admits(trace.last())) {
                return Optional.empty();
            }
            var next = removeFirstEnabled(remaining, generator.successors(trace.last()));
            if (next.isEmpty()) {
                return Optional.empty();
            }
            trace = trace.then(next.get());
        }
        var reordered = trace;
        var name = original.property();
        return claims.violations(reordered).stream()
                .filter(it -> it.property().equals(name))
                .findFirst()
                .map(it ->
                        new Verdict.Violated(
                                name, it.tuple(), reordered, claims.beside(name, reordered)));
    }

    private Optional<Trace.Transition> removeFirstEnabled(
            Set<Integer> remaining, List<Trace.Transition> enabled) {
        for (int index : List.copyOf(remaining)) {
            var step = steps.get(index);
            var match = enabled.stream().filter(it -> it.step().equals(step.step())).findFirst();
            if (match.isPresent() && step.causes().noneMatch(remaining::contains)) {
                remaining.remove(index);
                return match;
            }
        }
        return Optional.empty();
    }
}
