package dev.ironwright.workbench.cluster;

import dev.ironwright.invariants.conform.ConformanceResult;
import dev.ironwright.invariants.report.Calls;
import dev.ironwright.workbench.services.FollowedSteps;

import java.util.Optional;

/// Formats the status of the conformance check of a running cluster.
final class StepSummary {

    private StepSummary() {}

    static String of(Optional<FollowedSteps> followed) {
        if (followed.isEmpty()) {
            return "Conformance checking begins when all servers have started.";
        }
        var now = followed.get();
        return now.wrong().map(wrong -> wrong(now, wrong)).orElseGet(() -> right(now));
    }

    private static String wrong(FollowedSteps now, ConformanceResult answer) {
        return switch (answer) {
            case ConformanceResult.Agrees _ -> right(now);
            case ConformanceResult.Differs(var _, var place, var what, var _) ->
                    "After %,d steps, a server diverges from the model: %s%n%s"
                            .formatted(now.steps(), what, place);
            case ConformanceResult.Violated(var _, var place, var violation, var way) ->
                    "After %,d steps, a claim is violated: %s%n%s"
                            .formatted(
                                    now.steps(),
                                    Calls.of(way.instance()).text(violation.tuple()),
                                    place);
        };
    }

    private static String right(FollowedSteps now) {
        if (now.steps() == 0) {
            return "No steps have been logged, so nothing has been checked.";
        }
        var words = new StringBuilder();
        words.append("%,d steps conform to the model. ".formatted(now.steps()));
        if (now.asked() > 0 && now.claims() > 0) {
            words.append(
                    "%s in %,d checked states. "
                            .formatted(
                                    now.claims() == 1
                                            ? "1 claim held"
                                            : now.claims() + " claims held",
                                    now.asked()));
        }
        if (now.behind().toMinutes() > 9) {
            words.append("More steps remain to be checked. ");
        } else if (now.behind().toSeconds() > 0) {
            words.append(
                    "Checking is %,d s behind the servers. ".formatted(now.behind().toSeconds()));
        }
        if (now.forgets()) {
            words.append("The oldest packets have been discarded.");
        }
        return words.toString().strip();
    }
}
