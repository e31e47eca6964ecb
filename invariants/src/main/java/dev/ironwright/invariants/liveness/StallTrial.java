package dev.ironwright.invariants.liveness;

import com.google.common.collect.Iterables;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.internal.trace.PathBuilder;
import dev.ironwright.explorer.internal.trace.PathBuilder.StatePath;
import dev.ironwright.explorer.internal.trace.TraceShrinker;
import dev.ironwright.explorer.tables.PartialTables;
import dev.ironwright.explorer.tables.StateVectorCodec;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.FixedTuple;
import dev.ironwright.invariants.Monitors;
import dev.ironwright.protocols.EventuallyAlways;
import dev.ironwright.protocols.model.Component;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Examines a state from which one fair run has not met one tuple of a claim. The runs only select
/// states: a violation is always the result of the exhaustive search for lassos.
///
/// If five runs of eight periods for each host miss the claim, the trace is shortened. Without a
/// lasso, four runs that are about four times as long make the state a suspected stall.
///
/// @param tables the walker's tables, to which all paths refer
/// @param bounded takes runs on those tables
record StallTrial(
        FairRunner.Task task,
        Tables tables,
        FairRunner bounded,
        LiftedRunner lifted,
        Plan plan,
        BooleanSupplier isOverdue) {
    private static final int RUNS = 4;

    /// Among the many candidates, fewer runs would accept one that only fails to recover by chance.
    private static final int SHRINKING_RUNS = 8;

    private static final int MAX_SHRINKING_STEPS = 100_000;
    private static final int SHOWN_STEPS = 40;

    /// Returns a stall at the end of the path or of a shortened one, if further runs fail too.
    ///
    /// @param maySuspect whether a stall without a lasso is of interest
    Optional<Stall> findStall(int[] state, Supplier<StatePath> pathToState, boolean maySuspect) {
        if (!stalls(state, RUNS)) {
            return Optional.empty();
        }
        var path = bounded.withLosses(pathToState.get(), task);
        var lasso = lassoAfter(path, 1);
        if (lasso.isEmpty() && !(maySuspect && run(state, FairRunner.Kind.PATIENT).isPresent())) {
            return Optional.empty();
        }
        // A lasso survives the end of the search's time.
        var shortest =
                tables.invoker().runUnless(isOverdue, () -> shortStall(path, lasso.isEmpty()));
        return shortest.flatMap(it -> it).or(() -> lasso);
    }

    private Optional<Stall> shortStall(StatePath path, boolean maySuspect) {
        // Implicit losses let more steps go, but the stalled state must follow those that matter.
        var lossless =
                new StallTrial(
                        new FairRunner.Task(task.claim(), task.keys(), false),
                        tables,
                        bounded,
                        lifted,
                        plan,
                        isOverdue);
        var shrunk =
                lossless.shrink(
                        task.startsWithLoss() ? bounded.withLosses(shrink(path), task) : path);
        return lossless.lassoAfter(shrunk, RUNS)
                .or(() ->
                        maySuspect
                                ? lossless.suspicionAfter(shrunk).or(() -> suspicionAfter(path))
                                : Optional.empty());
    }

    private Optional<FairRunner.Stalled> run(int[] state, FairRunner.Kind kind) {
        return lifted.run(state, task, kind, isOverdue) instanceof FairRunner.Stalled run
                ? Optional.of(run)
                : Optional.empty();
    }

    private boolean stalls(int[] state, int runs) {
        return IntStream.range(0, runs)
                .allMatch(_ -> run(state, FairRunner.Kind.SHORT).isPresent());
    }

    private FixedTuple tuple() {
        return bounded.tuple(Iterables.getOnlyElement(task.keys()));
    }

    /// Returns a path that ends near the step after which the protocol no longer recovers.
    private StatePath shrink(StatePath path) {
        var leadIn = LassoDecider.leadInStates(tables);
        long lastStep = lifted.steps() + MAX_SHRINKING_STEPS;
        var results = new HashMap<>(Map.of(tables.fingerprint(path.lastState()), true));
        Predicate<StatePath> isPending =
                it ->
                        LassoDecider.isPendingAfter(
                                StallProbe.join(leadIn, it.states()), task.claim(), tuple());
        Predicate<StatePath> stalls =
                it -> {
                    tables.invoker().abortIfRequested();
                    return results.computeIfAbsent(
                            tables.fingerprint(it.lastState()),
                            _ ->
                                    lifted.steps() < lastStep
                                            && stalls(it.lastState(), SHRINKING_RUNS));
                };
        var shrunk =
                TraceShrinker.preserving(isPending.and(stalls), tables, Monitors.of(tables))
                        .shrink(path);
        return isPending.test(shrunk) ? shrunk : path;
    }

    /// Searches the states of some runs within the bounds for a fair cycle.
    private Optional<Stall> lassoAfter(StatePath path, int runs) {
        var visited = new HashSet<Long>();
        Optional<Stall> stall = Optional.empty();
        for (int i = 0; i < runs && stall.isEmpty(); i++) {
            if (bounded.run(path.lastState(), task, FairRunner.Kind.LOOP)
                    instanceof FairRunner.Stalled run) {
                var states =
                        run.path().states().stream()
                                .map(tables::fingerprint)
                                .collect(Collectors.toSet());
                visited.addAll(states);
                if (run.hasStopped() || states.size() < run.path().states().size()) {
                    stall = lassoAmong(visited, traceOf(path, tables));
                }
            }
        }
        return stall;
    }

    private Optional<Stall> lassoAmong(Set<Long> fingerprints, Trace prefix) {
        var instance = tables.instance();
        var selection =
                new StateGraph.Selection(fingerprints::contains, Long.MAX_VALUE, Integer.MAX_VALUE);
        var limits = new LivenessLimits(plan.withWorkers(1), new Control(), isOverdue);
        var graph =
                StateGraph.explorePart(
                        selection,
                        PartialTables.along(prefix.transitions(), Tables.after(instance, prefix)),
                        limits);
        return new LivenessClaimDecider(graph, instance.setup().fairness())
                .findViolation(task.claim())
                .map(it ->
                        new Stall(
                                it.property(),
                                it.tuple(),
                                it.lasso().trace(),
                                prefix.length() - 1,
                                Optional.of(it.lasso()),
                                0,
                                0));
    }

    private Optional<Stall> suspicionAfter(StatePath path) {
        if (recoversWithOriginalBounds(path.lastState())) {
            return Optional.empty();
        }
        var runs = new ArrayList<StatePath>();
        while (runs.size() < RUNS) {
            var run = run(path.lastState(), FairRunner.Kind.LONG);
            if (run.isEmpty()) {
                return Optional.empty();
            }
            runs.add(run.get().path());
        }
        var trace = traceOf(path, tables);
        int start = trace.length() - 1;
        var codec = new StateVectorCodec(lifted.tables());
        var shown = runs.getLast();
        for (int i = 0; i < Math.min(SHOWN_STEPS, shown.events().size()); i++) {
            trace =
                    trace.then(
                            new Trace.Transition(
                                    shown.events().get(i).step(),
                                    codec.decode(shown.states().get(i + 1))));
        }
        int meanSteps = runs.stream().mapToInt(it -> it.events().size()).sum() / RUNS;
        return Optional.of(
                new Stall(
                        task.claim().name(),
                        tuple().at(path.lastState()),
                        trace,
                        start,
                        Optional.empty(),
                        RUNS,
                        meanSteps));
    }

    /// Larger values of the bounds can also mean more work before a claim is met. An
    /// [EventuallyAlways] claim, however, may be met only because the views have run out.
    private boolean recoversWithOriginalBounds(int[] state) {
        boolean readsBounds =
                task.claim().components().stream().anyMatch(Component.TheBounds.class::isInstance);
        return !lifted.tables().instance().bounds().equals(tables.instance().bounds())
                && (readsBounds || !task.claim().is(EventuallyAlways.class))
                && bounded.run(state, task, FairRunner.Kind.LONG) instanceof FairRunner.Recovered;
    }

    static Trace traceOf(StatePath path, Tables tables) {
        return new PathBuilder(tables, _ -> List.of(), List.of()).toTrace(path);
    }
}
