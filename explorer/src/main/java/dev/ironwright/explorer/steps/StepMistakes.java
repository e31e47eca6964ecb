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
public final class StepMistakes {

    /// The reason why an action that returns an empty choice is disabled.
    public static final String NO_OUTCOMES = "the action's set of outcomes is empty";

    private StepMistakes() {}

    /// Verifies that an action without a host neither sends packets nor uses `write`.
    ///
    /// @throws MistakeException if the move does either
    public static void checkShared(BoundAction action, Move<?> move) {
        if (!move.sent().isEmpty() || move.shared().isPresent()) {
            throw Mistake.malformed(
                    action.action().getClass(),
                    "`send` and `write` require a host, but are used by the shared action "
                            + action.type().name(),
                    "Pass the new shared variables to `to`, and send packets from a"
                            + " host's action.");
        }
    }

    /// Returns the error for a step that modified its input.
    public static MistakeException modifiedInput(Mistake.Site step) {
        return new Mistake(
                        Mistake.Kind.MUTABLE_STATE,
                        step,
                        "a step modified its input state, packet or shared variables",
                        "Make the mutable class a record, and pass the next state to `to`.")
                .asException();
    }

    /// Returns the error for a step that is not a function of its input.
    public static MistakeException unstable(
            Mistake.Site step, Outcome<?> first, Outcome<?> second) {
        return new Mistake(
                        Mistake.Kind.UNSTABLE,
                        step,
                        "a step returned different results for the same input: first %s, then %s"
                                .formatted(describe(first), describe(second)),
                        "The step may depend on the system time, randomness, a static"
                                + " variable or hash iteration order. Make it depend only on its"
                                + " arguments.")
                .asException();
    }

    public static MistakeException noSuchHost(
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
    public static String detail(Throwable thrown) {
        return thrown.getMessage() == null ? "" : ": " + thrown.getMessage();
    }

    /// Formats an outcome like the model code that creates it.
    public static String describe(Outcome<?> outcome) {
        return switch (outcome) {
            case Outcome.Skip<?>(var reason) -> "skip(\"%s\")".formatted(reason);
            case Outcome.Stay<?> _ -> "stay()";
            case Outcome.OneOf<?>(var moves) ->
                    moves.stream()
                            .map(StepMistakes::describe)
                            .collect(joining(", ", "oneOf(", ")"));
            case Move<?> move ->
                    "to(%s)".formatted(move.next())
                            + move.sent().stream()
                                    .map(it -> ".send(%s, %s)".formatted(it.to(), it.message()))
                                    .collect(joining())
                            + move.shared().map(it -> ".write(%s)".formatted(it)).orElse("");
        };
    }
}
