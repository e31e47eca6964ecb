package dev.ironwright.junit.internal;

import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.itf.ItfReplay;

import org.opentest4j.AssertionFailedError;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/// Applies the inputs of a stored trace to an implementation, with the current model as the
/// oracle. The trace may therefore come from a variant or an earlier version of the model.
public final class TraceReplayer {

    private final ModelGraph graph;
    private final ItfReplay matcher;
    private final TraceTree trace;

    public TraceReplayer(Instance instance, TraceTree trace) {
        this.graph = new ModelGraph(instance);
        this.matcher = new ItfReplay(instance);
        this.trace = trace;
    }

    /// Replays the trace, and returns the lines of a report.
    ///
    /// @throws DivergenceException if the implementation diverges
    /// @throws AssertionFailedError if it violates a claim, or the trace does not fit the model
    public List<String> replay(Callable<SystemUnderTest> factory) {
        var execution = new Execution(graph);
        var failure = execution.run(factory, this::follow);
        if (failure.isPresent()) {
            throw failure.get();
        }
        var coverage = new CoverageRecorder();
        coverage.record(execution);
        coverage.requireObservations();
        var lines = new ArrayList<String>();
        lines.add(
                "Replayed %s of %s steps. Deadlock and liveness were not checked."
                        .formatted(execution.inputs.size(), trace.steps().size()));
        if (!isInRecordedState(execution)) {
            lines.add(
                    "The execution left the recorded states by an outcome that the model allows.");
        }
        coverage.describeUncompared().ifPresent(lines::add);
        return lines;
    }

    private void follow(Execution execution) {
        boolean startsAsRecorded = isInRecordedState(execution);
        requireClaims(execution);
        for (var recorded : trace.steps()) {
            var edge =
                    execution.enabledEdges().stream()
                            .filter(it ->
                                    matcher.hasRecordedInput(
                                            new Trace.Transition(it.step(), it.target().state),
                                            recorded))
                            .findFirst();
            if (edge.isPresent()) {
                execution.apply(edge.get().input());
                requireClaims(execution);
            } else if (startsAsRecorded && !isInRecordedState(execution)) {
                // A fix changed an earlier outcome, on which the remaining steps depend.
                return;
            } else {
                throw new AssertionFailedError(
                        "The step to state %s of the trace cannot be replayed, because %s."
                                .formatted(
                                        execution.inputs.size() + 2,
                                        execution.candidates().size() == 1
                                                ? "the model does not enable it. Record the trace"
                                                        + " again"
                                                : "the model may not enable it. Observe more"
                                                        + " fields"));
            }
        }
    }

    private boolean isInRecordedState(Execution execution) {
        var recorded = trace.stateBeforeStep(execution.inputs.size());
        return execution.candidates().stream()
                .anyMatch(it -> matcher.isRecordedState(it.state, recorded));
    }

    private void requireClaims(Execution execution) {
        var violations =
                execution.candidates().stream()
                        .flatMap(it ->
                                graph.claims.violations(execution.traceTo(it)).stream().limit(1))
                        .toList();
        if (!violations.isEmpty()) {
            var message =
                    violations.size() == execution.candidates().size()
                            ? "The implementation follows the model to a violation of %s at state"
                                    + " %s. Fix both."
                            : "The implementation may violate %s at state %s. Observe more fields"
                                    + " to decide.";
            throw new AssertionFailedError(
                    message.formatted(
                            violations.getFirst().property(), execution.inputs.size() + 1));
        }
    }
}
