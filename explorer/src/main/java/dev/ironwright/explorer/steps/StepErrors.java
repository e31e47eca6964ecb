package dev.ironwright.explorer.steps;

import static java.util.stream.Collectors.joining;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Outcome.Move;
import dev.ironwright.protocols.model.Instance.BoundAction;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;

import java.util.List;

/// Creates the model errors for invalid action outcomes, such as sending to a nonexistent host.
public final class StepErrors {

    /// The reason why an action that returns an empty choice is disabled.
    public static final String NO_OUTCOMES_REASON = "the action's set of outcomes is empty";

    private StepErrors() {}

    /// Verifies that an action without a host neither sends packets nor uses `write`.
    ///
    /// @throws MistakeException if the move does either
    public static void checkSharedActionOutcome(BoundAction action, Move<?> outcome) {
        if (!outcome.sent().isEmpty() || outcome.shared().isPresent()) {
            throw Mistake.malformed(
                    action.action().getClass(),
                    "`send` and `write` require a host, but are used by the shared action "
                            + action.type().name(),
                    "Pass the new shared variables to `to`, and send packets from a"
                            + " host's action.");
        }
    }

    /// Returns the error for a step that modified its input.
    public static MistakeException modifiedInputError(Mistake.Site stepSite) {
        return new Mistake(
                        Mistake.Kind.MUTABLE_STATE,
                        stepSite,
                        "a step modified its input state, packet or shared variables",
                        "Make the mutable class a record, and pass the next state to `to`.")
                .asException();
    }

    /// Returns the error for a step that is not a function of its input.
    public static MistakeException nondeterministicStepError(
            Mistake.Site stepSite, Outcome<?> firstOutcome, Outcome<?> secondOutcome) {
        return new Mistake(
                        Mistake.Kind.UNSTABLE,
                        stepSite,
                        "a step returned different results for the same input: first %s, then %s"
                                .formatted(describe(firstOutcome), describe(secondOutcome)),
                        "The step may depend on the system time, randomness, a static"
                                + " variable or hash iteration order. Make it depend only on its"
                                + " arguments.")
                .asException();
    }

    public static MistakeException noSuchHostError(
            Outcome.Send send, BoundAction action, List<HostId> hosts) {
        return new Mistake(
                        Mistake.Kind.NO_SUCH_HOST,
                        Mistake.Site.of(action.action().getClass(), "step"),
                        "a packet is sent to %s, which does not exist; the hosts are %s"
                                .formatted(send.to(), hosts),
                        "Take host ids from `at`, from packets or from action"
                                + " parameters instead of computing them.")
                .asException();
    }

    /// Returns an exception's message after a colon, or an empty string if it has none.
    public static String messageSuffix(Throwable thrown) {
        return thrown.getMessage() == null ? "" : ": " + thrown.getMessage();
    }

    /// Formats an outcome like the model code that creates it.
    public static String describe(Outcome<?> outcome) {
        return switch (outcome) {
            case Outcome.Skip<?>(var skipReason) -> "skip(\"%s\")".formatted(skipReason);
            case Outcome.Stay<?> _ -> "stay()";
            case Outcome.OneOf<?>(var alternatives) ->
                    alternatives.stream()
                            .map(StepErrors::describe)
                            .collect(joining(", ", "oneOf(", ")"));
            case Move<?> transition ->
                    "to(%s)".formatted(transition.next())
                            + transition.sent().stream()
                                    .map(it -> ".send(%s, %s)".formatted(it.to(), it.message()))
                                    .collect(joining())
                            + transition.shared().map(it -> ".write(%s)".formatted(it)).orElse("");
        };
    }
}
