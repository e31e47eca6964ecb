package dev.ironwright.operations.generate;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.internal.simulation.RandomSteps;
import dev.ironwright.explorer.rows.LocalCell;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.tables.InitialChoices;
import dev.ironwright.explorer.tables.StateVectorCodec;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.generator.Conformance;
import dev.ironwright.protocols.generator.cells.Comparison;
import dev.ironwright.protocols.generator.internal.coverage.BranchCoverage;
import dev.ironwright.protocols.generator.source.Ungeneratable;
import dev.ironwright.protocols.loader.Sources;
import dev.ironwright.protocols.model.Cell;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// Takes random walks at one set of bounds, and compares every action in each state with the
/// generated code. It stops at the first difference, or after a fixed amount of work.
final class ComparingWalker {
    /// One unit is about one evaluation of a simple action in a small state.
    private static final int MIN_WORK = 1500;

    private static final int MAX_WORK = 3000;
    private static final int WORK_PER_MEASURED_BRANCH = 2;

    private static final int BRANCHES_PER_UNIT = 200;
    private static final int CHARACTERS_PER_UNIT = 2000;
    private static final int ROWS_PER_UNIT = 50;
    private static final int WORK_PER_WALK = 50;

    /// Beyond this, an action probably enumerates subsets, which larger bounds would not survive.
    private static final int COSTLY_BRANCH_COUNT = 1000;

    /// The time to compare a choice is quadratic in the number of its outcomes.
    private static final int MAX_OUTCOMES = 200;

    private static final int SHORT_WALK = 40;
    private static final int LONG_WALK = 300;

    private final Tables tables;
    private final RandomSteps randomSteps;
    private final Comparison comparison;
    private final BranchCoverage coverage;
    private final Sources sources;
    private final Control control;
    private final SplittableRandom random;
    private final int budget;
    private final Set<Integer> comparedRows = new HashSet<>();
    private final Set<LocalCell.Key> comparedCells = new HashSet<>();
    private final Set<String> enabledActions = new HashSet<>();
    private final List<int[]> states = new ArrayList<>();
    private final List<Step> steps = new ArrayList<>();
    private final IdentityHashMap<Object, Integer> textLengths = new IdentityHashMap<>();
    private Optional<String> problem = Optional.empty();
    private boolean isCostly;
    private long work;

    ComparingWalker(
            Instance instance,
            BranchCoverage coverage,
            Sources sources,
            Control control,
            int seed) {
        this.sources = sources;
        random = new SplittableRandom(seed);
        budget = Math.min(MAX_WORK, MIN_WORK + WORK_PER_MEASURED_BRANCH * coverage.branchCount());
        tables = new Tables(instance, Optimizations.TABLES);
        randomSteps = new RandomSteps(tables);
        comparison = Comparison.ofSamples(coverage.target(), instance);
        this.coverage = coverage;
        this.control = control;
    }

    /// The outcome of the walks.
    ///
    /// @param trace leads to the state with a difference, unless an initial state differs
    /// @param problem the first reason why a walk ended early, or a step was not compared
    /// @param isCostly whether larger bounds should be avoided
    record Result(
            Instance instance,
            Conformance conformance,
            long hostSteps,
            Optional<Trace> trace,
            Set<String> enabledActions,
            Optional<String> problem,
            boolean isCostly) {}

    /// Runs the walks.
    ///
    /// @throws MistakeException if the model fails to create its initial states
    Result run(boolean isEdited) {
        var _ = comparison.ignoringReasonsIf(isEdited);
        var initial = new InitialChoices(tables);
        if (tables.hasEnvironment()) {
            tables.environments().samplePartitionsIfMany(random);
        }
        if (initial.parts().stream().allMatch(it -> acceptsOutcomes(it.size()))) {
            comparison.compareStarts();
        }
        for (int walk = 0; mayContinue(); walk++) {
            int length = walk % 2 == 0 ? LONG_WALK : SHORT_WALK;
            try {
                initial.draw(random).ifPresent(it -> walk(initial.encode(it), length));
            } catch (MistakeException e) {
                addProblem(describe(e, sources));
            }
            work += WORK_PER_WALK;
        }
        boolean differs = comparison.mismatchCount() > 0;
        if (states.isEmpty() && !differs) {
            addProblem("no initial state was found");
        }
        return new Result(
                tables.instance(),
                Conformance.of(comparison),
                comparison.evaluationCount(),
                differs && !states.isEmpty() ? Optional.of(trace()) : Optional.empty(),
                enabledActions,
                problem,
                isCostly);
    }

    static String describe(Throwable failure, Sources sources) {
        if (!(failure instanceof MistakeException exception)) {
            return Objects.requireNonNullElse(failure.getMessage(), failure.toString());
        }
        var error = exception.mistake();
        var location =
                sources.locate(error.site())
                        .map(span -> " at " + span.file().simpleName() + ":" + span.firstLine())
                        .orElse("");
        var step = error.site().action().map(it -> " (" + it + ")").orElse("");
        return "the model fails" + location + ": " + error.what() + step;
    }

    private void addProblem(String text) {
        problem = problem.or(() -> Optional.of(text));
    }

    private boolean mayContinue() {
        return work < budget && comparison.mismatchCount() == 0 && !control.stopped();
    }

    private void walk(int[] start, int length) {
        states.clear();
        steps.clear();
        states.add(start);
        var weights = new HashMap<Class<?>, Double>();
        do {
            var rows = randomSteps.rowsOf(states.getLast());
            // Queues and histories grow with the length of the walk.
            work += 1 + (rows.size() + steps.size()) / ROWS_PER_UNIT;
            if (steps.size() % SHORT_WALK == 0) {
                weights.clear();
            }
            rows.forEach(this::compareRow);
            if (!mayContinue() || !takeStep(weights)) {
                return;
            }
        } while (steps.size() < length);
    }

    private void compareRow(Row row) {
        if (comparedRows.add(row.id)) {
            for (var cell : row.cells) {
                if (mayContinue() && comparedCells.add(cell.key())) {
                    compareCell(cell.asValue(tables.instance().hosts()));
                }
            }
        }
    }

    private void compareCell(Cell cell) {
        int outcomes = cell.answer() instanceof Outcome.OneOf<?>(var moves) ? moves.size() : 1;
        int textLength = textLengths.computeIfAbsent(cell.state(), it -> it.toString().length());
        work += Math.max(1L, outcomes) * (1 + textLength / CHARACTERS_PER_UNIT);
        if (!acceptsOutcomes(outcomes)) {
            return;
        }
        long branchesBefore = coverage.executionCount();
        try {
            comparison.compare(cell);
            if (ConformanceStepCollector.isEnabled(cell.answer())) {
                enabledActions.add(cell.action().getClass().getSimpleName());
            }
        } catch (IllegalStateException | Ungeneratable e) {
            addProblem(describe(e, sources));
        }
        long branches = coverage.executionCount() - branchesBefore;
        work += branches / BRANCHES_PER_UNIT;
        isCostly |= branches / Math.max(1, outcomes) > COSTLY_BRANCH_COUNT;
    }

    private boolean acceptsOutcomes(int count) {
        if (count > MAX_OUTCOMES) {
            isCostly = true;
            addProblem("choices with more than " + MAX_OUTCOMES + " outcomes were skipped");
        }
        return count <= MAX_OUTCOMES;
    }

    /// Changes the state, if possible.
    private boolean takeStep(Map<Class<?>, Double> weights) {
        var successor = randomSteps.take(states.getLast(), it -> choose(it, weights));
        successor.ifPresent(it -> {
            states.add(it.state());
            steps.add(it.step());
        });
        return successor.isPresent();
    }

    /// The kinds of steps get random weights for a while, so that some periods have few timeouts
    /// or faults, and make progress.
    private int choose(List<Step> candidates, Map<Class<?>, Double> weights) {
        var indexesByKind = new LinkedHashMap<Class<?>, List<Integer>>();
        for (int i = 0; i < candidates.size(); i++) {
            var step = candidates.get(i);
            Class<?> kind =
                    step instanceof Step.Taken taken ? taken.action().getClass() : step.getClass();
            weights.computeIfAbsent(kind, _ -> drawWeight(step));
            indexesByKind.computeIfAbsent(kind, _ -> new ArrayList<>()).add(i);
        }
        // The least of exponentially distributed delays is a weighted choice.
        var indexesByDelay = new TreeMap<Double, List<Integer>>();
        indexesByKind.forEach((kind, indexes) ->
                indexesByDelay.put(
                        random.nextExponential() / Objects.requireNonNull(weights.get(kind)),
                        indexes));
        var indexes = indexesByDelay.firstEntry().getValue();
        return indexes.get(random.nextInt(indexes.size()));
    }

    /// Deliveries are favoured, because a broadcast needs many of them.
    private double drawWeight(Step step) {
        boolean isDelivery = step instanceof Step.Taken taken && taken.received().isPresent();
        return (isDelivery ? tables.hosts() : 1.0) * (1 << random.nextInt(6));
    }

    private Trace trace() {
        var codec = new StateVectorCodec(tables);
        return new Trace(
                codec.decode(states.getFirst()),
                IntStream.range(0, steps.size())
                        .mapToObj(i ->
                                new Trace.Transition(steps.get(i), codec.decode(states.get(i + 1))))
                        .toList());
    }
}
