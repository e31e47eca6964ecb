package dev.ironwright.operations.code;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.TraceEvent;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.suspects.Experiment;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// An execution under the experiment of a suspect. It omits the steps that the experiment forbids,
/// and those that are then disabled, so it is still an execution of the model.
///
/// @param forbiddenIndex the index of the state after the first forbidden step
/// @param laterOmittedCount the number of later steps that are omitted too
/// @param violatedClaim the claim that the last state violates, if any
public record ExperimentReplay(
        Trace trace,
        int forbiddenIndex,
        String forbiddenStep,
        int laterOmittedCount,
        Optional<String> violatedClaim) {

    /// Replays an execution, or returns empty if the experiment forbids none of its steps. Runs
    /// model code.
    public static Optional<ExperimentReplay> of(
            Experiment experiment, Instance instance, Trace original) {
        return experiment.firstForbidden(original).stream()
                .mapToObj(it -> replayFrom(it, experiment, instance, original))
                .findFirst();
    }

    private static ExperimentReplay replayFrom(
            int forbiddenIndex, Experiment experiment, Instance instance, Trace original) {
        var generator = SuccessorGenerator.along(instance, original);
        var claims = new StateClaims(instance);
        var steps = original.transitions();
        var trace = new Trace(original.initial(), steps.subList(0, forbiddenIndex - 1));
        var violations = claims.violations(trace);
        int omittedCount = 0;
        for (var step : steps.subList(forbiddenIndex, steps.size())) {
            var before = trace.last();
            var event = TraceEvent.of(step.step(), instance);
            // As in a search, nothing follows a violation or a state beyond a constraint.
            var enabled =
                    violations.isEmpty() && claims.admits(before)
                            ? generator.successors(before)
                            : List.<Trace.Transition>of();
            var next =
                    enabled.stream()
                            .filter(it ->
                                    Correction.hasSameInput(
                                            TraceEvent.of(it.step(), instance), event))
                            .filter(it -> !experiment.forbids(before, it))
                            .min(Comparator.comparingLong(it -> distance(it, step)));
            if (next.isPresent()) {
                trace = trace.then(next.get());
                violations = claims.violations(trace);
            } else {
                omittedCount++;
            }
        }
        return new ExperimentReplay(
                trace,
                forbiddenIndex,
                TraceEvent.of(steps.get(forbiddenIndex - 1).step(), instance).describe(),
                omittedCount,
                violations.stream().map(StateClaims.Violation::property).findFirst());
    }

    /// Of the outcomes of a nondeterministic action, the replay takes the closest to the original.
    private static long distance(Trace.Transition one, Trace.Transition other) {
        return (one.step().equals(other.step()) ? 0 : 1) + distance(one.after(), other.after());
    }

    private static long distance(GlobalState one, GlobalState other) {
        return IntStream.range(0, one.hosts().size())
                        .filter(i -> !one.hosts().get(i).equals(other.hosts().get(i)))
                        .count()
                + (one.shared().equals(other.shared()) ? 0 : 1);
    }

    /// Returns where the execution differs, and how it ends.
    public String describe() {
        return "The experiment forbids step %s, %s%s. The remaining steps violate %s."
                .formatted(
                        TraceTree.displayNumber(forbiddenIndex),
                        forbiddenStep,
                        laterOmittedCount == 0
                                ? ""
                                : ", which also removes "
                                        + TextFormat.formatCount(laterOmittedCount, "later step"),
                        violatedClaim.orElse("no claim"));
    }
}
