package dev.ironwright.workbench.cluster;

import dev.ironwright.invariants.conform.ConformanceResult;
import dev.ironwright.invariants.report.Calls;
import dev.ironwright.workbench.services.ConformanceProgress;

import java.util.Optional;

/// Formats the status of the conformance check of a running cluster.
final class StepSummary {

    private StepSummary() {}

    static String of(Optional<ConformanceProgress> conformance) {
        if (conformance.isEmpty()) {
            return "Conformance checking begins when all servers have started.";
        }
        var progress = conformance.get();
        return progress.failure()
                .map(failure -> describeFailure(progress, failure))
                .orElseGet(() -> describeConformance(progress));
    }

    private static String describeFailure(ConformanceProgress progress, ConformanceResult result) {
        return switch (result) {
            case ConformanceResult.Agrees _ -> describeConformance(progress);
            case ConformanceResult.Differs(var _, var logLocation, var difference, var _) ->
                    "After %,d steps, a server diverges from the model: %s%n%s"
                            .formatted(progress.steps(), difference, logLocation);
            case ConformanceResult.Violated(var _, var logLocation, var violation, var steps) ->
                    "After %,d steps, a claim is violated: %s%n%s"
                            .formatted(
                                    progress.steps(),
                                    Calls.of(steps.instance()).text(violation.tuple()),
                                    logLocation);
        };
    }

    private static String describeConformance(ConformanceProgress progress) {
        if (progress.steps() == 0) {
            return "No steps have been logged, so nothing has been checked.";
        }
        var text = new StringBuilder();
        text.append("%,d steps conform to the model. ".formatted(progress.steps()));
        if (progress.checkedStates() > 0 && progress.claims() > 0) {
            text.append(
                    "%s in %,d checked states. "
                            .formatted(
                                    progress.claims() == 1
                                            ? "1 claim held"
                                            : progress.claims() + " claims held",
                                    progress.checkedStates()));
        }
        if (progress.lag().toMinutes() > 9) {
            text.append("More steps remain to be checked. ");
        } else if (progress.lag().toSeconds() > 0) {
            text.append(
                    "Checking is %,d s behind the servers. ".formatted(progress.lag().toSeconds()));
        }
        if (progress.discardedPackets()) {
            text.append("The oldest packets have been discarded.");
        }
        return text.toString().strip();
    }
}
