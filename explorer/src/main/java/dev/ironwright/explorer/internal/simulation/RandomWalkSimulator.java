package dev.ironwright.explorer.internal.simulation;

import com.google.errorprone.annotations.CheckReturnValue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.WalkPlan;
import dev.ironwright.explorer.WalkReport;
import dev.ironwright.explorer.internal.trace.ExecutionEnd;
import dev.ironwright.explorer.internal.trace.PathBuilder;
import dev.ironwright.explorer.internal.trace.PathBuilder.StatePath;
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
public final class RandomWalkSimulator {

    private final Tables transitionTables;
    private final Monitor claimMonitor;
    private final WalkPlan plan;
    private final WalkCoverage coverage;
    private final Row[] transitionRows;
    private final Arrival successor;
    private OptionalInt stepsBeforeShrinking = OptionalInt.empty();
    private volatile WalkReport.Lengths lengths = WalkReport.Lengths.NONE;
    private BooleanSupplier isTimedOut = () -> false;

    /// The reached goals, as a bit set.
    private long reachedGoalBits;

    /// @param transitionTables the transition tables, shared with the monitor
    public RandomWalkSimulator(Tables transitionTables, Monitor claimMonitor, WalkPlan plan) {
        this.transitionTables = transitionTables;
        this.claimMonitor = claimMonitor;
        this.plan = plan;
        coverage = new WalkCoverage(transitionTables);
        transitionRows = new Row[transitionTables.rowsAtMost()];
        successor = new Arrival(transitionTables.width());
    }

    /// Runs the simulation with a time limit, notifying the listener after each walk.
    @CheckReturnValue
    public WalkReport run(
            Control control, Duration timeLimit, Consumer<WalkReport.Lengths> listener) {
        long startNanos = System.nanoTime();
        isTimedOut = () -> System.nanoTime() - startNanos > timeLimit.toNanos();
        return run(control, listener);
    }

    /// Runs the simulation, notifying the listener after each walk.
    @CheckReturnValue
    public WalkReport run(Control control, Consumer<WalkReport.Lengths> listener) {
        var startNanos = System.nanoTime();
        Verdict verdict;
        try (var pool = new WorkerPool(transitionTables, Plan.DEFAULT.withWorkers(1), () -> {})) {
            verdict = pool.callAndWait(() -> walkAll(control, listener), () -> {});
        } catch (MistakeException e) {
            verdict = new Verdict.Failed(e.mistake(), Optional.empty());
        }
        var elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
        return new WalkReport(
                plan,
                verdict,
                lengths,
                coverage.toCoverageSummary(reachedGoalNames()),
                stepsBeforeShrinking,
                elapsed);
    }

    private Verdict walkAll(Control control, Consumer<WalkReport.Lengths> listener) {
        var random = new SplittableRandom(plan.seed());
        lengths = WalkReport.Lengths.NONE;
        for (var i = 0; i < plan.walks(); i++) {
            if (!control.proceed()) {
                return noViolationVerdict(Verdict.Limit.CANCELLED);
            }
            if (isTimedOut.getAsBoolean()) {
                return noViolationVerdict(Verdict.Limit.TIME);
            }
            var walk = new Walk(i, random.split());
            var failure = walk.run(control);
            lengths = lengths.and(walk.stateCount());
            listener.accept(lengths);
            if (failure.isPresent()) {
                return failure.get();
            }
        }
        return noViolationVerdict(Verdict.Limit.DEPTH);
    }

    private List<String> reachedGoalNames() {
        return IntStream.range(0, claimMonitor.goalNames().size())
                .filter(goalIndex -> (reachedGoalBits >>> goalIndex & 1) != 0)
                .mapToObj(claimMonitor.goalNames()::get)
                .toList();
    }

    /// Returns the verdict for a simulation without a violation. Its depth is 0, because no
    /// level was explored completely.
    private static Verdict noViolationVerdict(Verdict.Limit limit) {
        return new Verdict.HoldsWithin(limit, 0, List.of());
    }

    /// An enabled transition that the walk can take next.
    private record EnabledTransition(Row transitionRow, int transitionIndex) {}

    /// One random execution and the path that it has taken so far.
    private final class Walk {

        private final int walkIndex;
        private final SplittableRandom random;
        private final StatePath path = new StatePath(new ArrayList<>(), new ArrayList<>());

        /// @param walkIndex the zero-based index of the walk
        Walk(int walkIndex, SplittableRandom random) {
            this.walkIndex = walkIndex;
            this.random = random;
        }

        int stateCount() {
            return Math.max(1, path.states().size());
        }

        Optional<Verdict> run(Control control) {
            BooleanSupplier isOverdue = () -> control.stopped() || isTimedOut.getAsBoolean();
            try {
                var executionEnd =
                        transitionTables.invoker().runUnless(isOverdue, () -> start(control));
                if (executionEnd.isEmpty()) {
                    return Optional.of(
                            noViolationVerdict(
                                    control.stopped()
                                            ? Verdict.Limit.CANCELLED
                                            : Verdict.Limit.TIME));
                }
                return executionEnd.get().map(end -> verdict(end, isOverdue));
            } catch (MistakeException e) {
                var trace = path.states().isEmpty() ? null : newPathBuilder().toTrace(path);
                return Optional.of(new Verdict.Failed(e.mistake(), Optional.ofNullable(trace)));
            }
        }

        private Optional<ExecutionEnd> start(Control control) {
            var initial = transitionTables.initial();
            if (initial.stream().noneMatch(it -> claimMonitor.admits(Arrival.at(it)))) {
                throw InitialStateFilter.noInitialStateError(transitionTables, claimMonitor);
            }
            var startStates = initial.stream().filter(it -> mayEnter(Arrival.at(it))).toList();
            enterState(startStates.get(random.nextInt(startStates.size())));
            reachedGoalBits |= claimMonitor.goals(Arrival.at(path.lastState()));
            return takeRandomSteps(control);
        }

        private void enterState(int[] state) {
            path.states().add(state);
            coverage.recordState(state);
        }

        private Optional<ExecutionEnd> takeRandomSteps(Control control) {
            int violatedClaimIndex =
                    ExecutionEnd.firstViolatedClaimIndex(
                            claimMonitor, Arrival.at(path.lastState()));
            while (violatedClaimIndex == Monitor.NONE
                    && path.states().size() < plan.maxDepth()
                    && !control.stopped()
                    && !isTimedOut.getAsBoolean()) {
                var enabledTransitions = enabledTransitions();
                if (plan.deadlock()
                        && enabledTransitions.stream()
                                .noneMatch(enabledTransition ->
                                        enabledTransition.transitionRow.progresses())
                        && ExecutionEnd.isDeadlock(
                                transitionTables, claimMonitor, path.lastState())) {
                    return Optional.of(new ExecutionEnd.Deadlock());
                }
                if (!tryRandomStep(enabledTransitions)) {
                    return Optional.empty();
                }
                violatedClaimIndex = ExecutionEnd.firstViolatedClaimIndex(claimMonitor, successor);
                reachedGoalBits |= claimMonitor.goals(successor);
                enterState(successor.state().clone());
            }
            return violatedClaimIndex == Monitor.NONE
                    ? Optional.empty()
                    : Optional.of(new ExecutionEnd.ViolatesClaim(violatedClaimIndex));
        }

        /// Returns true if a random walk may enter the state, that is, if the state satisfies
        /// the state constraints or violates a claim.
        private boolean mayEnter(Arrival state) {
            return claimMonitor.admits(state)
                    || ExecutionEnd.firstViolatedClaimIndex(claimMonitor, state) != Monitor.NONE;
        }

        /// Takes a random step to a state that the walk may enter. Returns false if there is
        /// none.
        private boolean tryRandomStep(List<EnabledTransition> enabledTransitions) {
            while (!enabledTransitions.isEmpty()) {
                var enabledTransition =
                        enabledTransitions.remove(chooseTransitionIndex(enabledTransitions));
                transitionTables.apply(
                        path.lastState(),
                        enabledTransition.transitionRow,
                        enabledTransition.transitionIndex,
                        successor);
                if (mayEnter(successor)) {
                    coverage.recordTransition(
                            enabledTransition.transitionRow, enabledTransition.transitionIndex);
                    path.events()
                            .add(
                                    enabledTransition.transitionRow.event(
                                            enabledTransition.transitionIndex));
                    return true;
                }
            }
            return false;
        }

        private List<EnabledTransition> enabledTransitions() {
            var enabledTransitions = new ArrayList<EnabledTransition>();
            int transitionRowCount = transitionTables.rowsOf(path.lastState(), transitionRows);
            for (int rowIndex = 0; rowIndex < transitionRowCount; rowIndex++) {
                for (int transitionIndex = 0;
                        transitionIndex < transitionRows[rowIndex].size();
                        transitionIndex++) {
                    enabledTransitions.add(
                            new EnabledTransition(transitionRows[rowIndex], transitionIndex));
                }
            }
            return enabledTransitions;
        }

        private int chooseTransitionIndex(List<EnabledTransition> enabledTransitions) {
            return switch (plan.choice()) {
                case UNIFORM -> random.nextInt(enabledTransitions.size());
                case GUIDED ->
                        walkIndex % 2 == 0
                                ? chooseIndexByRarity(enabledTransitions)
                                : random.nextInt(enabledTransitions.size());
            };
        }

        /// Chooses a transition, favouring those taken least often.
        private int chooseIndexByRarity(List<EnabledTransition> enabledTransitions) {
            double totalWeight = 0;
            for (var enabledTransition : enabledTransitions) {
                totalWeight += selectionWeight(enabledTransition);
            }
            double remainingWeight = random.nextDouble() * totalWeight;
            for (int i = 0; i < enabledTransitions.size() - 1; i++) {
                remainingWeight -= selectionWeight(enabledTransitions.get(i));
                if (remainingWeight < 0) {
                    return i;
                }
            }
            return enabledTransitions.size() - 1;
        }

        private double selectionWeight(EnabledTransition enabledTransition) {
            return 1.0
                    / (1
                            + coverage.timesTaken(
                                    enabledTransition.transitionRow,
                                    enabledTransition.transitionIndex));
        }

        private Verdict verdict(ExecutionEnd executionEnd, BooleanSupplier isOverdue) {
            var shrinker = new TraceShrinker(transitionTables, claimMonitor, executionEnd);
            var shrunkPath =
                    transitionTables
                            .invoker()
                            .runUnless(
                                    Watchdog.afterGracePeriod(isOverdue),
                                    () -> shrinker.shrink(path))
                            .orElse(path);
            if (shrunkPath.events().size() < path.events().size()) {
                stepsBeforeShrinking = OptionalInt.of(path.events().size());
            }
            return executionEnd instanceof ExecutionEnd.ViolatesClaim(var claim)
                    ? newPathBuilder().violationVerdict(claimMonitor, claim, shrunkPath)
                    : new Verdict.Deadlock(newPathBuilder().toTrace(shrunkPath));
        }

        private PathBuilder newPathBuilder() {
            return new PathBuilder(transitionTables, _ -> List.of(), List.of());
        }
    }
}
