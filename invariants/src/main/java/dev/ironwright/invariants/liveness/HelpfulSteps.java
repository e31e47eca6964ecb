package dev.ironwright.invariants.liveness;

import static java.util.stream.Collectors.joining;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.rows.Event;
import dev.ironwright.protocols.Clock;
import dev.ironwright.protocols.Fairness;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Link.Helper;
import dev.ironwright.protocols.model.Records;

import java.util.List;
import java.util.Optional;

/// Matches transitions and fairness declarations to the helpful step of a liveness proof: the
/// step that must make progress under the WF1 rule.
final class HelpfulSteps {

    private HelpfulSteps() {}

    static boolean isHelpfulStep(Helper helpfulStep, Event event) {
        return switch (helpfulStep) {
            case Helper.Act(var action, var host) ->
                    switch (event.step()) {
                        case Step.Taken(var actor, var taken, var _, var _) ->
                                taken.getClass() == action && host.equals(Optional.of(actor));
                        case Step.Shared(var taken) -> taken.getClass() == action && host.isEmpty();
                        case Step.Environmental _ -> false;
                    };
            case Helper.Deliver(var packet) ->
                    event.step() instanceof Step.Taken taken
                            && taken.received().equals(Optional.of(packet));
            case Helper.Pass(var _, var clock) -> event.step().equals(new Step.Tick(clock));
        };
    }

    static String text(Helper helpfulStep) {
        return switch (helpfulStep) {
            case Helper.Act(var action, var host) ->
                    action.getSimpleName()
                            + host.map(HostId::toString).map(" of "::concat).orElse("");
            case Helper.Deliver(var packet) -> "delivery of " + packet;
            case Helper.Pass(var ticks, var clock) ->
                    "at most %d ticks of %s".formatted(ticks, clock);
        };
    }

    /// Returns the reason why a link depends on the passage of time, if it does.
    static Optional<String> timing(Helper helpfulStep) {
        return switch (helpfulStep) {
            case Helper.Act(var action, var _) ->
                    Records.components(action).stream()
                                    .anyMatch(each -> each.getType() == Clock.class)
                            ? Optional.of("its step reads a clock")
                            : Optional.empty();
            case Helper.Deliver _ -> Optional.empty();
            case Helper.Pass _ -> Optional.of("it waits for clock ticks");
        };
    }

    /// Returns the strongest declared fairness assumption that forces a helpful step to be
    /// taken.
    static Optional<Fairness> fairness(Helper helpfulStep, List<Fairness> declaredFairness) {
        return declaredFairness.stream()
                .filter(each -> covers(each, helpfulStep))
                .max((one, other) -> Boolean.compare(isStrong(one), isStrong(other)));
    }

    private static boolean covers(Fairness declaredFairness, Helper helpfulStep) {
        return switch (helpfulStep) {
            case Helper.Act(var action, var _) ->
                    switch (declaredFairness) {
                        case Fairness.Weak(var type) -> type == action;
                        case Fairness.Strong(var type) -> type == action;
                        // Another action of the group may be taken, or this one only in other
                        // states.
                        case Fairness.OneOf _ -> false;
                        case Fairness.RoundRobin _ -> true;
                        case Fairness.Delivery _,
                                Fairness.Clocks _,
                                Fairness.Restart _,
                                Fairness.Healing _ ->
                                false;
                    };
            case Helper.Deliver _ -> declaredFairness instanceof Fairness.Delivery;
            case Helper.Pass _ -> declaredFairness instanceof Fairness.Clocks;
        };
    }

    static boolean isStrong(Fairness declaredFairness) {
        return switch (declaredFairness) {
            case Fairness.Strong _, Fairness.Delivery _, Fairness.Clocks _ -> true;
            case Fairness.OneOf oneOf -> oneOf.strong();
            case Fairness.Weak _, Fairness.RoundRobin _, Fairness.Restart _, Fairness.Healing _ ->
                    false;
        };
    }

    /// Describes the actions of a joint fairness declaration, and whether it applies only in
    /// some states.
    static String names(Fairness.OneOf oneOf) {
        var names = oneOf.actions().stream().map(Class::getSimpleName).collect(joining(" or "));
        return oneOf.when().isPresent() ? names + " in some states" : names;
    }

    static String text(Fairness declaredFairness) {
        return switch (declaredFairness) {
            case Fairness.Weak(var type) -> "weak fairness of " + type.getSimpleName();
            case Fairness.Strong(var type) -> "strong fairness of " + type.getSimpleName();
            case Fairness.OneOf oneOf ->
                    (oneOf.strong() ? "strong" : "weak") + " fairness of " + names(oneOf);
            case Fairness.RoundRobin _ -> "round-robin scheduling";
            case Fairness.Delivery _ -> "fair delivery";
            case Fairness.Clocks _ -> "fair clocks";
            case Fairness.Restart _ -> "fair restart";
            case Fairness.Healing _ -> "fair healing";
        };
    }
}
