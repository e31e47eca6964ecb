package dev.ironwright.workbench.cluster;

import dev.ironwright.invariants.conform.ConformanceResult;
import dev.ironwright.invariants.report.Calls;
import dev.ironwright.workbench.services.FollowedSteps;

import java.util.Optional;

/// Says what the model says of the steps of running servers.
final class StepSummary {

    private StepSummary() {}

    static String of(Optional<FollowedSteps> followed) {
        if (followed.isEmpty()) {
            return "The steps are followed through the model as soon as every server has begun.";
        }
        var now = followed.get();
        return now.wrong().map(wrong -> wrong(now, wrong)).orElseGet(() -> right(now));
    }

    private static String wrong(FollowedSteps now, ConformanceResult answer) {
        return switch (answer) {
            case ConformanceResult.Agrees _ -> right(now);
            case ConformanceResult.Differs(var _, var place, var what, var _) ->
                    "After %,d steps a server does what the model does not do: %s%n%s"
                            .formatted(now.steps(), what, place);
            case ConformanceResult.Violated(var _, var place, var violation, var way) ->
                    "After %,d steps a claim is false: %s%n%s"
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
        words.append("%,d steps, all as the model does them. ".formatted(now.steps()));
        if (now.asked() > 0 && now.claims() > 0) {
            words.append(
                    "%s in %,d states on the way. "
                            .formatted(
                                    now.claims() == 1
                                            ? "1 claim held"
                                            : now.claims() + " claims held",
                                    now.asked()));
        }
        if (now.behind().toMinutes() > 9) {
            words.append("More is to come. ");
        } else if (now.behind().toSeconds() > 0) {
            words.append("%,d s behind the servers. ".formatted(now.behind().toSeconds()));
        }
        if (now.forgets()) {
            words.append("The oldest packets are forgotten.");
        }
        return words.toString().strip();
    }
}
