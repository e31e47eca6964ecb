package dev.ironwright.explorer.internal.simulation;

import com.google.errorprone.annotations.CheckReturnValue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.WalkPlan;
import dev.ironwright.explorer.WalkReport;
import dev.ironwright.explorer.internal.trace.ExecutionEnd;
import dev.ironwright.explorer.internal.trace.Paths;
import dev.ironwright.explorer.internal.trace.Paths.Path;
import dev.ironwright.explorer.internal.trace.TraceShrinker;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.search.InitialStateFilter;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.search.WorkerPool;
import dev.ironwright.explorer.steps.Watchdog;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.model.MistakeException;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// Simulates random executions until one ends in a violation, a deadlock or a model error. The
/// same seed produces the same executions.
///
/// Uses the same transition tables as exhaustive search. Not thread-safe.
public final class RandomWalks {

    private final Tables tables;
    private final Monitor monitor;
    private final WalkPlan plan;
    private final WalkCoverage coverage;
    private final Row[] rows;
    private final Arrival next;
    private OptionalInt shrunkFrom = OptionalInt.empty();
    private volatile WalkReport.Lengths lengths = WalkReport.Lengths.NONE;
    private BooleanSupplier timedOut = () -> false;

    /// The reached goals, as a bit set.
    private long reachedGoals;

    /// @param tables the transition tables, shared with the monitor
    public RandomWalks(Tables tables, Monitor monitor, WalkPlan plan) {
        this.tables = tables;
        this.monitor = monitor;
        this.plan = plan;
        coverage = new WalkCoverage(tables);
        rows = new Row[tables.rowsAtMost()];
        next = new Arrival(tables.width());
    }

    /// Runs the simulation with a time limit, notifying the listener after each walk.
    @CheckReturnValue
    public WalkReport run(
            Control control, Duration timeLimit, Consumer<WalkReport.Lengths> listener) {
        long startNanos = System.nanoTime();
        timedOut = () -> System.nanoTime() - startNanos > timeLimit.toNanos();
        return run(control, listener);
    }

    /// Runs the simulation, notifying the listener after each walk.
    @CheckReturnValue
    public WalkReport run(Control control, Consumer<WalkReport.Lengths> listener) {
        var startNanos = System.nanoTime();
        Verdict verdict;
        try (var pool = new WorkerPool(tables, Plan.DEFAULT.withWorkers(1), () -> {})) {
            verdict = pool.call(() -> walkAll(control, listener), () -> {});
        } catch (MistakeException e) {
            verdict = new Verdict.Failed(e.mistake(), Optional.empty());
        }
        var elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
        return new WalkReport(plan, verdict, lengths, coverage.reach(goals()), shrunkFrom, elapsed);
    }

    private Verdict walkAll(Control control, Consumer<WalkReport.Lengths> listener) {
        var random = new SplittableRandom(plan.seed());
        lengths = WalkReport.Lengths.NONE;
        for (var i = 0; i < plan.walks(); i++) {
            if (!control.proceed()) {
                return noViolation(Verdict.Limit.CANCELLED);
            }
            if (timedOut.getAsBoolean()) {
                return noViolation(Verdict.Limit.TIME);
            }
            var walk = new Walk(i, random.split());
            var failure = walk.run(control);
            lengths = lengths.and(walk.length());
            listener.accept(lengths);
            if (failure.isPresent()) {
                return failure.get();
            }
        }
        return noViolation(Verdict.Limit.DEPTH);
    }

    private List<String> goals() {
        return IntStream.range(0, monitor.goalNames().size())
                .filter(goal -> (reachedGoals >>> goal & 1) != 0)
                .mapToObj(monitor.goalNames()::get)
                .toList();
    }

    /// Returns the verdict for a simulation without a violation. Its depth is 0, because no
    /// level was explored completely.
    private static Verdict noViolation(Verdict.Limit limit) {
        return new Verdict.HoldsWithin(limit, 0, List.of());
    }

    /// An enabled transition that the walk can take next.
    private record Enabled(Row row, int transition) {}

    /// One random execution and the path that it has taken so far.
    private final class Walk {

        private final int number;
        private final SplittableRandom random;
        private final Path path = new Path(new ArrayList<>(), new ArrayList<>());

        /// @param number the zero-based index of the walk
        Walk(int number, SplittableRandom random) {
            this.number = number;
            this.random = random;
        }

        int length() {
            return Math.max(1, path.states().size());
        }

        Optional<Verdict> run(Control control) {
            BooleanSupplier isOverdue = () -> control.stopped() || timedOut.getAsBoolean();
            try {
                var executionEnd = tables.invoker().runUnless(isOverdue, () -> start(control));
                if (executionEnd.isEmpty()) {
                    return Optional.of(
                            noViolation(
                                    control.stopped()
                                            ? Verdict.Limit.CANCELLED
                                            : Verdict.Limit.TIME));
                }
                return executionEnd.get().map(end -> verdict(end, isOverdue));
            } catch (MistakeException e) {
                var trace = path.states().isEmpty() ? null : paths().trace(path);
                return Optional.of(new Verdict.Failed(e.mistake(), Optional.ofNullable(trace)));
            }
        }

        private Optional<ExecutionEnd> start(Control control) {
            var initial = tables.initial();
            if (initial.stream().noneMatch(it -> monitor.admits(Arrival.at(it)))) {
                throw InitialStateFilter.none(tables, monitor);
            }
            var startStates = initial.stream().filter(it -> mayEnter(Arrival.at(it))).toList();
            enter(startStates.get(random.nextInt(startStates.size())));
            reachedGoals |= monitor.goals(Arrival.at(path.last()));
            return walk(control);
        }

        private void enter(int[] state) {
            path.states().add(state);
            coverage.enter(state);
        }

        private Optional<ExecutionEnd> walk(Control control) {
            int violated = ExecutionEnd.violatedClaim(monitor, Arrival.at(path.last()));
            while (violated == Monitor.NONE
                    && path.states().size() < plan.maxDepth()
                    && !control.stopped()
                    && !timedOut.getAsBoolean()) {
                var enabled = enabledSteps();
                if (plan.deadlock()
                        && enabled.stream().noneMatch(step -> step.row.progresses())
                        && ExecutionEnd.isDeadlock(tables, monitor, path.last())) {
                    return Optional.of(new ExecutionEnd.Deadlock());
                }
                if (!step(enabled)) {
                    return Optional.empty();
                }
                violated = ExecutionEnd.violatedClaim(monitor, next);
                reachedGoals |= monitor.goals(next);
                enter(next.state().clone());
            }
            return violated == Monitor.NONE
                    ? Optional.empty()
                    : Optional.of(new ExecutionEnd.Violates(violated));
        }

        /// Returns true if a random walk may enter the state, that is, if the state satisfies
        /// the state constraints or violates a claim.
        private boolean mayEnter(Arrival state) {
            return monitor.admits(state)
                    || ExecutionEnd.violatedClaim(monitor, state) != Monitor.NONE;
        }

        /// Takes a random step to a state that the walk may enter. Returns false if there is
        /// none.
        private boolean step(List<Enabled> enabled) {
            while (!enabled.isEmpty()) {
                var step = enabled.remove(choice(enabled));
                tables.apply(path.last(), step.row, step.transition, next);
                if (mayEnter(next)) {
                    coverage.take(step.row, step.transition);
                    path.events().add(step.row.event(step.transition));
                    return true;
                }
            }
            return false;
        }

        private List<Enabled> enabledSteps() {
            var enabled = new ArrayList<Enabled>();
            int rowCount = tables.rowsOf(path.last(), rows);
            for (int rowIndex = 0; rowIndex < rowCount; rowIndex++) {
                for (int transitionIndex = 0;
                        transitionIndex < rows[rowIndex].size();
                        transitionIndex++) {
                    enabled.add(new Enabled(rows[rowIndex], transitionIndex));
                }
            }
            return enabled;
        }

        private int choice(List<Enabled> enabled) {
            return switch (plan.choice()) {
                case UNIFORM -> random.nextInt(enabled.size());
                case GUIDED ->
                        number % 2 == 0 ? weightedChoice(enabled) : random.nextInt(enabled.size());
            };
        }

        /// Chooses a transition, favouring those taken least often.
        private int weightedChoice(List<Enabled> enabled) {
            double totalWeight = 0;
            for (var step : enabled) {
                totalWeight += weight(step);
            }
            double remainingWeight = random.nextDouble() * totalWeight;
            for (int i = 0; i < enabled.size() - 1; i++) {
                remainingWeight -= weight(enabled.get(i));
                if (remainingWeight < 0) {
                    return i;
                }
            }
            return enabled.size() - 1;
        }

        private double weight(Enabled step) {
            return 1.0 / (1 + coverage.timesTaken(step.row, step.transition));
        }

        private Verdict verdict(ExecutionEnd executionEnd, BooleanSupplier isOverdue) {
            var shrinker = new TraceShrinker(tables, monitor, executionEnd);
            var shrunkPath =
                    tables.invoker()
                            .runUnless(
                                    Watchdog.afterGracePeriod(isOverdue),
                                    () -> shrinker.shrink(path))
                            .orElse(path);
            if (shrunkPath.events().size() < path.events().size()) {
                shrunkFrom = OptionalInt.of(path.events().size());
            }
            return executionEnd instanceof ExecutionEnd.Violates(var claim)
                    ? paths().violated(monitor, claim, shrunkPath)
                    : new Verdict.Deadlock(paths().trace(shrunkPath));
        }

        private Paths paths() {
            return new Paths(tables, _ -> List.of(), List.of());
        }
    }
}
