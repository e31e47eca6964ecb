package dev.ironwright.junit.internal;

import dev.ironwright.junit.internal.ModelGraph.Input;

import org.opentest4j.AssertionFailedError;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Runs executions on fresh systems, checks that they are repeatable, and shrinks failures.
final class ExecutionRunner {

    private static final int MAX_SHRINK_ATTEMPTS = 2_000;

    /// One in this many passing executions is repeated, to detect nondeterminism.
    private static final int REPEAT_INTERVAL = 8;

    private final ModelGraph graph;
    private final Callable<SystemUnderTest> factory;
    private final CoverageRecorder coverage;
    private int executionCount;

    ExecutionRunner(
            ModelGraph graph, Callable<SystemUnderTest> factory, CoverageRecorder coverage) {
        this.graph = graph;
        this.factory = factory;
        this.coverage = coverage;
    }

    /// Runs one execution and records its coverage.
    ///
    /// @throws DivergenceException after shrinking, if the implementation diverges
    Execution run(Consumer<Execution> schedule) {
        var execution = runOrShrink(schedule);
        coverage.record(execution);
        if (executionCount++ % REPEAT_INTERVAL == 1
                && !runOrShrink(applying(execution.inputs))
                        .observations
                        .equals(execution.observations)) {
            coverage.recordNondeterminism();
        }
        return execution;
    }

    private Execution runOrShrink(Consumer<Execution> schedule) {
        if (Thread.currentThread().isInterrupted()) {
            throw new AssertionFailedError("The test was interrupted before it finished.");
        }
        var execution = new Execution(graph);
        var failure = execution.run(factory, schedule);
        if (failure.isEmpty()) {
            return execution;
        }
        throw shrink(execution.inputs, failure.get());
    }

    /// Delta debugging: removes ever smaller ranges of inputs, and skips those that this disables.
    private DivergenceException shrink(List<Input> originalInputs, DivergenceException original) {
        var inputs = originalInputs;
        var failure = original;
        int attempts = 0;
        int sizeBefore;
        do {
            sizeBefore = inputs.size();
            for (int length = inputs.size() - 1;
                    length > 0;
                    length = length > 8 ? length / 2 : length - 1) {
                int start = 0;
                while (start + length <= inputs.size()
                        && attempts++ < MAX_SHRINK_ATTEMPTS
                        && !Thread.currentThread().isInterrupted()) {
                    var remaining = new ArrayList<>(inputs);
                    remaining.subList(start, start + length).clear();
                    var attempt = new Execution(graph);
                    var result =
                            attempt.run(factory, applying(remaining)).filter(original::isSameKind);
                    if (result.isPresent()) {
                        inputs = attempt.inputs;
                        failure = result.get();
                    } else {
                        start += length > 8 ? length : 1;
                    }
                }
            }
        } while (inputs.size() < sizeBefore);
        if (inputs.size() < originalInputs.size()) {
            failure.addNote("Shrunk from %s steps.".formatted(originalInputs.size()));
        }
        if (!Thread.currentThread().isInterrupted() && !isRepeatable(inputs, failure)) {
            failure.addNote(CoverageRecorder.NONDETERMINISM_WARNING);
        }
        return failure;
    }

    private boolean isRepeatable(List<Input> inputs, DivergenceException failure) {
        return Stream.generate(() -> new Execution(graph).run(factory, applying(inputs)))
                .limit(3)
                .allMatch(result ->
                        result.filter(failure::isSameKind)
                                .filter(it -> it.trace().equals(failure.trace()))
                                .isPresent());
    }

    private static Consumer<Execution> applying(List<Input> inputs) {
        return execution -> inputs.forEach(execution::tryApply);
    }
}
