package dev.ironwright.workbench.cluster;

import dev.ironwright.invariants.conform.ConformanceResult;
import dev.ironwright.reports.CallFormatter;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.workbench.services.ConformanceProgress;

import java.util.ArrayList;
import java.util.Locale;
import java.util.Optional;

/// Formats the status of the conformance check of a running cluster.
final class ConformanceSummary {

    private ConformanceSummary() {}

    static String describe(Optional<ConformanceProgress> conformance) {
        if (conformance.isEmpty()) {
            return "Conformance checking begins when all servers have started.";
        }
        var progress = conformance.get();
        return progress.failure()
                .map(failure -> describeFailure(progress, failure))
                .orElseGet(() -> describeConformance(progress));
    }

    private static String describeFailure(ConformanceProgress progress, ConformanceResult result) {
        var stepCount = TextFormat.formatCount(progress.checkedStepCount(), "step");
        return switch (result) {
            case ConformanceResult.Conforms _ -> describeConformance(progress);
            case ConformanceResult.StepMismatch it ->
                    "After %s, a server diverges from the model: %s%n%s"
                            .formatted(stepCount, it.problem(), it.logLocation());
            case ConformanceResult.Inconclusive it ->
                    "Inconclusive after %s: %s".formatted(stepCount, it.explanation());
            case ConformanceResult.ClaimViolated(
                            var _,
                            var logLocation,
                            var violation,
                            var steps) ->
                    "After %s, a claim is violated: %s%n%s"
                            .formatted(
                                    stepCount,
                                    CallFormatter.of(steps.instanceWithClients())
                                            .formatCall(violation.tuple()),
                                    logLocation);
        };
    }

    private static String describeConformance(ConformanceProgress progress) {
        if (progress.checkedStepCount() == 0) {
            return "No steps have been logged, so nothing has been checked.";
        }
        var text = new StringBuilder(progress.doubts().isEmpty() ? "" : "Inconclusive: ");
        text.append(
                String.format(
                        Locale.ROOT,
                        "%,d steps conform to the model. ",
                        progress.checkedStepCount()));
        if (progress.checkedStateCount() > 0 && progress.claimCount() > 0) {
            text.append(
                    String.format(
                            Locale.ROOT,
                            "%s in %,d checked states. ",
                            progress.claimCount() == 1
                                    ? "1 claim held"
                                    : progress.claimCount() + " claims held",
                            progress.checkedStateCount()));
        }
        if (!progress.doubts().isEmpty()) {
            text.append("Some safety claims are not checked. ");
        }
        if (progress.checkingLag().toMinutes() > 9) {
            text.append("More steps remain to be checked. ");
        } else if (progress.checkingLag().toSeconds() > 0) {
            text.append(
                    String.format(
                            Locale.ROOT,
                            "Checking is %,d s behind the servers. ",
                            progress.checkingLag().toSeconds()));
        }
        if (progress.hasDiscardedPackets()) {
            text.append("The oldest packets have been discarded.");
        }
        return text.toString().strip();
    }

    /// Lists the rejected candidates and the gaps in the check, one on each line.
    static String details(Optional<ConformanceProgress> conformance) {
        var lines = new ArrayList<String>();
        conformance
                .flatMap(ConformanceProgress::failure)
                .filter(ConformanceResult.StepMismatch.class::isInstance)
                .flatMap(ConformanceResult::mismatch)
                .ifPresent(it -> it.details().forEach(candidate -> lines.add("• " + candidate)));
        if (!lines.isEmpty()) {
            lines.addFirst("Candidates for the next step:");
        }
        conformance.ifPresent(it -> it.doubts().forEach(doubt -> lines.add(doubt.text())));
        conformance.ifPresent(it -> lines.addAll(it.caveats()));
        return String.join("\n", lines);
    }
}
